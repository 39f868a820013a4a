import type { ComponentProps } from 'react'
import { MAX_FIGURE } from '#shared/record/progress/events.ts'
import { Field } from '../../../../ui/Field.tsx'
import { useWords } from '../useWords.ts'

type Props = Pick<ComponentProps<'input'>, 'required' | 'min' | 'max' | 'step'> & {
  label: string
  unit?: string | null
  value: number | undefined
  onChange: (value: number | undefined) => void
}

/** Uncontrolled, so that "1." and "1.0" survive while they are typed. */
export function FigureInput({ label, unit, value, onChange, ...limits }: Props) {
  const { terms } = useWords()
  return (
    <Field
      type="number"
      inputMode={limits.step === 1 ? 'numeric' : 'decimal'}
      step="any"
      min={0}
      max={MAX_FIGURE}
      {...limits}
      defaultValue={value}
      label={unit ? terms.noted(label, unit) : label}
      onChange={(text) => onChange(text === '' ? undefined : Number(text))}
    />
  )
}
