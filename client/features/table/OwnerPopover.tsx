import { type ReactNode, useState } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { Popover } from '../../ui/Popover.tsx'
import { peopleOffers } from '../fix/offers.ts'
import { tableWords } from './messages.ts'

/** A committee has fewer; typing finds the others. */
const MAX_PEOPLE = 16

type PeopleProps = {
  people: readonly string[]
  lang: Plan['lang']
  value: string
  onChange: (words: string) => void
}

/** Each name adds itself to the words beside it, completes them, or takes itself out. The keyboard types instead. */
export function PeopleButtons({ people, lang, value, onChange }: PeopleProps) {
  return (
    <div className="row gap-1">
      {peopleOffers(people, value, lang, MAX_PEOPLE).map(({ label, isChosen, words }) => (
        <Button key={label} small tabIndex={-1} aria-pressed={isChosen} onClick={() => onChange(words)}>
          {label}
        </Button>
      ))}
    </div>
  )
}

type WordsFormProps = {
  label: string
  example: string
  onApply: (words: string) => void
  children?: (value: string, setValue: (value: string) => void) => ReactNode
}

/** Words for several rows at once. */
export function WordsForm({ label, example, onApply, children }: WordsFormProps) {
  const { apply } = useMessages(tableWords)
  const [value, setValue] = useState('')
  return (
    <form
      className="stack gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        onApply(value.trim())
      }}
    >
      <div className="row nowrap task-words">
        <Field
          required
          label={label}
          placeholder={example}
          autoComplete="off"
          value={value}
          onChange={setValue}
        />
        <Button type="submit" variant="primary">
          {apply}
        </Button>
      </div>
      {children?.(value, setValue)}
    </form>
  )
}

type OwnerPopoverProps = Pick<PeopleProps, 'people' | 'lang'> &
  Omit<WordsFormProps, 'children'> & { anchor: HTMLElement; onClose: () => void }

/** One click on a name, or typed names. */
export function OwnerPopover({ anchor, people, lang, onApply, onClose, ...form }: OwnerPopoverProps) {
  const apply = (words: string): void => {
    onClose()
    onApply(words)
  }
  return (
    <Popover
      sticky
      anchor={anchor}
      align="start"
      className="compact task-popup"
      aria-label={form.label}
      onClose={onClose}
    >
      <WordsForm {...form} onApply={apply}>
        {(value, setValue) => (
          <PeopleButtons {...{ people, lang, value }} onChange={value === '' ? apply : setValue} />
        )}
      </WordsForm>
    </Popover>
  )
}
