import { useId, useState } from 'react'
import { Comparator, type Goal } from '../../../shared/plan/plan.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { deadlineWords, targetWords } from '../../editor/readings/targetWords.ts'
import { differing, type GoalDraft, goalDraft, goalFields, isFigure } from './fixDraft.ts'
import { FixForm } from './FixForm.tsx'
import { FixGroup, OwnersField, UnitField } from './FixGroup.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import { Field } from '../../ui/Field.tsx'

const SPANS = ['first-half', 'second-half', 'year-end'] as const
const PARTS = ['early', 'mid', 'late'] as const
const MONTHS = Array.from({ length: 12 }, (_, index) => index + 1)
const FIGURE = ['comparator', 'value', 'valueMax', 'unit'] as const

export type GoalFields = ReturnType<typeof goalFields>

type GoalFormProps = {
  goal: Goal
  /** The same goal as the text says it by itself. */
  automatic: Goal
  onSave: (was: GoalFields, is: GoalFields, automatic: GoalFields) => void
}

/** Target, deadline and owners of a goal, each with the way back to what the text says. */
export function GoalForm({ goal, automatic, onSave }: GoalFormProps) {
  const words = useMessages(fixWords)
  const reading = useMessages(readingWords)
  const id = useId()
  const [was] = useState(() => goalDraft(goal))
  const [draft, setDraft] = useState(was)
  const read = goalDraft(automatic)
  const change = (more: Partial<GoalDraft>): void => setDraft({ ...draft, ...more })
  const apart = new Set(differing(goalFields(draft), goalFields(read)))
  const hasFigure = draft.comparator !== 'zero' && draft.comparator !== 'all'
  const isWrong = hasFigure && !(isFigure(draft.value) && isFigure(draft.valueMax))
  const figure = (field: 'value' | 'valueMax') => (
    <Field
      label={words[field]}
      type="text"
      inputMode="decimal"
      data-fix={field === 'value' ? 'figure' : undefined}
      aria-invalid={!isFigure(draft[field])}
      aria-describedby={isWrong ? `${id}-wrong` : undefined}
      value={draft[field]}
      onChange={(text) => change({ [field]: text })}
    />
  )
  return (
    <FixForm isValid={!isWrong} onSave={() => onSave(goalFields(was), goalFields(draft), goalFields(read))}>
      <FixGroup
        name={words.figure}
        automatic={targetWords(automatic, reading) ?? words.none}
        isFixed={FIGURE.some((field) => apart.has(field))}
        onRestore={() =>
          change({
            comparator: read.comparator,
            value: read.value,
            valueMax: read.valueMax,
            unit: read.unit,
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
          {hasFigure && figure('value')}
          {draft.comparator === 'range' && figure('valueMax')}
          {hasFigure && <UnitField value={draft.unit} onChange={(unit) => change({ unit })} />}
        </div>
        {isWrong && (
          <p id={`${id}-wrong`} className="hint text-bad" role="alert">
            {words.notFigure}
          </p>
        )}
      </FixGroup>
      <FixGroup
        name={words.deadline}
        automatic={deadlineWords(automatic.deadline, reading) ?? words.none}
        isFixed={apart.has('deadline')}
        onRestore={() => change({ when: read.when, part: read.part })}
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
        isFixed={apart.has('owners')}
        onRestore={() => change({ owners: read.owners })}
      >
        <OwnersField value={draft.owners} field="owners" onChange={(owners) => change({ owners })} />
      </FixGroup>
    </FixForm>
  )
}
