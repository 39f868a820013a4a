import { type Amount, ceilingOf } from '#shared/plan/plan.ts'
import { showSums } from '../budget/words.ts'
import { sumsOf } from '../reader/sums/add.ts'
import {
  ANNEX_COLUMNS,
  annexCellId,
  type AnnexColumn,
  type AnnexIndex,
  COMPACT_ANNEX_ID,
} from '../render/annex.ts'
import { moneyWithUnit } from '../render/notes.ts'
import type { Table } from '../render/tree.ts'
import { boundNote, PRINTED_WORDS, printedRows } from '../table/printedRows.ts'
import { shortTitle } from '../table/shortTitle.ts'
import type { TaskTable } from '../table/table.ts'
import { TABLE_WORDS } from '../table/words.ts'
import { taskGrid } from './taskGrid.ts'

/** A title may start in the middle of its sentence. A name such as iPad keeps its spelling. */
const capitalised = (title: string): string =>
  title.replace(/^[a-z](?![a-z]*[A-Z])/u, (letter) => letter.toUpperCase())

type SumRow = { name: string; amount: Amount; note: string }

/** The text already lists the costs, so they get one line here. Without it, an empty column would say that there are none. */
function sumRows(
  { rows, totals, costs, combination, lang }: TaskTable,
  uncounted: number,
  stated: Amount | undefined,
): SumRow[] {
  const words = PRINTED_WORDS[lang]
  const entries = sumsOf(rows.flatMap(({ cost }) => cost ?? []))
  const others = sumsOf(costs.map(({ amount }) => amount))
  const named = (name: string, sums: readonly Amount[], notes: readonly string[] = []): SumRow[] =>
    sums.map((amount, at) => ({
      name,
      amount,
      note: [boundNote(amount, lang), ...(at === sums.length - 1 ? notes : [])]
        .filter(Boolean)
        .join(words.separator),
    }))
  const notes = uncounted > 0 ? [words.uncounted(uncounted)] : []
  if (entries.length === 0)
    return others.length > 0
      ? named(words.total, others, [words.allInText, ...notes])
      : named(words.statedInText, stated ? [stated] : [])
  return combination === 'added'
    ? [...named(words.costsInText, others), ...named(words.total, totals, notes)]
    : named(words.subtotal, entries, [words[combination](showSums(others, lang)), ...notes])
}

/**
 * The annex's table: each entry once, in the text's order, and a total for each currency. `uncounted` is the number of
 * the text's other sums that are still undecided. `stated` is the total budget, which a plan that an earlier release
 * froze did not print. A compact annex has short titles and no empty column.
 */
export function annexTable(
  table: TaskTable,
  uncounted = 0,
  stated?: Amount,
  isCompact = false,
): { table: Table; index: AnnexIndex } {
  const { rows, lang } = table
  const sums = sumRows(table, uncounted, stated)
  const totals = sumsOf(sums.map(({ amount }) => amount))
  const words = PRINTED_WORDS[lang]
  const printed = printedRows(
    isCompact ? rows.map((row) => ({ ...row, cells: { ...row.cells, title: shortTitle(row) } })) : rows,
    lang,
  )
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
      title: lang === 'en' ? capitalised(row.title) : row.title,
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
