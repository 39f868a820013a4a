import { type ReactNode, useId } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox, Field, Tile } from '../../ui/Field.tsx'
import { fieldFormWords } from './messages.ts'
import type { FieldOffer } from './offers.ts'

export type FieldRowProps = {
  /** What a request calls the field. */
  name: string
  label: string
  value: string
  example: string
  /** Whole values, listed while typing. */
  choices?: readonly string[] | undefined
  offers?: readonly FieldOffer[] | undefined
  picker?: ReactNode
  error?: string | null
  disabled?: boolean
  /** For a field with a stored correction: what the text says by itself. */
  automatic?: string | null
  onChange: (words: string) => void
  /** What its words are read as. */
  children?: ReactNode
}

/** One field of the form. 待定 is a checkbox, whose words are its `example`. */
export function FieldRow(props: FieldRowProps) {
  const {
    name,
    label,
    value,
    example,
    choices,
    offers = [],
    error = null,
    disabled,
    automatic,
    onChange,
  } = props
  const words = useMessages(fieldFormWords)
  const id = useId()
  const shared = {
    label,
    disabled,
    'data-fix': name,
    'aria-describedby': error === null && !props.children ? undefined : id,
  }
  return (
    <div className="fix-row" data-field={name}>
      {name === 'pending' ? (
        <Checkbox {...shared} checked={value !== ''} onChange={(isOn) => onChange(isOn ? example : '')} />
      ) : (
        <Field
          {...shared}
          value={value}
          placeholder={example}
          autoComplete="off"
          list={choices && `${id}-choices`}
          aria-invalid={error !== null}
          onChange={onChange}
        />
      )}
      {choices && (
        <datalist id={`${id}-choices`}>
          {choices.map((choice) => (
            <option key={choice} value={choice} />
          ))}
        </datalist>
      )}
      {offers.length > 0 && (
        <div className="tiles">
          {offers.map((offer) => (
            // The keyboard types the words instead.
            <Tile
              key={offer.label}
              label={offer.label}
              tabIndex={-1}
              checked={offer.isChosen}
              onChange={() => onChange(offer.words)}
            />
          ))}
        </div>
      )}
      {props.picker}
      {props.children && (
        <div id={id} className="hint fix-reading">
          {props.children}
        </div>
      )}
      {error !== null && (
        <p id={id} className="hint text-bad" role="alert">
          {error}
        </p>
      )}
      {automatic != null && (
        <p className="row gap-1 hint">
          <span className="grow">{words.automatic(automatic || words.none)}</span>
          <Button small aria-label={words.restoreOf(label)} onClick={() => onChange(automatic)}>
            {words.restore}
          </Button>
        </p>
      )}
    </div>
  )
}
