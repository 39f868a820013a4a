import { Dialog } from '@base-ui/react/dialog'
import { type ReactNode, useRef, useState } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { ErrorNote } from './ErrorNote.tsx'
import './stepDialog.css'

type Props = {
  title: string
  wide?: boolean
  children: ReactNode
  /** Stays in view above the buttons. */
  footer?: ReactNode
  /** If `run` rejects, the dialog shows the error. */
  action?: { label: string; run: () => Promise<void>; disabled?: boolean }
  onClose: () => void
}

/** A form in a dialog. A click outside does not discard it, and Enter in a field does not submit it. */
export function StepDialog({ title, wide = false, children, footer, action, onClose }: Props) {
  const common = useMessages(commonWords)
  const popup = useRef<HTMLDivElement>(null)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<unknown>(null)
  const submit = (form: HTMLFormElement | null): void => {
    // The browser cannot point at an invalid field in a closed section.
    form?.querySelector('input:invalid')?.closest('details')?.setAttribute('open', '')
    if (busy || !action || !form?.reportValidity()) return
    setBusy(true)
    setError(null)
    void action
      .run()
      .catch(setError)
      .finally(() => setBusy(false))
  }
  return (
    <Dialog.Root open disablePointerDismissal onOpenChange={(open) => !open && !busy && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup ref={popup} initialFocus={popup} className="dialog step-dialog" data-wide={wide}>
          <Dialog.Title>{title}</Dialog.Title>
          <form onSubmit={(event) => event.preventDefault()} onChange={() => setError(null)}>
            <div className="step-body">{children}</div>
            <div className="step-footer">
              {footer}
              <ErrorNote error={error} />
              <div className="step-buttons">
                <Dialog.Close className="plain">{action ? common.cancel : common.close}</Dialog.Close>
                {action && (
                  <button
                    type="button"
                    className="primary"
                    disabled={action.disabled}
                    aria-busy={busy}
                    onClick={(event) => submit(event.currentTarget.form)}
                  >
                    {action.label}
                  </button>
                )}
              </div>
            </div>
          </form>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
