import { type ComponentProps, type ReactNode, useId } from 'react'

type Labelled<Props> = Omit<Props, 'onChange'> & { label: string; onChange?: (value: string) => void }
type FieldProps = Labelled<ComponentProps<'input'>>

/** A required field rejects blank text. */
export function Field({ label, onChange, ...input }: FieldProps) {
  return (
    <label className="field">
      <span>{label}</span>
      <input
        pattern={input.required ? '.*\\S.*' : undefined}
        {...input}
        onChange={(event) => onChange?.(event.target.value)}
      />
    </label>
  )
}

export function TextArea({ label, onChange, ...textarea }: Labelled<ComponentProps<'textarea'>>) {
  return (
    <label className="field">
      <span>{label}</span>
      <textarea rows={2} {...textarea} onChange={(event) => onChange?.(event.target.value)} />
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

export type Option<Value> = { value: Value; label: string; lang?: string | undefined }

type RadioRowProps<Value extends string> = {
  label: string
  options: Partial<Record<Value, string>>
  value: Value | null
  onChange: (value: Value) => void
}

export function RadioRow<Value extends string>({ label, options, value, onChange }: RadioRowProps<Value>) {
  const name = useId()
  return (
    <div className="radio-row" role="radiogroup" aria-label={label}>
      {(Object.keys(options) as Value[]).map((option) => (
        <label key={option} data-checked={option === value}>
          <input type="radio" name={name} checked={option === value} onChange={() => onChange(option)} />
          {options[option]}
        </label>
      ))}
    </div>
  )
}

type CheckboxProps = Omit<ComponentProps<'input'>, 'onChange' | 'type'> & {
  label: ReactNode
  type?: 'checkbox' | 'radio'
  onChange: (checked: boolean) => void
}

export function Checkbox({ label, onChange, ...input }: CheckboxProps) {
  return (
    <label className="checkbox">
      <input type="checkbox" {...input} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  )
}

/** A checkbox or radio button drawn as a tile, for a `.tiles` grid. */
export function Tile({ label, onChange, ...input }: CheckboxProps) {
  return (
    <label className="tile">
      <input type="checkbox" {...input} onChange={(event) => onChange(event.target.checked)} />
      <span>{label}</span>
    </label>
  )
}
