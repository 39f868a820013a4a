import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { READ_AS } from '#shared/plan/readAs.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { markSelection, selectedItems } from '../commands/readAs.ts'
import { editorWords } from '../messages/editor.ts'

const KINDS = ['goal', 'item'] as const

type Props = { editor: Editor; onPickMonth: () => void }

/** 设为目标 and 设为工作 for the selected words. Pressing one again takes it back. */
export function ReadAsTools({ editor, onPickMonth }: Props) {
  const words = useMessages(editorWords)
  const reading = useMessages(readingWords)
  const { as, months } = useEditorState({
    editor,
    selector: ({ editor: now }) => {
      // Without a selection the toolbar is hidden, and a key must not cause a render.
      const active = now.state.selection.empty
        ? undefined
        : KINDS.find((kind) => now.isActive(READ_AS, { as: kind }))
      return { as: active, months: active === 'item' ? (selectedItems(now.state)[0]?.months ?? []) : [] }
    },
  })
  const toggle = (kind: (typeof KINDS)[number]): void => {
    if (kind === as) editor.commands.unsetMark(READ_AS)
    else markSelection(editor, kind)
    editor.commands.focus()
    if (selectedItems(editor.state).some((item) => item.months.length === 0 && item.recurrence === null))
      onPickMonth()
  }
  return (
    <>
      {KINDS.map((kind) => (
        <button key={kind} type="button" aria-pressed={kind === as} onClick={() => toggle(kind)}>
          {words.readAs[kind]}
        </button>
      ))}
      {as === 'item' && (
        <button type="button" title={words.whichMonth} onClick={onPickMonth}>
          {reading.list(months.map(reading.month)) || words.whichMonth}
        </button>
      )}
    </>
  )
}
