import type { ReactNode } from 'react'
import type { Plan, Sum } from '#shared/plan/plan.ts'
import { uncountedSums } from '#shared/reading/budget/total.ts'
import { type Grouping, GROUPINGS } from '#shared/reading/table/groups.ts'
import type { TaskRow, TaskTable } from '#shared/reading/table/table.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { decisionWords } from '../check/decisionMessages.ts'
import type { Column } from './cursor.ts'
import { tableWords } from './messages.ts'
import { moneyWords } from './moneyMessages.ts'
import './tableHead.css'

type TableHeadProps = {
  table: TaskTable
  plan: Plan
  total: ReactNode
  grouping: Grouping
  onGrouping: (grouping: Grouping) => void
  /** Goes to the next of these rows. */
  onFind: (rows: readonly TaskRow[], column: Column) => void
  /** The number of open questions, which 检查 lists too. */
  undecided: number
  onFindUndecided: () => void
  onFindSums: (sums: readonly Sum[]) => void
  /** The rows that mention a possible owner. */
  offers: ReactNode
  /** Undo, the year and the paper. */
  children: ReactNode
}

const countButton = (label: string, onClick: () => void): ReactNode => (
  <Button small variant="quiet" className="text-warn" onClick={onClick}>
    {label}
  </Button>
)

/** The grouping, what still needs an answer, and the total against the stated budget. */
export function TableHead({
  table,
  plan,
  total,
  grouping,
  onGrouping,
  onFind,
  undecided,
  onFindUndecided,
  onFindSums,
  offers,
  children,
}: TableHeadProps) {
  const words = useMessages(tableWords)
  const money = useMessages(moneyWords)
  const asking = useMessages(decisionWords)
  const { rows } = table
  const unowned = rows.filter(({ entry }) => entry.owners.length === 0)
  const [leftOut, sums] = [rows.filter((row) => row.leftOut !== null), uncountedSums(plan)]
  const uncounted = leftOut.length + sums.length
  const findUncounted = (): void => (sums.length > 0 ? onFindSums(sums) : onFind(leftOut, 'budget'))
  return (
    <div className="row task-head">
      <div className="row gap-1" role="group" aria-label={words.grouping}>
        {GROUPINGS.map((one) => (
          <Button key={one} variant="quiet" aria-pressed={one === grouping} onClick={() => onGrouping(one)}>
            {words.by[one]}
          </Button>
        ))}
      </div>
      <div className="row gap-1 task-tools">{children}</div>
      <div className="row gap-1 task-counts">
        {undecided > 0 && countButton(asking.count(undecided), onFindUndecided)}
        {unowned.length > 0 && countButton(words.unowned(unowned.length), () => onFind(unowned, 'owners'))}
        {uncounted > 0 && countButton(money.uncounted(uncounted), findUncounted)}
        {offers}
      </div>
      {total}
    </div>
  )
}
