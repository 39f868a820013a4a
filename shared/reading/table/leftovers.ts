/** What the reader saw and did not take: the list below the task table's rows (RULES R12). */
import type { Block, Front } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { LeftOutSum, Plan, Sum, TotalSum } from '#shared/plan/plan.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { type Gap, isQuoted, type Passage, passageOf } from '../reader/gaps/gap.ts'
import { gapsOf } from '../reader/gaps/gaps.ts'
import { markerLength } from '../reader/items/proseTask.ts'
import { mayBeForeign } from '../reader/sums/looseFigures.ts'
import { clausesOf, type Span } from '../reader/text/clauses.ts'
import { type LiveBlock, withoutStruck } from '../reader/text/struck.ts'
import { overlapping } from '../reader/text/spanSearch.ts'
import { type MoneyOffer, moneyOffers } from './moneyOffers.ts'
import { type TaskTable, taskTableOf } from './table.ts'

export type ReadPlan = { plan: Plan; blocks: readonly Block[]; front?: Front | undefined }

type Line = {
  /** Stays the same while the line's words do, wherever they move in their block. */
  key: string
  block: BlockId
  start: number
  /** The words to show, and the figure among them. */
  quote: string
  figure: Span | null
  /** Nothing suggests that the words were misread. */
  isOffer?: true
  /** The figure may be in a currency that the reader does not know, so the author types the sum. */
  isForeign?: true
}

/** `passage` is the words that can become a goal or an item; null if the sum stands alone, or is in a row already. */
export type SumLine = Line & { kind: 'sum'; sum: LeftOutSum | TotalSum; passage: Passage | null }

/**
 * - `sum`: a sum that is in no total, and that nobody has decided.
 * - `wrong-total`, `overall`: see moneyOffers.ts.
 * - `column`: a table whose columns are in doubt (gaps/gap.ts).
 */
export type Leftover =
  | SumLine
  | (Line & MoneyOffer)
  | (Line & { kind: 'column'; gap: Gap & { kind: 'column' } })

/** A longer sentence is cut to the clause that has the sum. */
const MAX_SENTENCE = 60

const spanOf = ({ start, quote }: Sum): Span => ({ start, end: start + quote.length })

function allSums({ costs = [], budget }: Plan): Sum[] {
  if (budget === undefined) return costs
  return [...costs, ...budget.subtotals, ...budget.leftOut, ...(budget.stated ? [budget.stated] : [])]
}

const clausesIn = memoizeWeak(({ text }: LiveBlock) => ({
  sentence: clausesOf(text, 'sentence'),
  comma: clausesOf(text, 'comma'),
}))

/** The sentence around a sum, or its clause if the sentence is long or has other figures. */
function wordsAround(block: LiveBlock, sum: Sum): Passage {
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
  return passageOf(block, isOwn ? sentence : around('comma'))
}

/** The sums of a text, and the words in which each is shown. */
function sumFinder({ plan, blocks }: ReadPlan) {
  const live = new Map(withoutStruck(blocks).map((block) => [block.id, block]))
  const texts = new Map(blocks.map(({ id, text }) => [id, text]))
  const entries = Map.groupBy([...plan.goals, ...plan.monthly], ({ block }) => block)
  const lineOf = (sum: SumLine['sum']): SumLine => {
    const { block, start, title, quote } = sum
    const own = live.get(block)
    const around = own && wordsAround(own, sum)
    const clause = around?.words.includes(quote) ? around.words : quote
    const hasWords = /\p{L}/u.test(clause.replace(quote, ''))
    // A table's row has the title in another cell.
    const shown = hasWords ? clause : `${title} ${clause}`.trim()
    const offset = hasWords && around ? start - around.start : -1
    const at = offset >= 0 && shown.startsWith(quote, offset) ? offset : shown.lastIndexOf(quote)
    return {
      kind: 'sum',
      key: `${block} ${title} ${quote}`,
      block,
      start,
      quote: shown,
      figure: { start: at, end: at + quote.length },
      sum,
      passage: around && hasWords && !isQuoted(entries.get(block), around) ? around : null,
      ...(mayBeForeign(texts.get(block) ?? '', sum) && { isForeign: true }),
    }
  }
  return { lineOf }
}

/** Sorts lines into the text's order, and numbers the keys of equal ones. */
function inOrder<T extends Line>(lines: readonly T[], blocks: readonly Block[]): T[] {
  const order = new Map(blocks.map(({ id }, index) => [id, index]))
  const seen = new Map<string, number>()
  return lines
    .toSorted((a, b) => (order.get(a.block) ?? 0) - (order.get(b.block) ?? 0) || a.start - b.start)
    .map((line) => {
      const count = seen.get(line.key) ?? 0
      seen.set(line.key, count + 1)
      return { ...line, key: `${line.key} ${count}` }
    })
}

/** The open lines. `asked` are the sums that are answered in their entries' rows. */
export function leftoversOf(
  text: ReadPlan,
  asked: ReadonlySet<Sum>,
  table: TaskTable = taskTableOf(text.plan, withoutStruck(text.blocks)),
): Leftover[] {
  const { plan, blocks, front } = text
  const { lineOf } = sumFinder(text)
  const lines: Leftover[] = []
  for (const gap of gapsOf(plan, blocks, front)) {
    if (gap.kind === 'column') {
      const { block, names, passages: cells } = gap
      const quote = names.join(' / ') || (cells[0]?.words ?? '')
      lines.push({ kind: 'column', key: `${block} column`, block, start: 0, quote, figure: null, gap })
    }
  }
  const { leftOut = [], subtotals = [], stated = null } = plan.budget ?? {}
  for (const sum of leftOut) if (!sum.isDecided && !asked.has(sum)) lines.push(lineOf(sum))
  for (const sum of stated ? [...subtotals, stated] : subtotals) {
    const role = sum === stated ? 'stated' : 'subtotal'
    if (sum.parts) lines.push({ ...lineOf(sum), kind: 'wrong-total', sum, parts: sum.parts, role })
  }
  for (const offer of moneyOffers(text, table, allSums(plan))) {
    const { passage: _passage, ...line } = lineOf(offer.sum)
    lines.push({ ...line, ...offer, key: `${line.key} ${offer.kind}` })
  }
  return inOrder(lines, blocks)
}

/** The sums that need no answer and are not counted: subtotals, and those that a member left out. */
export function settledSums(text: ReadPlan): SumLine[] {
  const { leftOut = [], subtotals = [] } = text.plan.budget ?? {}
  const sums = [...leftOut.filter(({ isDecided }) => isDecided), ...subtotals.filter(({ parts }) => !parts)]
  if (sums.length === 0) return []
  const { lineOf } = sumFinder(text)
  return inOrder(
    sums.map((sum) => lineOf(sum)),
    text.blocks,
  )
}
