import type { Editor } from '@tiptap/core'
import { useState } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { Form } from '../../ui/Form.tsx'
import { type DraftHolder, useDraft } from '../../ui/useDraft.ts'
import { normalizeUrl } from './normalizeUrl.ts'

type Props = { editor: Editor; journal: DraftHolder; onDone: () => void }

/** Edits the selection's link. Invalid or disallowed URLs get an inline error (RULES T7). */
export function LinkForm({ editor, journal, ...props }: Props) {
  const words = useMessages(editorWords)
  const common = useMessages(commonWords)
  const old: unknown = editor.getAttributes('link')['href']
  const saved = typeof old === 'string' ? old : ''
  const { doc, selection } = editor.state
  const selected = doc.textBetween(selection.from, selection.to, ' ')
  const kept = useDraft(journal, {
    name: 'link',
    label: words.link,
    initial: saved,
    words: (address) => (address === saved ? '' : joinWords(address)),
    basis: () => [selected, saved],
  })
  const typed = kept.value
  const onDone = kept.closing(props.onDone)
  const [isBad, setBad] = useState(false)
  const set = (): void => {
    const href = normalizeUrl(typed)
    if (href === null || (href !== '' && !editor.can().setLink({ href }))) {
      setBad(true)
      return
    }
    // `focus` moves the focus even if its chain never runs, so it must come after the check.
    const chain = editor.chain().focus().extendMarkRange('link')
    if (href === '') chain.unsetLink().run()
    else chain.setLink({ href }).run()
    onDone()
  }
  const leave = (): void => {
    onDone()
    editor.commands.focus()
  }
  return (
    <Form
      className="toolbar-link"
      onSubmit={set}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || isImeKey(event.nativeEvent)) return
        event.preventDefault()
        leave()
      }}
    >
      <input
        autoFocus
        inputMode="url"
        aria-label={words.linkAsk}
        placeholder={words.linkAsk}
        aria-invalid={isBad}
        value={typed}
        onChange={(event) => {
          kept.set(event.target.value)
          setBad(false)
        }}
      />
      <button type="submit">{words.linkDo}</button>
      {typeof old === 'string' && (
        <button
          type="button"
          onClick={() => {
            editor.chain().focus().extendMarkRange('link').unsetLink().run()
            onDone()
          }}
        >
          {words.linkRemove}
        </button>
      )}
      <button type="button" onClick={leave}>
        {common.cancel}
      </button>
      {isBad && <p role="alert">{words.linkBad}</p>}
    </Form>
  )
}
