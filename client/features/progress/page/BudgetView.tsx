import { useState } from 'react'
import { formatSpending, type Spending } from '../../../../shared/progress/format.ts'
import { sum } from '../../../../shared/progress/sum.ts'
import { mayReport } from '../../../../shared/record/progress.ts'
import { usePaged } from '../../../ui/usePaged.tsx'
import { FigureField } from '../report/ReportFields.tsx'
import { ReportList } from '../report/ReportList.tsx'
import type { ListProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'
import type { ProgressView } from '../watchProgress.ts'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Bar } from './Bar.tsx'

function BudgetDialog({ view: { progress, journal }, onClose }: { view: ProgressView; onClose: () => void }) {
  const { words } = useWords()
  const [amount, setAmount] = useState(progress.budget.planned ?? undefined)
  const run = async (): Promise<void> => {
    journal.propose({ kind: 'budget-set', amount: amount ?? null })
    onClose()
  }
  return (
    <FormDialog title={words.setBudget} action={{ label: words.save, run }} onClose={onClose}>
      <FigureField
        label={words.totalBudget}
        unit={progress.baseline.currency}
        value={amount}
        onChange={setAmount}
      />
      <p className="soft">{words.budgetHint}</p>
    </FormDialog>
  )
}

function SpendingRow({ title, currency, planned, spent }: Spending & { title: string; currency: string }) {
  const { lang } = useWords()
  return (
    <li className="box padded">
      <div>{title}</div>
      {planned !== null && <Bar share={spent / planned} tone={spent > planned ? 'not-met' : 'under-way'} />}
      <span className="soft">{formatSpending({ planned, spent }, currency, lang)}</span>
    </li>
  )
}

/** Budget against spending, in total and per item, and every report with an expense. */
export function BudgetView(props: ListProps) {
  const me = useMe()
  const { view, onOpen } = props
  const { words, terms } = useWords()
  const [isEditing, setEditing] = useState(false)
  const { baseline, budget, work, reports } = view.progress
  const { currency } = baseline
  const byItem = Map.groupBy(work, ({ item }) => item)
  const { shown, moreButton } = usePaged(
    baseline.items.filter((item) => item.budget !== null && !item.removed),
  )
  return (
    <>
      <div className="row">
        <p className="soft">{budget.planned === null ? words.noBudget : words.basis[budget.basis]}</p>
        {mayReport(me.role, view.stage) && (
          <>
            <Button onClick={() => onOpen({})}>{words.addSpending}</Button>
            {me.role === 'chair' && <Button onClick={() => setEditing(true)}>{words.setBudget}</Button>}
          </>
        )}
      </div>
      <ul className="list stack gap-2 spaced">
        <SpendingRow title={terms.column.total} currency={currency} {...budget} />
        {shown.map((item) => (
          <SpendingRow
            key={item.key}
            title={item.task}
            currency={currency}
            planned={item.budget}
            spent={sum(byItem.get(item)?.map(({ spent }) => spent) ?? [])}
          />
        ))}
      </ul>
      {moreButton}
      <h2>{terms.column.spent}</h2>
      <ReportList {...props} reports={reports.filter(({ spent }) => spent !== undefined)} />
      {isEditing && <BudgetDialog view={view} onClose={() => setEditing(false)} />}
    </>
  )
}
