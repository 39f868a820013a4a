/** The fields of a meeting's details, for every form that asks for some. */
import { type ComponentProps, useState } from 'react'
import { paperLang } from '#shared/plan/lang.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/limits.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { BODY_NAMES, meetingName, signatoryOf } from '#shared/record/adoption/bodies.ts'
import type { MeetingBody, MeetingDetails } from '#shared/record/adoption/events.ts'
import { heldMeetingDates, plannedMeetingDates } from '#shared/record/dates.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { Button } from '../../../ui/Button.tsx'
import { DateField } from '../../../ui/DateField.tsx'
import { Field, RadioRow, TextArea } from '../../../ui/Field.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import { useMe } from '../../../ui/useMe.ts'
import { detailWords } from '../messages/details.ts'
import { splitNames } from '../tallyDraft.ts'
import { changeBody, type DetailsProps } from './changes.ts'

export const MAX_LINE = 200

function usePaperLang(): Plan['lang'] {
  const language = useLanguage()
  return paperLang(usePlanLang() ?? language, useMe().committee.name)
}

/** Names are printed on the papers, so they take their language. */
export function useMeetingNames(details: MeetingDetails): { name: string; signatory: string } {
  const { committee } = useMe()
  const lang = usePaperLang()
  return {
    name: meetingName(details, committee.name, lang),
    signatory: signatoryOf(details, committee.name, lang),
  }
}

export function BodyField({ details, onChange }: DetailsProps) {
  const words = useMessages(detailWords)
  return (
    <div className="meeting-question">
      <strong aria-hidden>{words.body}</strong>
      <RadioRow<MeetingBody>
        label={words.body}
        options={BODY_NAMES[useLanguage()]}
        value={details.body}
        onChange={(body) => onChange(changeBody(details, body))}
      />
    </div>
  )
}

/** Shows the derived name, ready to edit. An emptied field falls back to it on losing the focus. */
export function NameField({ details, onChange, disabled = false }: DetailsProps & { disabled?: boolean }) {
  const words = useMessages(detailWords)
  const { name } = useMeetingNames(details)
  const [isTyping, setTyping] = useState(false)
  return (
    <Field
      label={words.name}
      maxLength={MAX_LINE}
      disabled={disabled}
      placeholder={name}
      value={isTyping ? details.name : name}
      onBlur={() => setTyping(false)}
      onChange={(typed) => {
        setTyping(true)
        onChange({ name: typed })
      }}
    />
  )
}

type DateProps = DetailsProps & { isHeld?: boolean; disabled?: boolean }

export function MeetingDateField({ details, onChange, isHeld = false, disabled = false }: DateProps) {
  return (
    <DateField
      label={useMessages(detailWords).date}
      required={isHeld}
      disabled={disabled}
      limits={(isHeld ? heldMeetingDates : plannedMeetingDates)(today())}
      value={details.date ?? ''}
      onChange={(date) => onChange({ date: date || null })}
    />
  )
}

type NamesProps = Omit<ComponentProps<typeof Field>, 'value' | 'onChange'> & {
  value: readonly string[]
  onChange: (names: string[]) => void
}

export function NamesField({ value, onChange, ...field }: NamesProps) {
  const words = useMessages(detailWords)
  const [text, setText] = useState<string | null>(null)
  const problem = value.some(({ length }) => length > MAX_NAME_LENGTH) ? words.separateNames : ''
  return (
    <Field
      {...field}
      ref={(input) => input?.setCustomValidity(problem)}
      placeholder={words.separateNames}
      value={text ?? value.join(words.separator)}
      onChange={(typed) => {
        setText(typed)
        onChange(splitNames(typed))
      }}
    />
  )
}

/** What only the papers need. */
export function PaperFields({ details, onChange }: DetailsProps) {
  const words = useMessages(detailWords)
  const { signatory } = useMeetingNames({ ...details, signatory: '' })
  const { committee } = useMe()
  const usual = detailWords[usePaperLang()].usualRequests(
    details.body === 'committee' ? null : committee.name,
  )
  const line = (key: 'time' | 'place' | 'presider' | 'recorder' | 'contact' | 'signatory', example = '') => (
    <Field
      label={words[key]}
      maxLength={MAX_LINE}
      placeholder={example}
      value={details[key]}
      onChange={(value) => onChange({ [key]: value })}
    />
  )
  return (
    <>
      <div className="columns meeting-pairs">
        {line('time', words.timeExample)}
        {line('place')}
        {line('presider')}
        {line('recorder')}
        {line('contact')}
        {line('signatory', signatory)}
      </div>
      <NamesField
        label={words.observers}
        value={details.observers}
        onChange={(observers) => onChange({ observers })}
      />
      <TextArea
        label={words.requests}
        maxLength={MAX_LINE}
        value={details.requests}
        onChange={(requests) => onChange({ requests })}
      />
      {details.requests === '' && (
        <Button small variant="link" onClick={() => onChange({ requests: usual })}>
          {words.useUsual}
        </Button>
      )}
    </>
  )
}
