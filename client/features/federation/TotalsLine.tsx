import { PROGRESS_WORDS } from '../../../shared/progress/words.ts'
import type { Totals } from '../../../shared/wire/federation.ts'
import { federationWords } from './messages/federation.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'

const ratio = (label: string, { done, total }: Totals['work']) =>
  total > 0 && (
    <span>
      {label} {done}/{total} <progress aria-hidden value={done} max={total} />
    </span>
  )

const figure = (label: string, value: number | null = null, unit = '') =>
  value !== null && (
    <span>
      {label} {value.toLocaleString(currentLanguage())} {unit}
    </span>
  )

/** A plan's progress in figures. Leaves out what the plan does not have. */
export function TotalsLine({ totals: { work, goals, budget, scores } }: { totals: Totals }) {
  const words = useMessages(federationWords)
  const { score } = useMessages(PROGRESS_WORDS)
  return (
    <p className="row federation-totals">
      {ratio(words.workDone, work)}
      {ratio(words.goalsMet, goals)}
      {figure(words.column.budget, budget.planned, budget.currency)}
      {figure(words.column.spent, budget.spent || null, budget.currency)}
      {figure(score.self, scores?.self)}
      {figure(score.review, scores?.review)}
    </p>
  )
}
