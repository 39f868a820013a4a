import { Menu as Base } from '@base-ui/react/menu'
import { Check } from 'lucide-react'
import type { ReactElement, ReactNode, RefObject } from 'react'
import type { Option } from './Field.tsx'

export const MenuItem = Base.Item
export const MenuLink = Base.LinkItem
export const MenuSeparator = Base.Separator

type MenuProps = Pick<Base.Root.Props, 'open' | 'onOpenChange'> &
  Pick<Base.Popup.Props, 'aria-label' | 'finalFocus' | 'children'> & {
    /** The button that opens it. Without one, pass `anchor` and `open`. */
    trigger?: ReactElement
    anchor?: RefObject<HTMLElement | null>
    align?: 'start' | 'end'
    /** Lower rows, for a long menu that is used with a mouse. */
    dense?: boolean
    /** On a phone, it becomes a sheet at the bottom of the screen. */
    sheet?: boolean
  }

/** Its items are mounted only while it is open. */
export function Menu({
  trigger,
  anchor,
  align = 'end',
  dense = false,
  sheet = false,
  open,
  onOpenChange,
  ...popup
}: MenuProps) {
  return (
    <Base.Root open={open} onOpenChange={onOpenChange}>
      {trigger && <Base.Trigger render={trigger} />}
      <Base.Portal>
        <Base.Positioner
          className="positioner"
          data-sheet={sheet}
          anchor={anchor}
          align={align}
          sideOffset={4}
        >
          <Base.Popup {...popup} className="popup menu" data-dense={dense} />
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}

export function MenuGroup({ label, children }: { label: string; children: ReactNode }) {
  return (
    <Base.Group>
      <Base.GroupLabel className="menu-label">{label}</Base.GroupLabel>
      {children}
    </Base.Group>
  )
}

type MenuRadioGroupProps<Value> = {
  label: string
  options: readonly Option<Value>[]
  value: Value
  onChange: (value: Value) => void
}

export function MenuRadioGroup<Value>({ label, options, value, onChange }: MenuRadioGroupProps<Value>) {
  return (
    <Base.RadioGroup aria-label={label} value={value} onValueChange={onChange}>
      {options.map((option) => (
        <Base.RadioItem key={option.label} value={option.value} lang={option.lang} closeOnClick>
          {option.label}
          <Base.RadioItemIndicator render={<Check size={18} />} />
        </Base.RadioItem>
      ))}
    </Base.RadioGroup>
  )
}
