/** Where a sum stands: the table's row that has its words, if any, and the words around it. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { markerLength } from '#shared/reading/reader/entries.ts'
import {
  clausesOf,
  type LiveBlock,
  overlapping,
  type Span,
  withoutStruck,
} from '#shared/reading/reader/text.ts'
import { costRows } from '#shared/reading/table/costRows.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import type { ReadPlan, SumPlace } from './question.ts'

/** A longer sentence is cut to the clause that has the sum. */
const MAX_SENTENCE = 60

const spanOf = ({ start, quote }: Sum): Span => ({ start, end: start + quote.length })

/** Equal for the cells of one row of a table in the text. */
export const tableLineKey = ({ id, cell }: Block): string => (cell ? `${cell.table} ${cell.row}` : id)

const clausesIn = memoizeWeak(({ text }: LiveBlock) => ({
  sentence: clausesOf(text, 'sentence'),
  comma: clausesOf(text, 'comma'),
}))

/** The sentence around a sum, or its clause if the sentence is long or has other figures. */
function wordsAround(block: LiveBlock, sum: Sum): string {
  const { text, offsets } = block
  const own = spanOf({ ...sum, start: offsets?.indexOf(sum.start) ?? sum.start })
  const around = (at: 'sentence' | 'comma'): Span => {
    const touched = overlapping(clausesIn(block)[at], own)
    const start = touched[0]?.start ?? own.start
    return {
      start: Math.min(own.start, start + markerLength(text.slice(start))),
      end: Math.max(own.end, touched.at(-1)?.end ?? 0),
    }
  }
  const sentence = around('sentence')
  const rest = text.slice(sentence.start, own.start) + text.slice(own.end, sentence.end)
  const isOwn = sentence.end - sentence.start <= MAX_SENTENCE && !/\d/u.test(rest)
  const { start, end } = isOwn ? sentence : around('comma')
  return text.slice(start, end)
}

function shownWords(block: LiveBlock | undefined, sum: Sum): string {
  const { title, quote } = sum
  const around = block && wordsAround(block, sum)
  const clause = around?.includes(quote) ? around : quote
  // A table's row has the title in another cell.
  return /\p{L}/u.test(clause.replace(quote, '')) ? clause : `${title} ${clause}`.trim()
}

export function placeSums<T extends Sum>(
  sums: readonly T[],
  { blocks }: ReadPlan,
  table: TaskTable,
): (SumPlace & { sum: T })[] {
  if (sums.length === 0) return []
  const live = new Map(withoutStruck(blocks).map((block) => [block.id, block]))
  const lines = new Map(blocks.map((block) => [block.id, tableLineKey(block)]))
  const rows = Map.groupBy(
    [
      ...table.rows.map(({ key, block, entry: { start, quote } }) => ({ key, block, start, quote })),
      ...costRows(table).map(({ key, block, sum: { start, quote } }) => ({ key, block, start, quote })),
    ].sort((a, b) => a.start - b.start),
    ({ block }) => lines.get(block),
  )
  return sums.map((sum) => {
    const { block, start } = sum
    const inLine = rows.get(lines.get(block)) ?? []
    const isCell = live.get(block)?.cell !== undefined
    const own = isCell ? inLine.filter((one) => one.block === block) : inLine
    const row = overlapping(own, spanOf(sum))[0] ?? (isCell ? inLine[0] : undefined)
    return { block, start, quote: shownWords(live.get(block), sum), row: row?.key ?? null, sum }
  })
}

/** Sorts places into the text's order. */
export function inOrder<T extends Pick<SumPlace, 'block' | 'start'>>(
  places: readonly T[],
  { blocks }: ReadPlan,
): T[] {
  const order = new Map(places.length < 2 ? [] : blocks.map(({ id }, index) => [id, index]))
  return places.toSorted((a, b) => (order.get(a.block) ?? 0) - (order.get(b.block) ?? 0) || a.start - b.start)
}
