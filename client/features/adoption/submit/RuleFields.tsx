import { isAssociation, ruleFor } from '#shared/record/adoption/bodies.ts'
import type { MeetingBody } from '#shared/record/adoption/events.ts'
import { explainRule, explainShare } from '#shared/record/adoption/explain.ts'
import { type PresetId, presetOf, PRESETS } from '#shared/record/adoption/presets.ts'
import { quorumOf, type VotingRule, type Threshold } from '#shared/record/adoption/rule.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Checkbox } from '../../../ui/Field.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import { usePaperLang } from '../details/usePaperLang.ts'
import { ruleWords } from '../messages/rule.ts'
import type { MotionProps } from './motionDraft.ts'

const share = (numerator: number, denominator: number, strict = false): Threshold => ({
  numerator,
  denominator,
  strict,
})
const both = (numerator: number, denominator: number): Threshold[] =>
  [false, true].map((strict) => share(numerator, denominator, strict))

const SHARES = [both(1, 3), both(1, 2), both(3, 5), both(2, 3), both(3, 4), both(4, 5), share(1, 1)].flat()
const QUORUMS = [share(0, 1), ...SHARES]
const BY_NUMBER = 'people'

const keyOf = ({ numerator, denominator, strict }: Threshold): string =>
  `${numerator}/${denominator} ${strict}`

type ShareProps = {
  label: string
  shares: Threshold[]
  /** Null while a number of people takes the share's place. */
  value: Threshold | null
  onChange: (share: Threshold) => void
  /** Offers such a number. */
  onNumber?: () => void
}

/** Also lists the current share, which may be any fraction. */
function ShareField({ label, shares, value, onChange, onNumber }: ShareProps) {
  const { noQuorum, byNumber } = useMessages(ruleWords)
  const language = useLanguage()
  const byKey = new Map([...(value ? [value] : []), ...shares].map((one) => [keyOf(one), one]))
  const options = [...byKey]
    .toSorted(
      ([, a], [, b]) => a.numerator / a.denominator - b.numerator / b.denominator || +a.strict - +b.strict,
    )
    .map(([key, one]) => ({
      value: key,
      label: one.numerator === 0 ? noQuorum : explainShare(one, language),
    }))
  return (
    <SelectField<string>
      label={label}
      options={onNumber ? [...options, { value: BY_NUMBER, label: byNumber }] : options}
      value={value ? keyOf(value) : BY_NUMBER}
      onChange={(key) => {
        const chosen = byKey.get(key)
        if (chosen) onChange(chosen)
        else onNumber?.()
      }}
    />
  )
}

export function RuleSource({ rule, body }: { rule: VotingRule; body: MeetingBody }) {
  const words = useMessages(ruleWords)
  const preset = presetOf(rule, body)
  const source = preset && PRESETS[preset].source
  // An association's shares may equal those of a Chinese regulation by chance.
  if (isAssociation(body)) return <p className="hint">{words.ownRules}</p>
  return <p className="hint">{source ? words.source(source) : words.noSource}</p>
}

/** The rule as a sentence, which unfolds to its editor. */
export function RuleFields({ draft, onChange }: Omit<MotionProps, 'members'>) {
  const words = useMessages(ruleWords)
  const language = useLanguage()
  const { body, method } = draft
  // What the chair chose, before a named vote lifts its secrecy.
  const rule = ruleFor(draft, method === 'named' ? null : method)
  const preset = presetOf(rule, body) ?? presetOf({ ...rule, secret: false }, body) ?? 'custom'
  const isEnglish = usePaperLang() === 'en'
  const { custom, 'votes-cast': votesCast, ...chinese } = words.presets
  const presets = {
    ...((isEnglish || preset === 'votes-cast') && { 'votes-cast': votesCast }),
    ...chinese,
    ...(preset === 'custom' && { custom }),
  }
  const { attendance } = rule
  const change = (fields: Partial<VotingRule>): void => onChange({ rule: { ...rule, ...fields } })
  const choose = (id: PresetId): void => {
    const chosen = PRESETS[id].rule
    const keepsQuorum = chosen.attendance.people === null && attendance.people !== undefined
    change({ ...chosen, ...(keepsQuorum && { attendance }), ...(method === 'paper' && { secret: true }) })
  }
  return (
    <details>
      <summary>{words.rule(explainRule(rule, language))}</summary>
      <SelectField<typeof preset>
        label={words.preset}
        options={presets}
        value={preset}
        onChange={(id) => id !== 'custom' && choose(id)}
      />
      <div className="columns rule-shares">
        <ShareField
          label={words.attendance}
          shares={QUORUMS}
          value={attendance.people === undefined ? attendance : null}
          onChange={(quorum) => change({ attendance: quorum })}
          onNumber={() => change({ attendance: quorumOf(null) })}
        />
        <ShareField
          label={words.passing}
          shares={SHARES}
          value={rule.passing}
          onChange={(passing) => change({ passing: { ...rule.passing, ...passing } })}
        />
        <SelectField
          label={words.base}
          options={words.bases}
          value={rule.passing.base}
          onChange={(base) => change({ passing: { ...rule.passing, base } })}
        />
      </div>
      {method !== 'named' && (
        <Checkbox label={words.secret} checked={rule.secret} onChange={(secret) => change({ secret })} />
      )}
      <RuleSource rule={ruleFor(draft, method)} body={body} />
    </details>
  )
}
