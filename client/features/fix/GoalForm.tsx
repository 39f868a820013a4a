import { useId, useState } from 'react'
import { Comparator, type Goal } from '#shared/plan/plan.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { deadlineWords, targetWords } from '../../editor/readings/targetWords.ts'
import { differingKeys, type GoalDraft, goalDraft, goalFields, isFigure } from './fixDraft.ts'
import { FixForm } from './FixForm.tsx'
import { FixGroup, OwnersField, UnitField } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

const SPANS = ['first-half', 'second-half', 'year-end'] as const
const PARTS = ['early', 'mid', 'late'] as const
const MONTHS = Array.from({ length: 12 }, (_, index) => index + 1)
const FIGURE_FIELDS = ['comparator', 'value', 'valueMax', 'unit'] as const

export type GoalFields = ReturnType<typeof goalFields>

type GoalFormProps = {
  goal: Goal
  /** The goal without corrections. */
  automatic: Goal
  onSave: (initial: GoalFields, edited: GoalFields, automatic: GoalFields) => void
}

export function GoalForm({ goal, automatic, onSave }: GoalFormProps) {
  const words = useMessages(fixWords)
  const reading = useMessages(readingWords)
  const id = useId()
  const [initial] = useState(() => goalDraft(goal))
  const [draft, setDraft] = useState(initial)
  const automaticDraft = goalDraft(automatic)
  const change = (patch: Partial<GoalDraft>): void => setDraft({ ...draft, ...patch })
  const correctedFields = new Set(differingKeys(goalFields(draft), goalFields(automaticDraft)))
  const hasFigure = draft.comparator !== 'zero' && draft.comparator !== 'all'
  const isInvalid = hasFigure && !(isFigure(draft.value) && isFigure(draft.valueMax))
  const numberField = (field: 'value' | 'valueMax') => (
    <Field
      label={words[field]}
      type="text"
      inputMode="decimal"
      data-fix={field === 'value' ? 'figure' : undefined}
      aria-invalid={!isFigure(draft[field])}
      aria-describedby={isInvalid ? `${id}-wrong` : undefined}
      value={draft[field]}
      onChange={(text) => change({ [field]: text })}
    />
  )
  return (
    <FixForm
      isValid={!isInvalid}
      onSave={() => onSave(goalFields(initial), goalFields(draft), goalFields(automaticDraft))}
    >
      <FixGroup
        name={words.figure}
        automatic={targetWords(automatic, reading) ?? words.none}
        isFixed={FIGURE_FIELDS.some((field) => correctedFields.has(field))}
        onRestore={() =>
          change({
            comparator: automaticDraft.comparator,
            value: automaticDraft.value,
            valueMax: automaticDraft.valueMax,
            unit: automaticDraft.unit,
          })
        }
      >
        <div className="row">
          <SelectField
            className="fix-whole"
            label={words.comparator}
            data-fix={hasFigure ? undefined : 'figure'}
            options={optionsOf(Comparator.options, (one) => words.comparators[one])}
            value={draft.comparator}
            onChange={(comparator) => change({ comparator })}
          />
          {hasFigure && numberField('value')}
          {draft.comparator === 'range' && numberField('valueMax')}
          {hasFigure && <UnitField value={draft.unit} onChange={(unit) => change({ unit })} />}
        </div>
        {isInvalid && (
          <p id={`${id}-wrong`} className="hint text-bad" role="alert">
            {words.notFigure}
          </p>
        )}
      </FixGroup>
      <FixGroup
        name={words.deadline}
        automatic={deadlineWords(automatic.deadline, reading) ?? words.none}
        isFixed={correctedFields.has('deadline')}
        onRestore={() => change({ when: automaticDraft.when, part: automaticDraft.part })}
      >
        <div className="row">
          <SelectField
            hideLabel
            label={words.deadline}
            data-fix="deadline"
            options={[
              { value: '', label: words.none },
              ...optionsOf(SPANS, reading.span),
              ...MONTHS.map((month) => ({ value: String(month), label: reading.month(month) })),
            ]}
            value={draft.when}
            onChange={(when) => change({ when })}
          />
          {/^\d/u.test(draft.when) && (
            <SelectField
              hideLabel
              label={words.part}
              options={[{ value: '', label: words.noPart }, ...optionsOf(PARTS, reading.part)]}
              value={draft.part}
              onChange={(part) => change({ part })}
            />
          )}
        </div>
      </FixGroup>
      <FixGroup
        name={words.owners}
        automatic={automatic.owners.length === 0 ? words.none : reading.list(automatic.owners)}
        isFixed={correctedFields.has('owners')}
        onRestore={() => change({ owners: automaticDraft.owners })}
      >
        <OwnersField value={draft.owners} field="owners" onChange={(owners) => change({ owners })} />
      </FixGroup>
    </FixForm>
  )
}
