import { type ReactNode, type RefObject, useRef, useState } from 'react'
import { ErrorNote } from './ErrorNote.tsx'
import { Button, type ButtonProps } from './Button.tsx'
import { Dialog } from './Dialog.tsx'
import { useTask } from './useTask.ts'

type ConfirmDialogProps = {
  title: string
  /** Explains the consequences. */
  children: ReactNode
  /** Label of the confirm button. */
  action: string
  /** False disables the confirm button. */
  isReady?: boolean
  /** If this rejects, the dialog stays open and shows the error. */
  onConfirm: () => unknown
  onClose: () => void
  /** Receives focus if the action removes the dialog's trigger. */
  focusAfter?: RefObject<HTMLElement | null> | undefined
}

/** Confirms an irreversible action. It cannot be dismissed while the action runs. */
export function ConfirmDialog(props: ConfirmDialogProps) {
  const { title, children, action, isReady = true, onConfirm, onClose, focusAfter } = props
  const task = useTask()
  const done = useRef(false)
  const confirm = async (): Promise<void> => {
    await onConfirm()
    done.current = true
    onClose()
  }
  return (
    <Dialog
      role="alertdialog"
      size="small"
      title={title}
      description={children}
      dismissible={false}
      isBusy={task.isRunning}
      finalFocus={() => (done.current ? (focusAfter?.current ?? true) : true)}
      action={
        <Button variant="primary" disabled={task.isRunning || !isReady} onClick={() => task.run(confirm)}>
          {action}
        </Button>
      }
      onClose={onClose}
    >
      <ErrorNote error={task.error} />
    </Dialog>
  )
}

type ConfirmButtonProps = Pick<ButtonProps, 'variant' | 'small'> &
  Pick<ConfirmDialogProps, 'title' | 'action' | 'onConfirm' | 'focusAfter'> & {
    /** Explains the consequences. */
    body: string
  }

/** A button labelled `action` that asks for confirmation first. */
export function ConfirmButton({ action, title, body, onConfirm, focusAfter, ...button }: ConfirmButtonProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button {...button} onClick={() => setOpen(true)}>
        {action}
      </Button>
      {isOpen && (
        <ConfirmDialog
          title={title}
          action={action}
          focusAfter={focusAfter}
          onConfirm={onConfirm}
          onClose={() => setOpen(false)}
        >
          {body}
        </ConfirmDialog>
      )}
    </>
  )
}
