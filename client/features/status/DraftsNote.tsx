import { useSyncExternalStore } from 'react'
import { createPortal } from 'react-dom'
import { draftWords } from '../../i18n/drafts.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Toast } from '../../ui/Toast.tsx'
import type { DraftHolder } from '../../ui/useDraft.ts'
import { useLeaveWarning } from '../../ui/useLeaveWarning.ts'
import './draftsNote.css'

type Props = { of: DraftHolder }

/** A pasted text can have millions of characters. The copy button gives them all. */
const MAX_SHOWN = 2_000
const shortened = (text: string): string =>
  text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN).toWellFormed()}…` : text

/** Says when the device cannot store what is being typed. It is a toast, so that an open dialog does not hide it. */
export function VolatileDraftsWarning({ of: { drafts } }: Props) {
  const words = useMessages(draftWords)
  const isVolatile = useSyncExternalStore(drafts.isVolatile.subscribe, drafts.isVolatile.get)
  useLeaveWarning(isVolatile)
  return (
    isVolatile && createPortal(<Toast className="toast-top" text={words.volatile} urgent />, document.body)
  )
}

/** Offers the words of the forms and cells that were left unsaved and are not open now. */
export function DraftsNote({ of: { drafts } }: Props) {
  const words = useMessages(draftWords)
  const all = useSyncExternalStore(drafts.subscribe, drafts.get)
  const shown = useSyncExternalStore(drafts.shown.subscribe, drafts.shown.get)
  const left = [...all.values()].filter(({ key, form }) => form !== undefined && !shown.has(key))
  if (left.length === 0) return null
  return (
    <section className="warning-note drafts-note" aria-label={words.title}>
      <p role="status">
        <strong>{words.title}</strong> {words.hint}
      </p>
      <ul className="list">
        {left.map(({ key, text, form }) => (
          <li key={key} className="row nowrap">
            <p className="grow prewrap">
              <small>{form?.label}</small> {shortened(text)}
            </p>
            <CopyButton small text={text} />
            <ConfirmButton
              small
              action={words.discard}
              title={words.discardTitle}
              body={shortened(text)}
              onConfirm={() => drafts.discard(key)}
            />
          </li>
        ))}
      </ul>
    </section>
  )
}
