/** Beside a schedule table, a line such as "Exported: 2027-02-11" dates the file and is no task. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { isGuessed } from '#shared/plan/blocks/readAs.ts'
import { datesIn } from '../phrases/dates.ts'
import { soundsLikeWork } from '../items/workWords.ts'

type ItemTest = (item: MonthlyItem) => boolean

const MAX_NOTE = 80
/** A comment sign, or words without a finite verb that say what was done: "Last saved:", "Figures as at". */
const STAMP =
  /^#|^(?:[a-z]+ )?[a-z]{3,}ed(?: (?:by|from) [\w .]{1,24})?(?: on| at)?[:,]? $|\bas (?:of|at):? $/iu
/** 数据截至2027年2月10日, Snapshot 2027-02-10 09:30: a day that starts with its year, and ends the line. */
const CLOSING_DAY = /^\d{4}[\d\s年月日:./-]+[)）]?$/u

/** A `stamp` is a note by its grammar. A `label` may also name an event. */
const shapeOf = memoizeWeak((item: MonthlyItem): 'stamp' | 'label' | null => {
  const { quote, time, amount } = item
  if (time === null || amount !== null || quote.length > MAX_NOTE || !isGuessed(item)) return null
  const [date] = datesIn(quote)
  if (date === undefined || !/\d{4}/u.test(quote.slice(date.start, date.end))) return null
  const before = quote.slice(0, date.start)
  if (STAMP.test(before)) return 'stamp'
  return CLOSING_DAY.test(quote.slice(date.start)) && !soundsLikeWork(before.replace(/.?于$/u, ''))
    ? 'label'
    : null
})

/** Leaves out the stamps outside the tables, and the labels whose day is before all work in the tables. */
export function withoutTableNotes(
  items: MonthlyItem[],
  isInTable: ItemTest,
  isConfirmed: ItemTest,
): MonthlyItem[] {
  const notes = new Set(
    items.filter((item) => shapeOf(item) !== null && !isInTable(item) && !isConfirmed(item)),
  )
  if (notes.size === 0) return items
  const [firstDue = ''] = items
    .filter(isInTable)
    .flatMap(({ to }) => to ?? [])
    .toSorted()
  const isNote = (item: MonthlyItem): boolean =>
    notes.has(item) && (shapeOf(item) === 'stamp' || (item.to !== undefined && item.to < firstDue))
  return items.filter((item) => !isNote(item))
}
