/** The sums of a table. A figure in a column of money needs no currency. */
import { type Amount, ceilingOf, type Period } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { currencyInHeader, statedUnit } from '../tables/cells.ts'
import { isDateCell } from '../tables/columnContent.ts'
import { HEADER_SEARCH_ROWS, MONEY_UNIT } from '../tables/tableLayout.ts'
import { columnRoleOf, withoutPadding } from '../phrases/columnNames.ts'
import { amountInCell, isSpreadsheetError } from '../phrases/amounts.ts'
import { type Span, trimSpan } from '../text/clauses.ts'
import { withFlags } from '../text/patterns.ts'
import type { LiveBlock } from '../text/struck.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { MONEY_WORD, SPENDING_WORD } from '../values/budgetWords.ts'
import { HAS_CURRENCY } from '../values/currencies.ts'
import { parseMoney } from '../values/money.ts'
import { isOpenAnswer } from '../values/open.ts'
import { type FoundSum, INCOME, type Shape, sumShapeOf, numberStyleOf, sumAt } from './found.ts'
import { lineSums } from './lineSums.ts'
import { isOtherTime } from './stated.ts'

/** A cell of a real table, or of a line whose cells are separated by tabs or bars. */
export type SumCell = Span & { block: LiveBlock; text: string; column: number; isMerged: boolean }
export type SumRow = readonly SumCell[]

export function sumCellsOf(block: LiveBlock): SumCell[] {
  const { text, cell } = block
  const spans = cell ? [{ index: 0, 0: text }] : [...text.matchAll(/(?<=^|[\t|｜])[^\t|｜]*/gu)]
  return spans.map(({ index, 0: own }, at) => {
    const span = trimSpan(text, { start: index, end: index + own.length })
    return { ...span, block, text: own.trim(), column: cell?.column ?? at, isMerged: (cell?.rows ?? 1) > 1 }
  })
}

const amounts = new WeakMap<LiveBlock, Map<string, Amount | null>>()

/** Cached by block, since every edit reads the whole table again. */
function amountOf({ block, text }: SumCell, unit: string): Amount | null {
  if (!/[\d０-９百千万萬]/u.test(text)) return null
  const known = amounts.get(block) ?? new Map<string, Amount | null>()
  const key = `${unit} ${text}`
  if (!known.has(key)) amounts.set(block, known.set(key, amountInCell(text, unit)))
  return known.get(key) ?? null
}

const NAMES_SPENDING = withFlags('i', MONEY_WORD, SPENDING_WORD)
const NAMES_MONEY = withFlags('i', NAMES_SPENDING, MONEY_UNIT, HAS_CURRENCY, /单价|金额|\bprice\b/u)
const NAMES_TOTAL = /[小合总]计|总[价额]|\b(?:sub)?total\b/iu
const NAMES_PRICE = /单价|标准|人均|\b(?:unit|rate|each|per)\b/iu
const NAMES_OTHER =
  /来源|渠道|科目|说明|备注|用途|项目|名称|内容|类别|比例|占比|累计|[%％]|\b(?:running|notes?|item|line|code|category|source)\b/iu
const IS_FIGURE = /^[\d,.]+$/u

export const isPriceCell = ({ text }: { text: string }): boolean =>
  text.length < 20 && /\d/u.test(text) && HAS_CURRENCY.test(text) && !/\p{L}{3}/u.test(text)

/** `shape` is what its figures are, unless their row says otherwise. */
type Column = { at: number; unit: string; shape: Shape; isSpent: boolean; isTotal: boolean }

export type TableSetting = { unit: string; isBudget: boolean; period: Period }

function columnsOf(
  header: SumRow,
  body: readonly SumRow[],
  { unit, isBudget, period }: TableSetting,
): Column[] {
  const byColumn = Map.groupBy(
    body.flat().filter(({ text }) => text !== ''),
    ({ column }) => column,
  )
  const mostly = (at: number, test: (cell: SumCell) => boolean): boolean =>
    (byColumn.get(at) ?? []).filter(test).length * 2 > (byColumn.get(at)?.length ?? 0)
  const nameAt = (at: number): string =>
    withoutPadding(toSimplified(header.find(({ column }) => column === at)?.text ?? ''))
  const holdsMoney = (at: number): boolean => {
    const name = nameAt(at)
    const isNamed = NAMES_MONEY.test(name)
    const mayBe =
      isBudget &&
      (NAMES_TOTAL.test(name) || NAMES_PRICE.test(name) || ['income', 'past'].includes(sumShapeOf(name)))
    if ((isNamed || mayBe || columnRoleOf(name) === 'amount') && !NAMES_OTHER.test(name)) return true
    if (byColumn.get(at)?.some(({ block }) => block.cell && block.row === 'cost')) return true
    return mostly(at, ({ block }) => block.row === 'income') || mostly(at, isPriceCell)
  }
  const all = [...byColumn.keys()].toSorted((a, b) => a - b)
  const named = all.filter(holdsMoney)
  const figures = isBudget ? all.slice(1).filter((at) => mostly(at, ({ text }) => IS_FIGURE.test(text))) : []
  const columns = (named.length > 0 ? named : figures).map((at): Column => {
    const name = nameAt(at)
    const said = isOtherTime(name, period) && period.from !== null ? 'past' : sumShapeOf(name)
    const isLeftOut = said === 'past' || said === 'income'
    return {
      at,
      unit: MONEY_UNIT.exec(name)?.[0] ?? currencyInHeader(name) ?? unit,
      shape: NAMES_PRICE.test(name) ? 'rate' : isLeftOut ? said : 'plain',
      isSpent: NAMES_SPENDING.test(name),
      isTotal: NAMES_TOTAL.test(name),
    }
  })
  // Of several columns that may hold the costs, only a column of their totals is taken.
  const plain = columns.filter(({ shape }) => shape === 'plain')
  const [total, second] = plain.filter(({ isTotal }) => isTotal)
  const main = plain.length === 1 ? plain[0] : second ? undefined : total
  return columns.map((one) => (one.shape === 'plain' && one !== main ? { ...one, shape: 'unclear' } : one))
}

/** 一, （二）, 3.1: a row's number. */
const NUMBER = /^[（(]?(?:[一二三四五六七八九十]+|\d+(?:\.\d+)*|[a-z])[)）、.．]?(?=$|(?<![\d\p{L}]))/iu

const hasWords = (text: string): boolean => /\p{L}/u.test(text.replace(NUMBER, ''))
const MAX_LABEL = 30

/** Whether the other sums of a row only work out its cost: a price, or parts that add up to it. */
function explains(one: FoundSum, others: readonly FoundSum[], { sum: cost }: FoundSum): boolean {
  const value = ceilingOf(cost.amount)
  const alike = others.filter(({ shape }) => shape === one.shape).map((other) => ceilingOf(other.sum.amount))
  return (
    one.shape === 'rate' ||
    (one.shape !== 'income' &&
      one.shape !== 'past' &&
      (ceilingOf(one.sum.amount) === value || sum(alike) === value))
  )
}

/** `heading` is the shape of the row above that has only a name: 收入. */
function rowSums(
  row: SumRow,
  columns: readonly Column[],
  nameColumn: number | undefined,
  heading: Shape,
): FoundSum[] {
  const columnAt = (cell: SumCell): Column | undefined => columns.find(({ at }) => at === cell.column)
  const filled = row.filter(({ text }) => text !== '')
  const names = filled.filter((cell) => !columnAt(cell) && hasWords(cell.text))
  const name = names.find(({ column }) => column === nameColumn) ?? names[0]
  const title = withoutPadding(name?.text ?? '')
  const said = sumShapeOf(names[0]?.text ?? '') === 'income' ? 'income' : sumShapeOf(title)
  const style = `${filled[0]?.block.kind} ${numberStyleOf(NUMBER.exec(filled[0]?.text ?? '')?.[0] ?? '')}`
  let cost: FoundSum | undefined
  const found = filled.flatMap((cell): FoundSum[] => {
    const column = columnAt(cell)
    const amount = column ? amountOf(cell, column.unit) : null
    if (column && amount) {
      const own = column.shape !== 'plain' ? column.shape : amount.per ? 'rate' : said
      const shape: Shape = heading === 'income' ? heading : own
      const one: FoundSum = {
        ...sumAt(cell.block, cell, title, amount),
        shape,
        isSpent: column.isSpent || cell.block.row === 'cost',
        style,
      }
      if (column.shape === 'plain' && !amount.per) cost = one
      return [one]
    }
    if (column?.shape === 'plain' && isSpreadsheetError(cell.text)) {
      // Nothing is missing from the plan's total if only a total, or a sum that does not count, has failed.
      const mayBeCost = heading !== 'income' && (said === 'plain' || said === 'unclear')
      const unread = mayBeCost ? parseMoney('1', column.unit) : null
      if (unread === null) return []
      const { isSpent } = column
      return [
        { ...sumAt(cell.block, cell, title, { ...unread, value: 0 }), shape: 'partial', isSpent, style },
      ]
    }
    const { offsets } = cell.block
    const [from, to] = [
      offsets?.[cell.start] ?? cell.start,
      offsets?.[cell.end] ?? (offsets ? Infinity : cell.end),
    ]
    // A month's row may list several tasks, so its date names only a sum that has no words of its own.
    const hasOwnTitle = ({ sum: own }: FoundSum): boolean =>
      cell === name || title === '' || (own.title !== '' && (isDateCell(title) || isOpenAnswer(title)))
    return lineSums(cell.block)
      .filter(({ sum: { start } }) => from <= start && start < to)
      .map((one) => ({
        ...one,
        sum: { ...one.sum, title: hasOwnTitle(one) ? one.sum.title : title },
        shape: one.shape === 'plain' && columns.length > 0 ? 'unclear' : one.shape,
      }))
  })
  const others = found.filter((one) => one !== cost)
  return found.map((one) =>
    cost && one !== cost && explains(one, others, cost) ? { ...one, shape: 'part' } : one,
  )
}

/** The first column of words that tells the rows apart best. A category before it repeats itself. */
function nameColumnOf(body: readonly SumRow[], columns: readonly Column[]): number | undefined {
  const priced = body.filter((row) =>
    row.some(({ column, text }) => /\d/u.test(text) && columns.some(({ at }) => at === column)),
  )
  const cells = priced
    .flat()
    .filter(
      ({ column, text }) => hasWords(text) && !isDateCell(text) && columns.every(({ at }) => at !== column),
    )
  const counts = [...Map.groupBy(cells, ({ column }) => column)]
    .map(([at, own]) => ({
      at,
      count: new Set(own.map(({ text }) => text).filter((text) => sumShapeOf(text) !== 'total')).size,
    }))
    .toSorted((a, b) => b.count - a.count || a.at - b.at)
  return counts[0]?.at
}

/** A line that the import took for an item has lost its time cell to its month heading. */
function alignedWith(header: SumRow, row: SumRow): SumRow {
  const missing = row[0]?.block.kind === 'monthlyItem' ? header.length - row.length : 0
  return missing > 0 ? row.map((cell) => ({ ...cell, column: cell.column + missing })) : row
}

const isFigure = ({ text }: SumCell): boolean =>
  /^\P{L}*\d\P{L}*[万萬]?元?$/u.test(text) && !/^20\d\d/u.test(text)

/** The sums of each row. */
export function tableSums(written: readonly SumRow[], setting: TableSetting): FoundSum[][] {
  const first = written
    .slice(0, HEADER_SEARCH_ROWS)
    .findIndex((row) => row.filter(({ text }) => text !== '').length > 1)
  const [header = [], from] =
    first < 0 || written[first]?.some(isFigure) ? [[], 0] : [written[first], first + 1]
  const rows = written.map((row) => alignedWith(header, row))
  const unit = rows.slice(0, from).flatMap((row) => row.flatMap(({ block }) => statedUnit(block) ?? []))[0]
  const columns = columnsOf(header, rows.slice(from), { ...setting, unit: unit ?? setting.unit })
  const nameColumn = columns.length === 0 ? undefined : nameColumnOf(rows.slice(from), columns)
  let heading = sumShapeOf(header[0]?.text ?? '')
  return rows.map((row, at) => {
    // A row such as 收入 or 支出 heads those below it, with or without their total.
    const label = toSimplified(row.find(({ text }) => hasWords(text))?.text.replace(NUMBER, '') ?? '')
    if (heading === 'income' && NAMES_SPENDING.test(label) && sumShapeOf(label) === 'total') heading = 'plain'
    const found = rowSums(row, at < from ? [] : columns, nameColumn, heading)
    const isHeading =
      found.length === 0 ||
      row[0]?.isMerged === true ||
      /^[（(]?[一二三四五六七八九十]/u.test(row[0]?.text ?? '')
    if (at >= from && isHeading && label.length <= MAX_LABEL && INCOME.test(label)) heading = 'income'
    return found
  })
}
