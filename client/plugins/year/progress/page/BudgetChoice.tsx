import { formatLeftOut } from '#shared/reading/budget/words.ts'
import { mayReport } from '#shared/record/progress.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import { Button } from '../../../../ui/Button.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import type { ViewProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'

/** Says that the year's budgets read differently today, and lets the chair choose between the two readings. */
export function BudgetChoice({ view: { progress, journal, stage, isVoid } }: ViewProps) {
  const { role } = useMe()
  const { words, terms, lang } = useWords()
  const { budgetReadings, state } = progress
  if (budgetReadings === null) return null
  const { kept, reread, items } = budgetReadings
  const say = words.reread
  const money = (value: number | null, currency: string): string =>
    value === null ? say.none : exactFigure(value, currency)
  const before = kept.planned === null ? null : exactFigure(kept.planned, kept.currency)
  const now = reread.planned === null ? null : exactFigure(reread.planned, reread.currency)
  const totals = say.was(before) + say.now(now && now + formatLeftOut(reread.leftOut, lang))
  const isSameTotal = kept.planned === reread.planned
  const isOpen = !isVoid && mayReport('chair', stage)
  const isUndecided = isOpen && state.isReread === undefined
  const mayChoose = isOpen && role === 'chair'
  const choose = (isReread: boolean): void =>
    void journal.propose({ kind: 'budget-set', amount: state.budget, reread: isReread })
  return (
    <section className={`note budget-choice tone-${isUndecided ? 'warn' : 'neutral'}`} aria-label={say.title}>
      <p>
        {isSameTotal ? say.items(items.length) : totals}
        {!isSameTotal && now && kept.isStated && !reread.isStated && say.unstated}
        {state.isReread ? say.usesReread : say.usesKept}
        {isUndecided && !mayChoose && say.chairChooses}
      </p>
      {items.length > 0 && (
        <details>
          <summary>{say.listed(items.length)}</summary>
          <ul className="list">
            {items.map((item) => (
              <li key={item.key}>
                {item.title + terms.colon}
                {money(item.kept, kept.currency)} → {money(item.reread, reread.currency)}
              </li>
            ))}
          </ul>
        </details>
      )}
      {mayChoose && (
        <div className="row">
          {state.isReread !== false && (
            <Button onClick={() => choose(false)}>
              {isSameTotal || before === null ? say.keepAmounts : say.keep(before)}
            </Button>
          )}
          {state.isReread !== true && (
            <Button onClick={() => choose(true)}>
              {isSameTotal || now === null ? say.takeAmounts : say.take(now)}
            </Button>
          )}
        </div>
      )}
    </section>
  )
}
