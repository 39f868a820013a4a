import type { Editor } from '@tiptap/core'
import { type CSSProperties, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type * as Y from 'yjs'
import { type Masthead, MASTHEAD_FIELDS, MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { FRONT } from '#shared/text/roots.ts'
import { useMessages } from '../i18n/messages.ts'
import { isImeKey } from '../lib/ime.ts'
import { useFront } from '../lib/useFront.ts'
import { useListener } from '../lib/useListener.ts'
import { EDIT_MASTHEAD, setMasthead } from './commands/masthead.ts'
import { useEditorEvent } from './commands/useEditorEvent.ts'
import { layoutWords } from './messages/layout.ts'

/** A stored field as it was typed; '' if there is none. */
function useMastheadField(doc: Y.Doc, field: keyof Masthead): string {
  const value = useFront(doc, () => doc.getMap(FRONT).get(field))
  return typeof value === 'string' ? value : ''
}

type Props = { editor: Editor; doc: Y.Doc; editable: boolean }

/** The red head and 文号 at the top of the sheet, edited in place. Emptying both removes it. */
export function SheetMasthead({ editor, doc, editable }: Props) {
  const words = useMessages(layoutWords)
  const values = {
    letterhead: useMastheadField(doc, 'letterhead'),
    documentNumber: useMastheadField(doc, 'documentNumber'),
  }
  const [isEditing, setEditing] = useState(false)
  const head = useRef<HTMLDivElement>(null)
  useListener([EDIT_MASTHEAD], () => {
    flushSync(() => setEditing(true))
    head.current?.querySelector('input')?.focus()
  })
  useEditorEvent(editor, 'focus', () => setEditing(false))
  if (!(isEditing && editable) && values.letterhead + values.documentNumber === '') return null
  return (
    <div
      ref={head}
      className="masthead"
      style={{ '--characters': values.letterhead.length } as CSSProperties}
      onFocus={() => setEditing(true)}
      data-editing={isEditing}
    >
      {MASTHEAD_FIELDS.map((field) =>
        editable ? (
          <input
            key={field}
            className={`masthead-${field}`}
            aria-label={words[field]}
            placeholder={isEditing ? words[`${field}Example`] : undefined}
            maxLength={MAX_LETTERHEAD_LENGTH}
            value={values[field]}
            onChange={({ target }) => setMasthead(editor, { [field]: target.value })}
            onKeyDown={({ nativeEvent: event, currentTarget: { nextElementSibling: next } }) => {
              if (event.key !== 'Enter' || isImeKey(event)) return
              event.preventDefault()
              if (next instanceof HTMLElement) next.focus()
              else editor.commands.focus('start')
            }}
          />
        ) : (
          <div key={field} className={`masthead-${field}`}>
            {values[field]}
          </div>
        ),
      )}
    </div>
  )
}
