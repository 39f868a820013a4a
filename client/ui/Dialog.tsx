import { Dialog as Base } from '@base-ui/react/dialog'
import { type ComponentProps, type ReactNode, useRef } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { Button } from './Button.tsx'
import { ErrorNote } from './ErrorNote.tsx'
import { HelpLink } from './HelpLink.tsx'
import type { HelpTopic } from './helpTopics.ts'
import { useTask } from './useTask.ts'

type DialogProps = Omit<ComponentProps<typeof Base.Popup>, 'title' | 'className'> & {
  /** Without a title, pass `aria-label`. */
  title?: string
  description?: ReactNode
  /** The part of the manual that is linked beside the title. */
  help?: HelpTopic | undefined
  size?: 'small' | 'medium' | 'large' | 'wide'
  className?: string
  /** Whether a click outside closes it. */
  dismissible?: boolean
  /** Where the close button goes. With `none`, the content has its own. */
  closeButton?: 'footer' | 'top' | 'none'
  /** Shown before the close button. */
  status?: ReactNode
  /** Shown after the close button, which then says 取消. */
  action?: ReactNode
  /** Nothing is pending, so the close button says 关闭 even beside an action. */
  isDone?: boolean
  /** True keeps it open. */
  isBusy?: boolean
  onClose: () => void
}

/** A modal that is open while it is mounted. */
export function Dialog(props: DialogProps) {
  const {
    title,
    description,
    help,
    size = 'medium',
    className = '',
    dismissible = true,
    closeButton = 'footer',
    status,
    action,
    isDone = false,
    isBusy = false,
    onClose,
    children,
    ...popup
  } = props
  const common = useMessages(commonWords)
  const close = (
    <Base.Close render={<Button />} disabled={isBusy}>
      {action && !isDone ? common.cancel : common.close}
    </Base.Close>
  )
  const helpLink = help && <HelpLink topic={help} />
  return (
    <Base.Root
      open
      disablePointerDismissal={!dismissible}
      onOpenChange={(open) => !open && !isBusy && onClose()}
    >
      <Base.Portal>
        <Base.Backdrop forceRender className="dialog-backdrop" />
        <Base.Popup {...popup} className={`dialog ${className}`} data-size={size} data-help={help}>
          {closeButton === 'top' && (
            <div className="dialog-close">
              {close}
              {helpLink}
            </div>
          )}
          {title !== undefined && <Base.Title>{title}</Base.Title>}
          {description && (
            <Base.Description render={<div className="dialog-description" />}>{description}</Base.Description>
          )}
          {children}
          {closeButton === 'footer' && (
            <div className="dialog-footer">
              {status}
              {close}
              {action}
            </div>
          )}
          {/* Last, so that it does not take the first focus. */}
          {closeButton !== 'top' && helpLink}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}

type FormDialogProps = {
  title: string
  help?: HelpTopic
  wide?: boolean
  className?: string
  children: ReactNode
  /** Stays in view above the buttons. */
  footer?: ReactNode
  /** If `run` rejects, the dialog shows the error. */
  action?: { label: string; run: () => Promise<void>; disabled?: boolean }
  onClose: () => void
}

/** A form in a dialog. A click outside does not discard it, and Enter in a field does not submit it. */
export function FormDialog(props: FormDialogProps) {
  const { title, help, wide = false, className = '', children, footer, action, onClose } = props
  const common = useMessages(commonWords)
  const popup = useRef<HTMLDivElement>(null)
  const task = useTask()
  const submit = (form: HTMLFormElement | null): void => {
    // The browser cannot point at an invalid field in a closed section.
    form?.querySelector('input:invalid')?.closest('details')?.setAttribute('open', '')
    if (action && form?.reportValidity()) task.run(action.run)
  }
  return (
    <Dialog
      ref={popup}
      initialFocus={popup}
      title={title}
      help={help}
      size={wide ? 'wide' : 'large'}
      className={`form-dialog ${className}`}
      dismissible={false}
      closeButton="none"
      isBusy={task.isRunning}
      onClose={onClose}
    >
      <form onSubmit={(event) => event.preventDefault()} onChange={task.clearError}>
        <div className="form-dialog-body">{children}</div>
        <div className="form-dialog-footer">
          {footer}
          <ErrorNote error={task.error} />
          <div className="row end">
            <Base.Close render={<Button />}>{action ? common.cancel : common.close}</Base.Close>
            {action && (
              <Button
                variant="primary"
                disabled={action.disabled}
                aria-busy={task.isRunning}
                // The second click of a double click could confirm what the first one brought up.
                onClick={({ detail, currentTarget }) => detail < 2 && submit(currentTarget.form)}
              >
                {action.label}
              </Button>
            )}
          </div>
        </div>
      </form>
    </Dialog>
  )
}
