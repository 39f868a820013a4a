import type { Editor } from '@tiptap/core'
import { type RefObject, useEffect, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { cursorElement } from '../../editor/format/entries.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Popover, PopoverTitle } from '../../ui/Popover.tsx'
import { FieldsForm, type Leave } from './FieldsForm.tsx'
import { focusAfter, type FormOrigin } from './focusAfter.ts'
import { fieldFormWords } from './messages.ts'
import { openEntry } from './openEntry.ts'
import './fieldsForm.css'

type FieldsPopoverProps = {
  request: FixRequest
  origin: FormOrigin
  /** The plan in which the entry was clicked. */
  typed: TypedPlanState
  editor: Editor
  journal: Journal
  leaveRef: RefObject<Leave | null>
  onClose: (isSaved: boolean) => void
}

function lineOf(editor: Editor, block: BlockId): Element {
  const position = positionOf(editor, block)
  const element = position === null ? null : editor.view.nodeDOM(position)
  return element instanceof Element ? element : cursorElement(editor)
}

/** An entry's line, if it was asked for on the sheet, so that the form does not cover the margin. */
const isAtLine = ({ anchor, adding }: FixRequest): boolean => !adding && anchor.closest('.sheet') !== null

/** The entry's line or what was clicked, and the line once an edit has redrawn that. */
function useAnchor(editor: Editor, request: FixRequest): Element {
  const { anchor, block } = request
  const [current, setCurrent] = useState<Element>(() => (isAtLine(request) ? lineOf(editor, block) : anchor))
  useEffect(() => {
    // Also reports an element that was removed.
    const observer = new ResizeObserver(() => replace())
    const replace = (): void => {
      if (!current.isConnected) setCurrent(lineOf(editor, block))
    }
    observer.observe(current)
    editor.on('transaction', replace)
    replace()
    return () => {
      observer.disconnect()
      editor.off('transaction', replace)
    }
  }, [editor, block, current])
  return current
}

/** The fields of a goal or an item, beside their line or row. A bottom sheet on phones. */
export function FieldsPopover({
  request,
  origin,
  typed,
  editor,
  journal,
  leaveRef,
  onClose,
}: FieldsPopoverProps) {
  const kinds = useMessages(editorWords)
  const words = useMessages(fieldFormWords)
  const popup = useRef<HTMLDivElement>(null)
  const [opened] = useState(() => openEntry(typed, request))
  const anchor = useAnchor(editor, request)
  const [align] = useState<'start' | 'end'>(origin === 'text' && !isAtLine(request) ? 'start' : 'end')
  const field = (name: string | null) =>
    popup.current?.querySelector<HTMLInputElement>(`[data-fix="${name}"]:enabled`)
  const firstField = (): HTMLElement | true => {
    const requested = field(request.field)
    // A figure that is typed at once replaces the value, and does not join it: 人均200元17200.
    requested?.select()
    return requested ?? field('what') ?? true
  }
  return (
    <Popover
      sheet
      sticky
      anchor={anchor}
      align={align}
      isVertical={origin === 'text'}
      onClose={(reason) => {
        if (leaveRef.current === null) onClose(false)
        // Only Esc and 取消 discard what was typed.
        else void leaveRef.current(reason === 'escape-key' || reason === 'close-press')
      }}
      ref={popup}
      className="fix-popup"
      initialFocus={firstField}
      finalFocus={() => focusAfter(request, origin, editor)}
    >
      <PopoverTitle>{kinds[request.kind]}</PopoverTitle>
      {opened === null ? (
        <p>{words.gone}</p>
      ) : (
        <FieldsForm
          {...{ editor, opened, journal, leaveRef }}
          onClose={(isSaved) => {
            if (isSaved && request.adding) cursorElement(editor).scrollIntoView({ block: 'nearest' })
            onClose(isSaved)
          }}
        />
      )}
    </Popover>
  )
}
