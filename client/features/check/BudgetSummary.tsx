import { type ReactNode, useMemo } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Question } from '#shared/questions/question.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { moneySummaryLines } from '#shared/reading/budget/incomeWords.ts'
import { useLanguage } from '../../i18n/language.ts'
import { usePaged } from '../../ui/usePaged.tsx'

type Props = { plan: Plan; questions: readonly Question[]; onGo: (block: BlockId) => void }

/** What the budgets come to. It is no finding: a budget may rightly be left out. */
export default function BudgetSummary({ plan, questions, onGo }: Props): ReactNode {
  const budget = useMemo(() => totalBudget(plan), [plan])
  const [total, ...lines] = moneySummaryLines(plan, useLanguage(), budget)
  // A sum that is asked about is listed above already.
  const isUndecided = questions.some(({ kind }) => kind === 'combination')
  const asked = new Set([...questions, ...(isUndecided ? (plan.costs ?? []) : [])].map(({ block }) => block))
  const notes = budget.notes.map(({ block }, index) => ({ block, line: lines[index] }))
  const { shown, moreButton } = usePaged(notes.filter(({ block }) => !asked.has(block)))
  if (total === undefined) return null
  return (
    <div className="check-group check-budget">
      <strong>{total}</strong>
      <ul className="list check-list">
        {shown.map(({ block, line }, index) => (
          <li key={`${block} ${index}`}>
            <button type="button" className="check-place" onClick={() => onGo(block)}>
              {line}
            </button>
          </li>
        ))}
      </ul>
      {moreButton}
    </div>
  )
}
