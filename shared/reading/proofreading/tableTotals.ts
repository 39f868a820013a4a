/** Totals in tables: a 合计 row against its column, and a 合计 column against its row. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { partsMakeTotal, type ProofFigure, proofFiguresIn, wrongTotal } from './figures.ts'
import { type ProofHit, matchableText, type ProofRule } from './rule.ts'
import { type TableOfBlocks, tablesOf } from './tables.ts'

type Row = TableOfBlocks[number]

const TOTAL =
  /^[^\d]{0,6}(?:[合总共]计|总[额预]算?|总分)(?:金额|[（(].{1,4}[)）])?(?:[:：]|\d|$)|^(?:grand)?totals?(?:budget|costs?|spend|expenditure)?(?![a-z])/iu
const SUBTOTAL = /小计|^sub-?total/iu
const DETAIL = /^[（(]?其中/u
/** Columns whose figures are not added. */
const NOT_ADDED =
  /序号|编号|单价|标准|人均|平均|比例|占比|率|[%％]|时间|日期|月份|年份|年龄|电话|^no\b|price|rate|date/iu
/** Beside these, a total is a product. */
const FACTOR = /数量|人数|次数|天数|quantity|qty/iu
const ONLY_FIGURE = /^(?:\p{Sc}|[A-Z]{3})?[\d,.]+[万千km]?(?:人次|[元人名次场项个期分€])?$/u
const NOTHING = /^[-—–/无]*$/u

const wordsOf = (cell: Block): string => matchableText(cell).replace(/\s/gu, '')
const has = (row: Row, label: RegExp): boolean => row.some((cell) => label.test(wordsOf(cell)))
const isItem = (row: Row): boolean => !has(row, TOTAL) && !has(row, SUBTOTAL) && !has(row, DETAIL)
const figureOf = (cell: Block): ProofFigure | undefined => {
  const [figure, other] = proofFiguresIn(cell)
  return other === undefined && ONLY_FIGURE.test(wordsOf(cell)) ? figure : undefined
}
const cellAt = (row: Row, column: number): Block | undefined =>
  row.find(({ cell }) => cell?.column === column)

/** The figures of these cells, or null if one holds something else or their units cannot be determined. */
function addends(cells: readonly Block[]): ProofFigure[] | null {
  const filled = cells.filter((cell) => !NOTHING.test(wordsOf(cell)))
  const figures = filled.flatMap((cell) => figureOf(cell) ?? [])
  const units = new Set(figures.map(({ unit }) => unit).filter(Boolean))
  return figures.length === filled.length && figures.length > 1 && units.size <= 1 ? figures : null
}

/** A header may give the scale: under 金额（万元）, 1.5 and 2 make 3.5万元. */
const agrees = (parts: readonly ProofFigure[], total: ProofFigure): boolean =>
  partsMakeTotal(parts, total) ||
  partsMakeTotal(parts, { ...total, value: total.value / total.scale, scale: 1 })

/** `readings` are the sets of rows that the total could be of, likeliest first. */
function checkTotalRow(header: Row, row: Row, readings: readonly TableOfBlocks[]): ProofHit[] {
  const columns = header.filter((cell) => !NOT_ADDED.test(wordsOf(cell))).map(({ cell }) => cell?.column ?? 0)
  return row.flatMap((cell): ProofHit[] => {
    const { column = 0, columns: span = 1 } = cell.cell ?? {}
    const isLabel = TOTAL.test(wordsOf(cell)) || SUBTOTAL.test(wordsOf(cell))
    const [total, other] = isLabel || figureOf(cell) ? proofFiguresIn(cell) : []
    if (total === undefined || other !== undefined) return []
    // A figure in the label, or in a merged cell, may be the total of any column.
    const own = isLabel || span > 1 ? columns.toReversed() : columns.filter((one) => one === column)
    const candidates = own.flatMap((one) =>
      readings.map((rows) => addends(rows.flatMap((other) => cellAt(other, one) ?? []))),
    )
    const [parts] = candidates.filter((one) => one !== null)
    const isRight = candidates.some((one) => one !== null && agrees(one, total))
    const isUnclear = own.length === 1 && candidates[0] === null
    return parts === undefined || isRight || isUnclear ? [] : [wrongTotal(parts, total)]
  })
}

function totalRows([header = [], ...body]: TableOfBlocks): ProofHit[] {
  const totals = body.filter((row) => has(row, TOTAL))
  let [section, group] = [0, 0]
  return body.flatMap((row, index): ProofHit[] => {
    const isTotal = has(row, TOTAL)
    if (!isTotal && !has(row, SUBTOTAL)) return []
    const above = body.slice(isTotal ? section : group, index)
    group = index + 1
    if (!isTotal) return checkTotalRow(header, row, [above.filter(isItem), itemsBelow(body, index)])
    section = index + 1
    if (index === 0 && totals.length === 1) return checkTotalRow(header, row, [body.filter(isItem)])
    const grand = row === totals.at(-1) ? [body.filter(isItem), totals.slice(0, -1)] : []
    const subtotals = above.filter((one) => has(one, SUBTOTAL))
    // Rows numbered 一、 or （一） may sum up the rows below them.
    const groups = above.filter((one) => has(one.slice(0, 1), /^[（(]?[一二三四五六七八九十]+(?:[、)）]|$)/u))
    return checkTotalRow(header, row, [above.filter(isItem), subtotals, groups, ...grand])
  })
}

/** The items that follow a subtotal which heads its group. */
function itemsBelow(body: TableOfBlocks, index: number): TableOfBlocks {
  let end = index + 1
  while (end < body.length && isItem(body[end] ?? [])) end += 1
  return body.slice(index + 1, end)
}

function totalColumn([header = [], ...body]: TableOfBlocks): ProofHit[] {
  const [label, other] = header.filter((cell) => TOTAL.test(wordsOf(cell)) || SUBTOTAL.test(wordsOf(cell)))
  const column = label?.cell?.column
  if (column === undefined || other !== undefined || has(header, FACTOR) || has(header, /单价|标准|price/iu))
    return []
  const added = header.filter((cell) => (cell.cell?.column ?? 0) < column && !NOT_ADDED.test(wordsOf(cell)))
  return body.flatMap((row): ProofHit[] => {
    const cellsUnder = (labels: Row): Block[] =>
      labels.flatMap(({ cell }) => cellAt(row, cell?.column ?? 0) ?? [])
    const [total] = cellsUnder(label ? [label] : []).flatMap((cell) => figureOf(cell) ?? [])
    const cells = cellsUnder(added)
    const parts = addends(
      cells.slice(cells.findLastIndex((cell) => !figureOf(cell) && !NOTHING.test(wordsOf(cell))) + 1),
    )
    if (total === undefined || parts === null) return []
    return parts.some((_, from) => from < parts.length - 1 && agrees(parts.slice(from), total))
      ? []
      : [wrongTotal(parts, total)]
  })
}

/** A caption in one merged cell is no header. */
const fromHeader = (table: TableOfBlocks): TableOfBlocks =>
  table.slice(
    Math.max(
      0,
      table.findIndex((row) => row.length > 1),
    ),
  )

export const tableTotals: ProofRule = ({ blocks }) =>
  tablesOf(blocks)
    .map(fromHeader)
    .flatMap((table) => {
      const hits = [...totalRows(table), ...totalColumn(table)]
      return [...new Map(hits.toReversed().map((hit) => [hit.block, hit])).values()].toReversed()
    })
