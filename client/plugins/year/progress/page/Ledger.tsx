import { Plus } from 'lucide-react'
import { useState } from 'react'
import { budgetSummaryLines } from '#shared/reading/budget/words.ts'
import { mayReport } from '#shared/record/progress.ts'
import { budgetTable } from '#shared/plugins/year/progress/budgetTable.ts'
import { formatSpending } from '#shared/plugins/year/progress/format.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import { Button } from '../../../../ui/Button.tsx'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import { usePaged } from '../../../../ui/usePaged.tsx'
import { FigureInput } from '../report/FigureInput.tsx'
import { formatReportDate } from '../report/ReportBody.tsx'
import { ReportList } from '../report/ReportList.tsx'
import type { ListProps, ReportTarget, ViewProps } from '../report/target.ts'
import { dotted, useWords } from '../useWords.ts'

function BudgetDialog({ view: { progress, journal }, onClose }: ViewProps & { onClose: () => void }) {
  const { words } = useWords()
  const common = useMessages(commonWords)
  const [amount, setAmount] = useState(progress.budget.planned ?? undefined)
  const run = async (): Promise<void> => {
    journal.propose({ kind: 'budget-set', amount: amount ?? null })
    onClose()
  }
  return (
    <FormDialog title={words.setBudget} action={{ label: common.save, run }} onClose={onClose}>
      <FigureInput
        label={words.totalBudget}
        unit={progress.baseline.currency}
        value={amount}
        onChange={setAmount}
      />
      <p className="soft">{words.budgetHint}</p>
    </FormDialog>
  )
}

/** The rows for which the plan states an amount. */
function Budgets({ view: { progress } }: ViewProps) {
  const { words, terms, lang } = useWords()
  const rows = budgetTable(progress)
  const { shown, moreButton } = usePaged(rows)
  if (rows.length === 0) return null
  return (
    <div className="box progress-box">
      <table className="ledger">
        <thead>
          <tr>
            <th scope="col">{terms.column.work}</th>
            <th scope="col">{words.planned}</th>
            <th scope="col">{terms.column.spent}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ key, title, budget, spent }) => (
            <tr key={key}>
              <td>{title}</td>
              <td>{budget.toLocaleString(lang)}</td>
              <td className={spent > budget ? 'text-bad' : undefined}>{spent.toLocaleString(lang)}</td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{terms.column.total}</th>
            <td>{sum(rows.map(({ budget }) => budget)).toLocaleString(lang)}</td>
            <td>{sum(rows.map(({ spent }) => spent)).toLocaleString(lang)}</td>
          </tr>
        </tfoot>
      </table>
      {moreButton}
    </div>
  )
}

/** Every expense by date, with a running total. */
export function Ledger({ view, onOpen }: ListProps) {
  const { role } = useMe()
  const { words, terms, lang } = useWords()
  const [isEditing, setEditing] = useState(false)
  const [opened, setOpened] = useState<string | null>(null)
  const { baseline, budget, ledger, reports } = view.progress
  const { shown, moreButton } = usePaged(ledger)
  const canReport = !view.isVoid && mayReport(role, view.stage)
  const unknown = baseline.total?.otherCosts || budget.leftOut ? words.noTotal : words.noBudget
  const known = budget.isUndecided
    ? words.undecided(mayReport('chair', view.stage))
    : words.basis[budget.basis]
  const correct = (target: ReportTarget): void => {
    setOpened(null)
    onOpen(target)
  }
  return (
    <>
      <div className="row progress-toolbar">
        <p className="grow ledger-balance">
          {formatSpending(budget, baseline.currency, lang, exactFigure)}{' '}
          <span className="soft">{budget.planned === null ? unknown : known}</span>
        </p>
        {canReport && role === 'chair' && (
          <Button variant="quiet" onClick={() => setEditing(true)}>
            {words.setBudget}
          </Button>
        )}
        {canReport && (
          <Button onClick={() => onOpen({})}>
            <Plus size={16} aria-hidden /> {words.addSpending}
          </Button>
        )}
      </div>
      {ledger.length === 0 ? (
        <p className="empty">{words.noSpending}</p>
      ) : (
        <div className="box progress-box">
          <table className="ledger">
            <thead>
              <tr>
                <th scope="col">{words.entry}</th>
                <th scope="col">{terms.noted(terms.column.spent, baseline.currency)}</th>
                <th scope="col">{words.runningTotal}</th>
              </tr>
            </thead>
            <tbody>
              {shown.map(({ report, row, amount, total }) => (
                <tr key={report.id}>
                  <td>
                    <Button variant="bare" aria-haspopup="dialog" onClick={() => setOpened(report.id)}>
                      <span className="soft progress-when">{formatReportDate(report, lang)}</span>{' '}
                      {dotted(row?.title, (row === null || report.status === undefined) && report.note) ||
                        terms.column.spent}
                    </Button>
                  </td>
                  <td>{amount.toLocaleString(lang)}</td>
                  <td className="soft">{total.toLocaleString(lang)}</td>
                </tr>
              ))}
            </tbody>
            <tfoot>
              <tr>
                <th scope="row">{terms.column.total}</th>
                <td>{budget.spent.toLocaleString(lang)}</td>
                <td />
              </tr>
            </tfoot>
          </table>
          {moreButton}
        </div>
      )}
      <Budgets view={view} />
      {baseline.total && (
        <ul className="list ledger-total">
          {budgetSummaryLines(baseline.total, lang).map((line, index) => (
            <li key={`${line} ${index}`} className={index === 0 ? undefined : 'soft'}>
              {line}
            </li>
          ))}
        </ul>
      )}
      {isEditing && <BudgetDialog view={view} onClose={() => setEditing(false)} />}
      {opened !== null && (
        <FormDialog title={terms.column.spent} onClose={() => setOpened(null)}>
          <ReportList view={view} reports={reports.filter(({ id }) => id === opened)} onOpen={correct} />
        </FormDialog>
      )}
    </>
  )
}
