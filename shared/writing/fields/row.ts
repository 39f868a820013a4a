/** The time, owner and budget that an entry in a table takes from other cells of its row. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { langOf } from '#shared/plan/blocks/lang.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import {
  type CellContext,
  cellContexts,
  isSameCellContext,
  parseField,
} from '#shared/reading/reader/entries.ts'
import {
  amountInCell,
  EMPTY_CELL,
  isCompleteTime,
  isOpenAnswer,
  parseMoney,
} from '#shared/reading/reader/values.ts'
import { printedBudget } from '#shared/reading/render/budgetWords.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { monthsLike } from './monthsLike.ts'
import { type Entry, isDatedLine, readingOf } from './entry.ts'

export type CellEdit = { block: BlockId; before: string; text: string }

/** The words that the entry's row has for a field; null if it has none. */
export function wordsInRow({ context: { cell } }: Entry, name: FieldName): string | null {
  const words: Partial<Record<FieldName, string | null>> = cell
    ? { due: cell.words, frequency: cell.recurrence && cell.words, owners: cell.owner, budget: cell.amount }
    : {}
  return words[name] || null
}

/** Whether a row says when, in words that give no month: 学期末, "By Easter". */
export const hasUnreadTime = ({ words, months, recurrence }: CellContext): boolean =>
  words !== '' && months.length === 0 && !recurrence && !isCompleteTime(words)

function cellFor({ context: { cell }, table }: Entry, name: FieldName): Block | undefined {
  const ids: Partial<Record<FieldName, BlockId | null>> = cell
    ? {
        due: cell.timeCell,
        frequency: cell.recurrence && cell.timeCell,
        owners: cell.ownerCell,
        budget: cell.amountCell,
      }
    : {}
  return ids[name] ? table?.blocks.find(({ id }) => id === ids[name]) : undefined
}

/** A cell's table, with the line before it, which may give its unit. */
const tableOf = (blocks: readonly Block[], { cell }: Block): Block[] =>
  blocks.filter((block, at) => (block.cell ?? blocks[at + 1]?.cell)?.table === cell?.table)

function withCell(entry: Entry, cell: Block, text: string): Entry {
  const { table, block, context } = entry
  if (table === undefined || text === cell.text) return entry
  const blocks = tableOf(table.blocks, cell).map((one) => (one === cell ? { ...cell, text } : one))
  const cells = cellContexts(blocks, table.conventions)
  const own = blocks.find(({ id }) => id === block.id)
  return {
    ...entry,
    context: { ...context, cell: (own && cells.get(own)) ?? null },
    table: { blocks, cells, conventions: table.conventions },
  }
}

const columnOf = ({ table }: Entry, { cell }: Block): Block[] =>
  table?.blocks.filter((other) => other.cell?.table === cell?.table && other.cell?.column === cell?.column) ??
  []

/** 4200, or a header that names the unit of such figures. */
export const hasBareFigure = ({ text }: Block): boolean =>
  /^[\d.,]+$|[（(][^（()）]*(?:元|\p{Sc})/u.test(text)

/** 4200元 as 0.42 under 经费（万元）, if the column has bare figures or names their unit. A working follows in brackets. */
function bareFigure(entry: Entry, cell: Block, words: string): string[] {
  const [amount, one] = [parseMoney(words), amountInCell('1', entry.context.cell?.unit ?? '')]
  const isBare = columnOf(entry, cell).some(hasBareFigure)
  if (!amount || !one || (!isBare && one.value === 1)) return []
  const figure = `${Number((amount.value / one.value).toPrecision(12))}`
  const lang = langOf([entry.text])
  const { working } = printedBudget(words, lang, entry.table?.conventions.currency)
  return [working ? PRINTED_WORDS[lang].aside(figure, working) : figure]
}

/** 4月 as 四月 in a column that writes its months so. A time that says more than a month keeps its words. */
function plainMonth(entry: Entry, cell: Block, words: string): string[] {
  const months = parseField(entry.kind, 'due', words, entry.context)?.months ?? []
  if (monthsLike(words, months) !== words) return []
  return [cell, ...columnOf(entry, cell)].flatMap(({ text }) => monthsLike(text, months) ?? []).slice(0, 1)
}

const IN_COLUMN_STYLE: Partial<Record<FieldName, typeof bareFigure>> = { budget: bareFigure, due: plainMonth }

/** The entry with other words in its row's cell, best first. The last leaves a shared cell as it is. */
export function* waysInRow(entry: Entry, name: FieldName, words: string): Generator<Entry> {
  const cell = cellFor(entry, name)
  if (cell !== undefined)
    for (const text of [...(IN_COLUMN_STYLE[name]?.(entry, cell, words) ?? []), words])
      yield withCell(entry, cell, text)
  if (entry.table !== undefined) yield entry
}

/** In a row of plain text, the edits that fill a cell which is blank, has the old words or was left off its end. */
export function editsInLine(entry: Entry, name: FieldName, words: string): TextEdit[] {
  const {
    block: { text },
    context: { columns },
  } = entry
  const hasColumn: Partial<Record<FieldName, boolean>> = {
    due: isDatedLine(entry),
    owners: columns.includes('owner'),
    budget: columns.includes('amount'),
  }
  if (!hasColumn[name]) return []
  const old = readingOf(entry)?.words?.[name]
  const cells = [...text.matchAll(/([|｜\t]) ?([^|｜\t\n]*?)(?= ?(?:[|｜\t]|$))/dgu)]
  const filled = cells.flatMap(({ 1: bar, 2: own = '', indices }) => {
    const [from = 0, to = 0] = indices?.[2] ?? []
    const pad = own === '' && bar !== '\t' ? ' ' : ''
    const padded =
      (text[from - 1] === ' ' ? '' : pad) + words + (to < text.length && text[to] !== ' ' ? pad : '')
    return EMPTY_CELL.test(own) || isOpenAnswer(own) || own === old ? { from, to, text: padded } : []
  })
  const bar = /[|｜]/u.exec(text)?.[0]
  const added = columns.slice(cells.length + 1).map((_, at) => ({
    from: text.length,
    to: text.length,
    text: (bar ? ` ${bar}` : '\t').repeat(at + 1) + (bar ? ' ' : '') + words,
  }))
  return [...filled, ...(words === '' ? [] : added)]
}

/** The blocks of the table, each as it was and as it is. */
function cellPairs({ table: before }: Entry, { table: after }: Entry): (readonly [Block, Block])[] {
  if (before === undefined || after === undefined || before === after) return []
  const from = before.blocks.findIndex(({ id }) => id === after.blocks[0]?.id)
  return after.blocks.map((block, at) => [before.blocks[from + at] ?? block, block])
}

export const cellEdits = (before: Entry, after: Entry): CellEdit[] =>
  cellPairs(before, after).flatMap(([old, { id, text }]) =>
    old.text === text ? [] : { block: id, before: old.text, text },
  )

const inCell = (entry: Entry, block: Block): Entry => ({
  ...entry,
  index: -1,
  text: block.text,
  block,
  context: { ...entry.context, cell: entry.table?.cells.get(block) ?? null },
})

/** The other cells that may read differently after an edit of the row, each as it was and as it is. */
export function rereadCells(before: Entry, after: Entry): (readonly [Entry, Entry])[] {
  return cellPairs(before, after)
    .filter(
      ([old, now]) =>
        now.id !== after.block.id &&
        (old !== now ||
          !isSameCellContext(before.table?.cells.get(old) ?? null, after.table?.cells.get(now) ?? null)),
    )
    .map(([old, now]) => [inCell(before, old), inCell(after, now)])
}
