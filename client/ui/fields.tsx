import { type ComponentProps, useId } from 'react'

type FieldProps = Omit<ComponentProps<'input'>, 'onChange'> & {
  label: string
  onChange: (value: string) => void
}

export function Field({ label, onChange, ...input }: FieldProps) {
  return (
    <label className="field">
      {label}
      <input
        pattern={input.required ? '.*\\S.*' : undefined}
        {...input}
        onChange={(event) => onChange(event.target.value)}
      />
    </label>
  )
}

/** Typing replaces the prefilled number. An empty field is NaN. */
export function NumberField({
  value,
  onChange,
  ...field
}: Omit<FieldProps, 'value' | 'onChange'> & { value: number; onChange: (value: number) => void }) {
  return (
    <Field
      type="number"
      inputMode="numeric"
      min={0}
      {...field}
      value={Number.isNaN(value) ? '' : value}
      onFocus={(event) => event.target.select()}
      onChange={(text) => onChange(Number.parseFloat(text))}
    />
  )
}

type ChoiceProps<Value extends string> = {
  label: string
  options: Partial<Record<Value, string>>
  value: Value | null
  onChange: (value: Value) => void
}

export function SelectField<Value extends string>({ label, options, value, onChange }: ChoiceProps<Value>) {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        required
        value={value ?? ''}
        onChange={(event) => onChange(event.target.value as Value)}
      >
        {value === null && <option value="" />}
        {(Object.keys(options) as Value[]).map((option) => (
          <option key={option} value={option}>
            {options[option]}
          </option>
        ))}
      </select>
    </div>
  )
}

export function RadioRow<Value extends string>({ label, options, value, onChange }: ChoiceProps<Value>) {
  const name = useId()
  return (
    <div className="step-radios" role="radiogroup" aria-label={label}>
      {(Object.keys(options) as Value[]).map((option) => (
        <label key={option} data-checked={option === value}>
          <input type="radio" name={name} checked={option === value} onChange={() => onChange(option)} />
          {options[option]}
        </label>
      ))}
    </div>
  )
}

type CheckboxProps = { label: string; checked: boolean; onChange: (checked: boolean) => void }

export function Checkbox({ label, checked, onChange }: CheckboxProps) {
  return (
    <label className="step-checkbox">
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  )
}
