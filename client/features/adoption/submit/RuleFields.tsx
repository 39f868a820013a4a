import { explainRule } from '../../../../shared/adoption/explain.ts'
import { presetOf, PRESETS } from '../../../../shared/adoption/presets.ts'
import { Rule } from '../../../../shared/adoption/rule.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { SelectField } from '../../../ui/Select.tsx'
import { Checkbox, NumberField } from '../../../ui/Field.tsx'

type Props = { rule: Rule; onChange: (rule: Rule) => void }

function ThresholdFields({ part, rule, onChange }: Props & { part: 'attendance' | 'passing' }) {
  const words = useMessages(voteFormWords)
  const { eligible, present } = words.counts
  const change = (fields: Partial<Rule['passing']>): void =>
    onChange({ ...rule, [part]: { ...rule[part], ...fields } })
  return (
    <fieldset>
      <legend>{words[part]}</legend>
      <div className="columns rule-threshold">
        <SelectField
          label={words.comparison}
          options={{ more: words.moreThan, least: words.atLeast }}
          value={rule[part].strict ? 'more' : 'least'}
          onChange={(value) => change({ strict: value === 'more' })}
        />
        <NumberField
          label={words.numerator}
          value={rule[part].numerator}
          onChange={(numerator) => change({ numerator })}
        />
        <NumberField
          label={words.denominator}
          value={rule[part].denominator}
          onChange={(denominator) => change({ denominator })}
        />
        {part === 'passing' && (
          <SelectField
            label={words.base}
            options={{ eligible, present }}
            value={rule.passing.base}
            onChange={(base) => change({ base })}
          />
        )}
      </div>
    </fieldset>
  )
}

export function RuleSource({ rule }: { rule: Rule }) {
  const words = useMessages(voteFormWords)
  const preset = presetOf(rule)
  const source = preset && PRESETS[preset].source
  return <p className="soft">{source ? words.source(source) : words.noSource}</p>
}

export function RuleFields({ rule, onChange }: Props) {
  const words = useMessages(voteFormWords)
  const language = useLanguage()
  const isValid = Rule.safeParse(rule).success
  const preset = (isValid && presetOf(rule)) || 'custom'
  const { custom: _custom, ...presets } = words.presets
  return (
    <details>
      <summary>
        {words.rule(words.presets[preset])}
        {isValid && <small className="soft">{explainRule(rule, language)}</small>}
      </summary>
      <SelectField<typeof preset>
        label={words.preset}
        options={preset === 'custom' ? words.presets : presets}
        value={preset}
        onChange={(id) => id !== 'custom' && onChange(PRESETS[id].rule)}
      />
      {isValid && <RuleSource rule={rule} />}
      <ThresholdFields part="attendance" rule={rule} onChange={onChange} />
      <ThresholdFields part="passing" rule={rule} onChange={onChange} />
      <Checkbox
        label={words.secret}
        checked={rule.secret}
        onChange={(secret) => onChange({ ...rule, secret })}
      />
    </details>
  )
}
