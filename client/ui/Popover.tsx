import { Popover as Base } from '@base-ui/react/popover'
import { type ComponentProps, useState } from 'react'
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
  /** Never stands to the left or right of the anchor. */
  isVertical?: boolean
  /** On a phone, it becomes a sheet at the bottom of the screen. */
  sheet?: boolean
  onClose: (reason: Base.Root.ChangeEventReason) => void
}

type Placement = Pick<Base.Positioner.Props, 'side' | 'align' | 'collisionAvoidance'>

/** A popup beside `anchor` that is open while it is mounted. */
export function Popover({
  anchor,
  align = 'end',
  sticky = false,
  isVertical = false,
  sheet = false,
  className,
  onClose,
  ...popup
}: PopoverProps) {
  // A form that grows while it is filled in slides, and does not jump to the anchor's other side.
  const [kept, setKept] = useState<Placement | null>(null)
  const keep = ({ dataset }: HTMLElement): void =>
    setKept({
      side: dataset['side'],
      align: dataset['align'],
      collisionAvoidance: { side: 'shift', align: 'shift', fallbackAxisSide: 'none' },
    } as Placement)
  return (
    <Base.Root open onOpenChange={(open, { reason }) => !open && onClose(reason)}>
      <Base.Portal>
        <Base.Positioner
          className="positioner"
          data-sheet={sheet}
          anchor={anchor}
          align={align}
          sticky={sticky}
          {...(isVertical && { collisionAvoidance: { fallbackAxisSide: 'none' } })}
          sideOffset={4}
          collisionPadding={8}
          onChange={({ currentTarget }) => kept ?? keep(currentTarget)}
          {...kept}
        >
          <Base.Popup {...popup} className={`popup ${className}`} />
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}
