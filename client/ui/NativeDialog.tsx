import type { ReactNode } from 'react'

type NativeDialogProps = { label: string; onClose: () => void; children: ReactNode }

const show = (dialog: HTMLDialogElement | null): void => dialog?.showModal()

/** A modal for offline use, when the dialog library's chunk may be unavailable. A submit button closes it. */
export function NativeDialog({ label, onClose, children }: NativeDialogProps) {
  return (
    <dialog ref={show} className="native-dialog" aria-label={label} onClose={onClose}>
      <form method="dialog">{children}</form>
    </dialog>
  )
}
