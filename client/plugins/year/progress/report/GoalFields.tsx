import { useId } from 'react'
import { Counting, MAX_FIGURE, Rating } from '#shared/record/progress/events.ts'
import { formatGoal } from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { GoalProgress } from '#shared/plugins/year/progress/rows.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { Checkbox, RadioRow } from '../../../../ui/Field.tsx'
import { listWords } from '../list/messages.ts'
import { useWords } from '../useWords.ts'
import type { ReportChanges } from './draft.ts'
import { FigureInput } from './FigureInput.tsx'

type Props = { goal: GoalProgress; draft: ReportChanges; onChange: (change: ReportChanges) => void }

/** Empties a goal's result. */
export const NO_RESULT: ReportChanges = { value: undefined, outOf: undefined, rating: undefined }

/** Figures cannot be judged without a target. */
export const countingsOf = ({ value, comparator }: GoalProgress): Counting[] =>
  value !== null || comparator === 'zero' ? Counting.options : ['units', 'rating']

/** Nobody has said how it counts, and the reading only guesses. Incidents can only be added up. */
const mustAsk = ({ state }: Progress, { key, verdict, comparator }: GoalProgress): boolean =>
  verdict === 'unreported' &&
  comparator !== 'zero' &&
  !state.changes.get(key)?.counting &&
  !state.added.has(key)

/** Whether the goal's fields still lack an answer that the browser does not ask for. */
export function lacksAnswer(progress: Progress, goal: GoalProgress, draft: ReportChanges): boolean {
  if (mustAsk(progress, goal) && !draft.counting) return true
  return (draft.counting ?? goal.measure) === 'rating' && !draft.rating
}

type ChoiceProps = {
  options: readonly Counting[]
  value: Counting | null
  onChange: (value: Counting) => void
}

export function CountingChoice({ options, value, onChange }: ChoiceProps) {
  const { terms } = useWords()
  const list = useMessages(listWords)
  const name = useId()
  return options.map((option) => (
    <Checkbox
      key={option}
      type="radio"
      name={name}
      label={
        <span>
          {terms.counting[option]} <small className="soft">{list.countingExample[option]}</small>
        </span>
      }
      checked={option === value}
      onChange={() => onChange(option)}
    />
  ))
}

function ResultFields({ goal, draft, onChange }: Props) {
  const { words, terms, lang } = useWords()
  const value = {
    required: true,
    value: draft.value,
    onChange: (figure?: number) => onChange({ value: figure }),
  }
  if (goal.measure === 'rating')
    return (
      <RadioRow<Rating>
        label={words.rating}
        options={Object.fromEntries(Rating.options.map((rating) => [rating, terms.verdict[rating]]))}
        value={draft.rating ?? null}
        onChange={(rating) => onChange({ rating })}
      />
    )
  if (goal.measure === 'units')
    return (
      <div className="columns report-pair">
        <FigureInput
          required
          label={words.outOf}
          step={1}
          min={1}
          value={draft.outOf}
          onChange={(outOf) => onChange({ outOf })}
        />
        <FigureInput label={words.complied} step={1} max={draft.outOf ?? MAX_FIGURE} {...value} />
      </div>
    )
  return (
    <>
      <FigureInput label={words[goal.measure]} unit={goal.unit} {...value} />
      <p className="soft">{goal.comparator === 'zero' ? words.zeroHint : formatGoal(goal, lang)}</p>
    </>
  )
}

/** After a tap on an answer, the figure can be typed at once. Arrow keys stay among the answers. */
function focusFigure(box: HTMLElement | null): void {
  const answer = box?.previousElementSibling?.querySelector(':focus:not(:focus-visible)')
  if (answer) box?.querySelector<HTMLElement>('[type=number]')?.focus()
}

/** Asks for what the goal counts and, in its first report, how. */
export function GoalFields({ progress, goal, draft, onChange }: Props & { progress: Progress }) {
  const list = useMessages(listWords)
  const isAsked = draft.counting !== undefined || mustAsk(progress, goal)
  const measure = isAsked ? draft.counting : goal.measure
  return (
    <>
      {isAsked && (
        <fieldset>
          <legend>{list.counting}</legend>
          <CountingChoice
            options={countingsOf(goal)}
            value={draft.counting ?? null}
            onChange={(counting) => onChange({ counting, ...NO_RESULT })}
          />
        </fieldset>
      )}
      {measure && (
        <div key={`${goal.key} ${measure}`} ref={focusFigure}>
          <ResultFields goal={{ ...goal, measure }} draft={draft} onChange={onChange} />
        </div>
      )}
    </>
  )
}
