/** The fields of a meeting's details, for every form that asks for some. */
import { type ComponentProps, useRef, useState } from 'react'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import {
  BODY_NAMES,
  isAssociation,
  isCommittee,
  meetingName,
  ruleFor,
  signatoryOf,
} from '#shared/record/adoption/bodies.ts'
import {
  ASSOCIATION_BODIES,
  CHINESE_BODIES,
  type MeetingBody,
  type MeetingDetails,
} from '#shared/record/adoption/events.ts'
import { MAX_VOTERS, quorumOf } from '#shared/record/adoption/rule.ts'
import { heldMeetingDates, plannedMeetingDates } from '#shared/record/dates.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { Button } from '../../../ui/Button.tsx'
import { DateField } from '../../../ui/DateField.tsx'
import { Field, NumberField, RadioRow, TextArea } from '../../../ui/Field.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { detailWords } from '../messages/details.ts'
import { splitNames } from '../tallyDraft.ts'
import { changeBody, type DetailsProps } from './changes.ts'
import { usePaperLang } from './usePaperLang.ts'

export const MAX_DETAIL_LENGTH = 200

/** Names are printed on the papers, so they take their language. */
export function useMeetingNames(details: MeetingDetails): { name: string; signatory: string } {
  const { committee } = useMe()
  const lang = usePaperLang()
  return {
    name: meetingName(details, committee.name, lang),
    signatory: signatoryOf(details, committee.name, lang),
  }
}

/** An English plan shows an association's meetings, and the Chinese ones on request. */
export function BodyField({ details, onChange }: DetailsProps) {
  const words = useMessages(detailWords)
  const names = BODY_NAMES[useLanguage()]
  const isEnglish = usePaperLang() === 'en'
  const [isExpanded, setExpanded] = useState(false)
  const showsChinese = !isEnglish || isExpanded || !isAssociation(details.body)
  const showsAssociation = isEnglish || isAssociation(details.body)
  const bodies = [...(showsAssociation ? ASSOCIATION_BODIES : []), ...(showsChinese ? CHINESE_BODIES : [])]
  const labels = showsAssociation ? { ...names, committee: words.unionCommittee } : names
  const question = useRef<HTMLDivElement>(null)
  const expand = (): void => {
    setExpanded(true)
    // The button is about to disappear.
    question.current?.querySelector<HTMLElement>('input:checked')?.focus()
  }
  return (
    <div ref={question} className="meeting-question">
      <div className="row nowrap between">
        <strong aria-hidden>{words.body}</strong>
        {!showsChinese && (
          <Button small variant="link" onClick={expand}>
            {words.otherBodies}
          </Button>
        )}
      </div>
      <RadioRow<MeetingBody>
        label={words.body}
        options={Object.fromEntries(bodies.map((body) => [body, labels[body]]))}
        value={details.body}
        onChange={(body) => {
          // The choices must not move under the pointer.
          setExpanded(showsChinese)
          onChange(changeBody(details, body))
        }}
      />
    </div>
  )
}

/** Shown if the rule states its quorum in people. It starts empty, because only the committee knows it. */
export function QuorumField({ details, onChange }: DetailsProps) {
  const words = useMessages(detailWords)
  const rule = ruleFor(details, details.method === 'named' ? null : details.method)
  const { people } = rule.attendance
  if (people === undefined) return null
  return (
    <div className="row nowrap">
      <NumberField
        label={words.quorum}
        min={1}
        max={MAX_VOTERS}
        value={people ?? NaN}
        onChange={(count) =>
          onChange({ rule: { ...rule, attendance: quorumOf(Number.isNaN(count) ? null : count) } })
        }
      />
      <p className="hint grow">{words.quorumHint}</p>
    </div>
  )
}

/** Shows the derived name, ready to edit. An emptied field falls back to it on losing the focus. */
export function MeetingNameField({
  details,
  onChange,
  disabled = false,
}: DetailsProps & { disabled?: boolean }) {
  const words = useMessages(detailWords)
  const { name } = useMeetingNames(details)
  const [isTyping, setTyping] = useState(false)
  return (
    <Field
      label={words.name}
      maxLength={MAX_DETAIL_LENGTH}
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
  const usual = detailWords[usePaperLang()].usualRequests(isCommittee(details.body) ? null : committee.name)
  const line = (key: 'time' | 'place' | 'presider' | 'recorder' | 'contact' | 'signatory', example = '') => (
    <Field
      label={words[key]}
      maxLength={MAX_DETAIL_LENGTH}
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
        maxLength={MAX_DETAIL_LENGTH}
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
