/** The lines of the 任务分解表 that hold sums: its costs, its total, what is left of the stated budget, and its income. */
import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { incomeNote } from '#shared/reading/budget/incomeWords.ts'
import { whatIsLeft } from '#shared/reading/budget/remainder.ts'
import { uncountedSums, wrongTotals } from '#shared/reading/budget/total.ts'
import { noteLine, PRINTED_SUMS } from '#shared/reading/budget/words.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { incomeRows } from '#shared/reading/table/incomeRows.ts'
import { boundNote, costNote, PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { TASK_WORDS } from './taskWords.ts'

export const COLUMNS = ['number', 'title', 'target', 'time', 'owners', 'budget', 'currency', 'notes'] as const
export type TaskSheetColumn = (typeof COLUMNS)[number]

export type TaskSheetLine = Partial<Record<TaskSheetColumn, string | number>> & {
  isSum?: boolean
  /** The lines whose budgets this one adds, and those that it subtracts. */
  terms?: { plus: readonly TaskSheetLine[]; minus?: readonly TaskSheetLine[] }
}

export const withCount = (name: string, count: number, lang: Plan['lang']): string =>
  count > 0 ? PRINTED_WORDS[lang].aside(name, TABLE_WORDS[lang].count(count)) : name

const isIn = ({ currency = '' }: TaskSheetLine, unit: string): boolean =>
  currencyKey(String(currency)) === currencyKey(unit)

const sumsIn = (lines: readonly TaskSheetLine[]): TaskSheetLine[] => lines.filter(({ isSum }) => isSum)

/** A line for each currency. With only one in the plan, it also adds the `parts` that have no budget yet. */
export function sumLines(
  name: string,
  sums: readonly Amount[],
  parts: readonly TaskSheetLine[],
  { totals, costs }: TaskTable,
): TaskSheetLine[] {
  const lines = sums.map((amount): TaskSheetLine => ({
    isSum: true,
    budget: ceilingOf(amount),
    currency: amount.unit,
  }))
  const [first = { isSum: true }, ...others] = lines
  if (sumsByCurrency([...totals, ...costs.map(({ amount }) => amount)]).length <= 1)
    return [{ ...first, number: name, terms: { plus: parts } }]
  for (const line of lines) line.terms = { plus: parts.filter((part) => isIn(part, String(line.currency))) }
  return [{ ...first, number: name }, ...others]
}

/** The costs as a group, numbered after the entries. */
function costLines(table: TaskTable): TaskSheetLine[] {
  const { lang, rows, costs } = table
  if (costs.length === 0) return []
  const lines = costs.map((sum, at): TaskSheetLine => ({
    number: rows.length + at + 1,
    title: sum.title,
    budget: ceilingOf(sum.amount),
    currency: sum.amount.unit,
    notes: costNote(sum, lang),
  }))
  const name = withCount(TABLE_WORDS[lang].costs, costs.length, lang)
  return [...sumLines(name, sumsByCurrency(costs.map(({ amount }) => amount)), lines, table), ...lines]
}

/** The lines between the entries' groups and the total, and those that the total adds. */
function partLines(
  table: TaskTable,
  parts: readonly TaskSheetLine[],
): { lines: TaskSheetLine[]; terms: TaskSheetLine[] } {
  const { lang, rows, combination } = table
  const costs = costLines(table)
  if (combination === 'added') return { lines: costs, terms: [...parts, ...sumsIn(costs)] }
  const words = TASK_WORDS[lang]
  const entries = sumLines(
    words.entries,
    sumsByCurrency(rows.flatMap(({ cost }) => cost ?? [])),
    parts,
    table,
  )
  // The column still adds up if what the costs include is taken off again.
  const repeated = (combination === 'included' ? entries : []).map((line, at): TaskSheetLine => ({
    ...line,
    number: at === 0 ? words.repeated : '',
    budget: -Number(line.budget),
    terms: { plus: [], minus: [line] },
  }))
  const lines = [...entries, ...costs, ...repeated]
  return { lines, terms: sumsIn(lines) }
}

function statedLines(table: TaskTable, total: readonly TaskSheetLine[]): TaskSheetLine[] {
  const { lang, stated } = table
  if (stated === null) return []
  const words = TASK_WORDS[lang]
  const figure = { isSum: true, currency: stated.unit }
  const budget = {
    ...figure,
    number: words.stated,
    budget: ceilingOf(stated),
    notes: boundNote(stated, lang),
  }
  const remainder = whatIsLeft(table)
  if (remainder === null) return [budget]
  const rest = {
    left: { number: words.left, terms: { plus: [budget], minus: total } },
    over: { number: words.over, terms: { plus: total, minus: [budget] } },
    atLeastOver: { number: words.over, notes: words.atLeast },
  }[remainder.state]
  return [budget, { ...figure, budget: remainder.amount.value, ...rest }]
}

/** All that follows the entries. `parts` add up to their sum: the groups' headings, or else the rows. */
export function closingSumLines(
  table: TaskTable,
  plan: Plan,
  parts: readonly TaskSheetLine[],
): TaskSheetLine[] {
  const { lang, rows, costs, totals, combination } = table
  const words = PRINTED_WORDS[lang]
  const { lines, terms } = partLines(table, parts)
  const name = withCount(words.total, rows.length + costs.length, lang)
  const uncounted = uncountedSums(plan).length
  const total: TaskSheetLine[] =
    combination === 'undecided'
      ? [{ isSum: true, number: name, budget: words.pending, notes: TASK_WORDS[lang].undecided }]
      : sumLines(name, totals, terms, table)
  for (const [at, line] of total.entries())
    line.notes = [
      line.notes ?? (totals[at] && boundNote(totals[at], lang)),
      at === 0 && uncounted > 0 && words.uncounted(uncounted),
      at === 0 && incomeNote(table, lang),
    ]
      .filter(Boolean)
      .join(words.separator)
  const income = incomeRows(table).map(({ name: number, amount, note }): TaskSheetLine => ({
    isSum: true,
    number,
    budget: amount.value,
    currency: amount.unit,
    notes: note,
  }))
  return [...lines, ...total, ...statedLines(table, total), ...income]
}

/** Names the first few sums that the total lacks, and the totals of the text that do not add up. */
export function undecidedNotes(plan: Plan): string[] {
  const { lang } = plan
  const uncounted = uncountedSums(plan).map(({ title, quote }) =>
    noteLine({ title, words: quote, reason: 'doubt' }, lang),
  )
  const wrong = wrongTotals(plan).flatMap(({ amount, parts }) =>
    parts ? TASK_WORDS[lang].wrongTotal(showAmount(amount, lang), showAmount(parts, lang)) : [],
  )
  return [...uncounted.slice(0, PRINTED_SUMS), ...wrong.slice(0, PRINTED_SUMS)]
}
