import { ruleFor } from '#shared/record/adoption/bodies.ts'
import type { MeetingBody } from '#shared/record/adoption/events.ts'
import { explainRule, explainShare } from '#shared/record/adoption/explain.ts'
import { presetOf, PRESETS } from '#shared/record/adoption/presets.ts'
import type { Rule, Threshold } from '#shared/record/adoption/rule.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Checkbox } from '../../../ui/Field.tsx'
import { SelectField } from '../../../ui/Select.tsx'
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

const keyOf = ({ numerator, denominator, strict }: Threshold): string =>
  `${numerator}/${denominator} ${strict}`

type ShareProps = {
  label: string
  shares: Threshold[]
  value: Threshold
  onChange: (share: Threshold) => void
}

/** Also lists the current share, which may be any fraction. */
function ShareField({ label, shares, value, onChange }: ShareProps) {
  const { noQuorum } = useMessages(ruleWords)
  const language = useLanguage()
  const byKey = new Map([value, ...shares].map((one) => [keyOf(one), one]))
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
      options={options}
      value={keyOf(value)}
      onChange={(key) => onChange(byKey.get(key) ?? value)}
    />
  )
}

export function RuleSource({ rule, body }: { rule: Rule; body: MeetingBody }) {
  const words = useMessages(ruleWords)
  const preset = presetOf(rule, body)
  const source = preset && PRESETS[preset].source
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
  const { custom: _custom, ...presets } = words.presets
  const change = (fields: Partial<Rule>): void => onChange({ rule: { ...rule, ...fields } })
  return (
    <details>
      <summary>{words.rule(explainRule(rule, language))}</summary>
      <SelectField<typeof preset>
        label={words.preset}
        options={preset === 'custom' ? words.presets : presets}
        value={preset}
        onChange={(id) =>
          id !== 'custom' && change({ ...PRESETS[id].rule, ...(method === 'paper' && { secret: true }) })
        }
      />
      <div className="columns rule-shares">
        <ShareField
          label={words.attendance}
          shares={QUORUMS}
          value={rule.attendance}
          onChange={(attendance) => change({ attendance })}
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
