import type { Front } from '#shared/plan/blocks/block.ts'
import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { incomeNote } from '../budget/incomeWords.ts'
import { totalIncome } from '../budget/remainder.ts'
import { uncountedSums } from '../budget/total.ts'
import { showSums } from '../budget/words.ts'
import { balanceKindOf, sumsByCurrency } from '../reader/sums.ts'
import { currencyKey } from '../reader/values.ts'
import {
  ANNEX_COLUMNS,
  annexCellId,
  type AnnexColumn,
  type AnnexIndex,
  COMPACT_ANNEX_ID,
} from '../render/annex.ts'
import { moneyWithUnit, showAmount } from '../render/notes.ts'
import type { RenderedTable } from '../render/tree.ts'
import { sumWords } from '../table/costRows.ts'
import { incomeRows, type NamedSum } from '../table/incomeRows.ts'
import { boundNote, costNote, PRINTED_WORDS, printedRows } from '../table/printedRows.ts'
import { capitalised, compactTitle } from '../table/shortTitle.ts'
import type { TaskTable } from '../table/table.ts'
import { TABLE_WORDS } from '../table/words.ts'
import { taskGrid } from './taskGrid.ts'

/** The text already lists the costs, so they get one line here. Without it, an empty column would say that there are none. */
function sumRows(table: TaskTable, plan: Plan): NamedSum[] {
  const { rows, totals, costs, combination, lang } = table
  const words = PRINTED_WORDS[lang]
  const [uncounted, stated] = [uncountedSums(plan).length, plan.budget?.stated?.amount]
  const entries = sumsByCurrency(rows.flatMap(({ cost }) => cost ?? []))
  const others = sumsByCurrency(costs.map(({ amount }) => amount))
  const named = (name: string, sums: readonly Amount[], notes: readonly string[] = []): NamedSum[] =>
    sums.map((amount, at) => ({
      name,
      amount,
      note: [boundNote(amount, lang), ...(at === sums.length - 1 ? notes : [])]
        .filter(Boolean)
        .join(words.separator),
    }))
  const income = [incomeNote(table, lang)].filter(Boolean)
  const notes = [...(uncounted > 0 ? [words.uncounted(uncounted)] : []), ...income]
  if (entries.length === 0) {
    if (others.length > 0) return named(words.total, others, [words.allInText, ...notes])
    if (stated) return named(words.statedInText, [stated], income)
    // What is left is a note beside the total, so it needs one even if nothing is spent.
    const nothing = totalIncome(table).map(({ unit }): Amount => ({
      comparator: '=',
      value: 0,
      valueMax: null,
      unit,
    }))
    return named(words.total, nothing, notes)
  }
  return combination === 'added'
    ? [...named(words.costsInText, others), ...named(words.total, totals, notes)]
    : named(words.subtotal, entries, [words[combination](showSums(others, lang)), ...notes])
}

/** How the costs add up to their figure in the annex, for each currency in which the text does not state it; or ''. */
function costsWorking({ costs, lang }: TaskTable, { budget }: Plan): string {
  const words = PRINTED_WORDS[lang]
  const totals = [...(budget?.subtotals ?? []), budget?.stated].flatMap((total) =>
    total && !balanceKindOf(total) ? total.amount : [],
  )
  const workings = sumsByCurrency(costs.map(({ amount }) => amount)).flatMap((sum) => {
    const isInCurrency = ({ unit }: Amount): boolean => currencyKey(unit) === currencyKey(sum.unit)
    const parts = costs.filter(({ amount }) => isInCurrency(amount))
    const isStated =
      totals.some((total) => isInCurrency(total) && ceilingOf(total) === ceilingOf(sum)) ||
      (parts.length === 1 && parts.every((cost) => costNote(cost, lang) === ''))
    const terms = parts.map((cost) => words.aside(cost.title, sumWords(cost)))
    return isStated ? [] : words.equation(terms, showAmount(sum, lang))
  })
  return workings.length > 0 ? words.costsWorking + workings.join(words.separator) : ''
}

/**
 * The annex's table: each entry once, in the text's order, a total for each currency, and the income. A compact annex has short
 * titles and no empty column, and from version 2 the working of its costs.
 */
export function annexTable(
  table: TaskTable,
  plan: Plan,
  front: Front,
): { table: RenderedTable; index: AnnexIndex } {
  const { rows, lang } = table
  const isCompact = front.annexForm === 'compact'
  const titled = isCompact
    ? rows.map((row) => ({ ...row, cells: { ...row.cells, title: compactTitle(row, front) } }))
    : rows
  const sums = [...sumRows(table, plan), ...incomeRows({ ...table, rows: titled })]
  const totals = sumsByCurrency(sums.map(({ amount }) => amount))
  const words = PRINTED_WORDS[lang]
  const printed = printedRows(titled, lang)
  const hasTargets = printed.some(({ title, target }) => !title.includes(target))
  // One currency is named in the heading, and several beside each figure.
  const unit = totals.length === 1 ? totals[0]?.unit : undefined
  const figure = (amount: Amount): string | number => {
    const value = ceilingOf(amount)
    return totals.length === 1 ? value : moneyWithUnit(value, amount.unit)
  }
  const lines: Partial<Record<AnnexColumn, string | number>>[] = [
    ...printed.map((row) => ({
      ...row,
      title: capitalised(row.title, lang),
      budget: row.cost ? figure(row.cost) : '',
    })),
    ...sums.map(({ name, amount, note }) => ({ number: name, budget: figure(amount), notes: note })),
  ]
  const isEmpty = (column: AnnexColumn): boolean => lines.every((line) => (line[column] ?? '') === '')
  const columns = ANNEX_COLUMNS.filter((column) =>
    column === 'target' ? hasTargets : !isCompact || !isEmpty(column),
  )
  const { budget, ...names } = TABLE_WORDS[lang].columns
  const headings = { ...words, ...names, budget: unit ? words.aside(budget, unit) : budget }
  const grid = taskGrid({
    columns: columns.map((column) => headings[column]),
    rows: lines.map((line) => columns.map((column) => line[column] ?? '')),
    sums: { rows: sums.map((_, at) => rows.length + at), column: columns.indexOf('budget') },
    hasNotes: columns.includes('notes'),
    footer: isCompact && front.annexVersion ? costsWorking(table, plan) : '',
  })
  const named = grid.rows.map((cells, row) =>
    cells.map((cell) => ({ ...cell, id: annexCellId(row, columns[cell.column] ?? 'notes') })),
  )
  const first = named[0]?.[0]?.blocks[0]
  if (isCompact && first?.type === 'paragraph') first.id = COMPACT_ANNEX_ID
  return {
    table: { ...grid, rows: named },
    index: { columns, rows: rows.map(({ block, kind, index }) => ({ block, kind, index })) },
  }
}
