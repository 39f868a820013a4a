import { Select as Base } from '@base-ui/react/select'
import { Check, ChevronDown } from 'lucide-react'
import { type ComponentProps, useId, useState } from 'react'
import type { Option } from './Field.tsx'

export const optionsOf = <Value,>(
  values: readonly Value[],
  label: (value: Value) => string,
): Option<Value>[] => values.map((value) => ({ value, label: label(value) }))

type SelectProps<Value extends string | number> = Omit<ComponentProps<'button'>, 'value' | 'onChange'> &
  Pick<Base.Root.Props<Value>, 'modal' | 'readOnly'> &
  Pick<Base.Popup.Props, 'finalFocus'> & {
    /** The accessible name. */
    label: string

    /** A record of labels by value, if the values are strings. */
    options: readonly Option<Value>[] | Partial<Record<Value & string, string>>
    /** Null while nothing is chosen. */
    value: Value | null
    onChange: (value: Value) => void
    onClose?: () => void
  }

export function Select<Value extends string | number>(props: SelectProps<Value>) {
  const { label, options, value, onChange, onClose, modal, readOnly, finalFocus, ...trigger } = props
  const [isOpen, setOpen] = useState(false)
  const items = (
    Array.isArray(options) ? options : Object.entries(options).map(([key, label]) => ({ value: key, label }))
  ) as readonly Option<Value>[]
  const selected = items.find((item) => item.value === value)
  return (
    <Base.Root
      value={value}
      modal={modal}
      readOnly={readOnly}
      onValueChange={(next) => next !== null && next !== value && onChange(next)}
      onOpenChange={(open) => {
        setOpen(open)
        if (!open) onClose?.()
      }}
    >
      <Base.Trigger className="select" aria-label={label} {...trigger}>
        <span className="truncate" lang={selected?.lang}>
          {selected?.label}
        </span>
        <ChevronDown size={14} aria-hidden />
      </Base.Trigger>
      <Base.Portal>
        <Base.Positioner className="positioner" align="start" alignItemWithTrigger={false} sideOffset={4}>
          {/* The list stays mounted when it is closed, and must not share the button's name then. */}
          <Base.Popup
            className="popup menu"
            data-dense
            aria-label={isOpen ? label : undefined}
            finalFocus={finalFocus}
          >
            {items.map((item) => (
              <Base.Item key={item.value} value={item.value} lang={item.lang}>
                <Base.ItemText>{item.label}</Base.ItemText>
                <Base.ItemIndicator render={<Check size={14} />} />
              </Base.Item>
            ))}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}

export function SelectField<Value extends string | number>({
  label,
  className = '',
  ...select
}: SelectProps<Value>) {
  const id = useId()
  return (
    <div className={`field ${className}`}>
      <label htmlFor={id}>{label}</label>
      <Select {...select} id={id} label={label} />
    </div>
  )
}
