import type { ComponentProps, ReactNode } from 'react'
import { Button } from './Button.tsx'
import { Form } from './Form.tsx'
import { Popover } from './Popover.tsx'

type Props = Pick<ComponentProps<typeof Popover>, 'anchor' | 'aria-label' | 'finalFocus' | 'onClose'> & {
  /** Stands beside the button. */
  hint: string
  /** Says why it cannot be sent, in place of the hint. */
  problem?: string | undefined
  action: string
  onSubmit: () => void
  children: ReactNode
}

/** A few fields beside `anchor`, with one button. */
export function PopoverForm({ hint, problem, action, onSubmit, children, ...popover }: Props) {
  return (
    <Popover className="form-popup" {...popover}>
      <Form className="stack gap-2 compact" onSubmit={onSubmit}>
        {children}
        <div className="row between nowrap">
          <small role="status" className={problem ? 'text-bad' : 'soft'}>
            {problem ?? hint}
          </small>
          <Button small type="submit" variant="primary" disabled={problem !== undefined}>
            {action}
          </Button>
        </div>
      </Form>
    </Popover>
  )
}
