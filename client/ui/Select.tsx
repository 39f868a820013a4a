import { type ComponentProps, useId } from 'react'
import type { Option } from './Field.tsx'

export const optionsOf = <Value,>(
  values: readonly Value[],
  label: (value: Value) => string,
): Option<Value>[] => values.map((value) => ({ value, label: label(value) }))

type SelectProps<Value extends string | number> = Pick<
  ComponentProps<'button'>,
  'id' | 'className' | 'aria-label'
> & {
  /** A record of labels by value, if the values are strings. */
  options: readonly Option<Value>[] | Partial<Record<Value & string, string>>
  /** Null while nothing is chosen. */
  value: Value | null
  onChange: (value: Value) => void
}

export function Select<Value extends string | number>({
  options,
  value,
  onChange,
  ...select
}: SelectProps<Value>) {
  const items = (
    Array.isArray(options) ? options : Object.entries(options).map(([key, label]) => ({ value: key, label }))
  ) as readonly Option<Value>[]
  return (
    <select
      {...select}
      value={value ?? ''}
      onChange={({ target }) => {
        const item = items.find((one) => String(one.value) === target.value)
        if (item) onChange(item.value)
      }}
    >
      {value === null && <option value="" />}
      {items.map((item) => (
        <option key={item.value} value={item.value} lang={item.lang}>
          {item.label}
        </option>
      ))}
    </select>
  )
}

type SelectFieldProps<Value extends string | number> = SelectProps<Value> & {
  label: string
  hideLabel?: boolean
}

export function SelectField<Value extends string | number>({
  label,
  hideLabel = false,
  className = '',
  ...select
}: SelectFieldProps<Value>) {
  const id = useId()
  return (
    <div className={`field ${className}`}>
      <label htmlFor={id} className={hideLabel ? 'sr-only' : undefined}>
        {label}
      </label>
      <Select {...select} id={id} />
    </div>
  )
}
