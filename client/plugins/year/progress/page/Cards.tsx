import { ChevronRight } from 'lucide-react'
import { isMet } from '#shared/plugins/year/progress/goalResult.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { exactFigure, isSymbol } from '../../../../i18n/readings.ts'
import { useWords } from '../useWords.ts'
import { Bar } from './Bar.tsx'

export type ProgressPart = 'work' | 'goal' | 'budget' | 'scores' | 'reports'
type Card = { part: ProgressPart; label: string; value: number; total: number | null; unit: string }
type Props = { progress: Progress; current: ProgressPart; onChoose: (part: ProgressPart) => void }

/** How far the year has come. Each card opens what it sums up. */
export function Cards({ progress: { counts, goals, budget, scores, baseline }, current, onChoose }: Props) {
  const { words, terms } = useWords()
  const kept = goals.filter(({ removed }) => !removed)
  const work = baseline.tracksTable && kept.length > 0 ? words.workAndGoals : words.work
  const cards: (Card | false)[] = [
    { part: 'work', label: work, value: counts.done, total: counts.total, unit: words.doneUnit },
    kept.length > 0 && {
      part: 'goal',
      label: words.goals,
      value: kept.filter(isMet).length,
      total: kept.length,
      unit: words.metUnit,
    },
    {
      part: 'budget',
      label: words.budget,
      value: budget.spent,
      total: budget.isUndecided ? null : budget.planned,
      unit: baseline.currency,
    },
    scores !== null && {
      part: 'scores',
      label: terms.sheet.scores,
      value: scores.total.self ?? 0,
      total: scores.total.points,
      unit: words.pointsUnit,
    },
  ]
  return (
    <div className="progress-cards">
      {cards
        .filter((card) => card !== false)
        .map(({ part, label, value, total, unit }) => (
          <button
            key={part}
            type="button"
            className="box"
            aria-pressed={part === current}
            onClick={() => onChoose(part)}
          >
            <span className="row between nowrap soft">
              {label} <ChevronRight size={16} aria-hidden />
            </span>{' '}
            <span>
              <b>{exactFigure(value, isSymbol(unit) ? unit : null)}</b>{' '}
              <span>{total === null ? !isSymbol(unit) && unit : `/ ${exactFigure(total, unit, ' ')}`}</span>
            </span>
            <Bar
              share={total ? value / total : 0}
              tone={total !== null && value > total ? 'not-met' : 'done'}
            />
          </button>
        ))}
    </div>
  )
}
