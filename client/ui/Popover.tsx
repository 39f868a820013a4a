import { Popover as Base } from '@base-ui/react/popover'
import type { ComponentProps } from 'react'
import { Button } from './Button.tsx'

export const PopoverTitle = Base.Title

export function PopoverClose({ children }: { children: string }) {
  return <Base.Close render={<Button small />}>{children}</Base.Close>
}

type PopoverProps = Omit<ComponentProps<typeof Base.Popup>, 'className'> & {
  className: string
  anchor: Element
  align?: 'start' | 'end'
  /** Covers the anchor if it fits neither above nor below. */
  sticky?: boolean
  /** On a phone, it becomes a sheet at the bottom of the screen. */
  sheet?: boolean
  onClose: (reason: Base.Root.ChangeEventReason) => void
}

/** A popup beside `anchor` that is open while it is mounted. */
export function Popover({
  anchor,
  align = 'end',
  sticky = false,
  sheet = false,
  className,
  onClose,
  ...popup
}: PopoverProps) {
  return (
    <Base.Root open onOpenChange={(open, { reason }) => !open && onClose(reason)}>
      <Base.Portal>
        <Base.Positioner
          className="positioner"
          data-sheet={sheet}
          anchor={anchor}
          align={align}
          sticky={sticky}
          sideOffset={4}
          collisionPadding={8}
        >
          <Base.Popup {...popup} className={`popup ${className}`} />
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}
