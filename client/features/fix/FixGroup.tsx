import type { ReactNode } from 'react'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'

type FixGroupProps = {
  name: string
  /** What the text says by itself, in words; shown where the form says something else. */
  automatic: string
  isFixed: boolean
  onRestore: () => void
  children: ReactNode
}

/** One correctable thing: its fields, whether they differ from what was read, and the way back. */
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

/** Who is responsible, one or several names in one line. */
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

/** What a figure counts. */
export function UnitField({ value, onChange }: UnitFieldProps) {
  const words = useMessages(fixWords)
  return <Field label={words.unit} maxLength={20} value={value} onChange={onChange} />
}
