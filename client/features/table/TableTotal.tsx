import { useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { hasKeptBudgets } from '#shared/reading/budget/kept.ts'
import { whatIsLeft, totalIncome } from '#shared/reading/budget/remainder.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { sumWords } from '#shared/reading/table/costRows.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { FundsMeter } from './FundsMeter.tsx'
import type { GridContext } from './gridContext.ts'
import { moneyWords } from './moneyMessages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { taskTableOfState } from './rows.ts'
import { StatedBudgetForm } from './StatedBudgetForm.tsx'

/** What is counted so far. Until the costs are known to include the entries or not, the two stay apart. */
function Planned({ table }: { table: TaskTable }) {
  const words = useMessages(moneyWords)
  const { list } = useMessages(readingWords)
  const { totals, costs, combination, undecided, stated, rows } = table
  const planned = list(totals.map(sumText))
  if (combination === 'undecided')
    return (
      <strong>
        {words.apart(planned, list(sumsByCurrency(costs.map(({ amount }) => amount)).map(sumText)))}
      </strong>
    )
  if (totals.length > 0)
    return (
      <>
        {words.planned} <strong>{planned}</strong>
      </>
    )
  const isOpen = undecided > 0 || rows.some(({ leftOut }) => leftOut !== null)
  return (
    <span className="soft">{isOpen ? words.noneCounted : stated ? words.noneAllotted : words.noBudget}</span>
  )
}

type TableTotalProps = Pick<GridContext, 'journal' | 'editor' | 'typed'> & {
  /** Goes to the question about the first of these sums. False if there is none. */
  onFindSums: (sums: readonly Sum[]) => boolean
}

/** The total against the income and the stated budget, which can be typed here. */
export function TableTotal({ journal, editor, typed, onFindSums }: TableTotalProps) {
  const words = useMessages(moneyWords)
  const { list } = useMessages(readingWords)
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const table = taskTableOfState(typed)
  const { totals, stated } = table
  const { budget } = typed.plan
  // The table asks about a sum that may be the budget, so the head leads there instead of asking for it again.
  const offered =
    stated || typed.isWordsOnly
      ? []
      : (budget?.leftOut.filter(({ reason, isDecided }) => reason === 'overall' && !isDecided) ?? [])
  const prompt = offered.length > 0 ? words.confirmStated : words.setStated
  const [income, remainder] = [totalIncome(table), whatIsLeft(table)]
  const left = remainder && totals.length > 0 && (
    <span className={remainder.state === 'left' ? 'soft' : 'text-bad strong'}>
      {words[remainder.state](sumText(remainder.amount))}
    </span>
  )
  return (
    <div className="task-total">
      <p role="status">
        <Planned table={table} />
        {income.length > 0 && <span className="soft"> / {words.ofIncome(list(income.map(sumText)))}</span>}
        {!stated && left && <> {left}</>}
        {stated && <span className="soft"> / {words.stated}</span>}
        {stated && !editor && <span className="soft">{sumText(stated)}</span>}
        {/* One button in both states, so that it keeps the focus when a budget is set or cleared. */}
        {editor && (
          <Button
            variant="link"
            className="task-stated"
            aria-haspopup={offered.length > 0 ? undefined : 'dialog'}
            aria-label={stated ? words.changeStated(sumText(stated)) : prompt}
            data-prompt={stated ? undefined : prompt}
            onClick={({ currentTarget }) => onFindSums(offered) || setAnchor(currentTarget)}
          >
            {stated ? sumText(stated) : ''}
          </Button>
        )}{' '}
        {stated && left}
      </p>
      {hasKeptBudgets(typed.plan) && <small className="soft">{words.kept}</small>}
      {remainder && <FundsMeter remainder={remainder} />}
      {editor && anchor && (
        <StatedBudgetForm
          {...{ journal, editor, anchor }}
          stated={budget?.stated ? sumWords(budget.stated) : ''}
          lang={table.lang}
          unit={(stated ?? totals[0])?.unit}
          onClose={() => setAnchor(null)}
        />
      )}
    </div>
  )
}
