import type { ReactNode } from 'react'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'

type FixGroupProps = {
  name: string
  /** The uncorrected value, formatted. Shown when the fields differ from it. */
  automatic: string
  isFixed: boolean
  onRestore: () => void
  children: ReactNode
}

/** The fields of one correctable value, with a button that restores the uncorrected value. */
export function FixGroup({ name, automatic, isFixed, onRestore, children }: FixGroupProps) {
  const words = useMessages(fixWords)
  return (
    <fieldset>
      <legend>
        {name}
        {isFixed && <span className="panel-chip tone-warn">{words.fixed}</span>}
      </legend>
      {children}
      {isFixed && (
        <p className="row between hint">
          {words.automatic(automatic)}{' '}
          <Button small aria-label={words.restoreOf(name)} onClick={onRestore}>
            {words.restore}
          </Button>
        </p>
      )}
    </fieldset>
  )
}

type OwnersFieldProps = { value: string; onChange: (value: string) => void; field: string }

export function OwnersField({ value, onChange, field }: OwnersFieldProps) {
  const words = useMessages(fixWords)
  return (
    <Field
      label={words.ownersHint}
      data-fix={field}
      aria-label={words.owners}
      value={value}
      onChange={onChange}
    />
  )
}

type UnitFieldProps = { value: string; onChange: (unit: string) => void }

export function UnitField({ value, onChange }: UnitFieldProps) {
  const words = useMessages(fixWords)
  return <Field label={words.unit} maxLength={20} value={value} onChange={onChange} />
}
