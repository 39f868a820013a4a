/** Where a cost has its title and its other words, and how an amount is written in the style of another. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { endOfWords } from '#shared/plan/fields/fields.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Amount, Sum } from '#shared/plan/plan.ts'
import { markerLength, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import { currencyKey, parseMoney, withoutPadding } from '#shared/reading/reader/values.ts'
import { sumCellsOf } from '#shared/reading/reader/sums.ts'
import { clausesOf, sentencesIn } from '#shared/reading/reader/text.ts'
import { printedBudget } from '#shared/reading/render/budgetWords.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { writtenSpan } from '../entries/editEntry.ts'
import type { BlockSpan } from '../operations.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { type PlacedSum, sumsOfBlock } from './sums.ts'

const FIGURE = /\d[\d,]*(?:\.\d+)?/u
const IS_BARE = /^\d[\d,.]*(?:$| ?[（(])/u

/** A value in the style and the scale of a sum's figure: 0.35 for 3500 beside 0.3 under 万元. Null if it has no figure. */
export function figureLike({ quote, amount }: Sum, value: number): string | null {
  const [digits] = FIGURE.exec(quote) ?? []
  const own = Number(digits?.replaceAll(',', ''))
  const scale = times(amount.value, 1 / own)
  if (digits === undefined || !Number.isInteger(Math.log10(scale))) return null
  const decimals = digits.split('.')[1] ?? ''
  const hasSign = /\p{Sc}/u.test(quote)
  const kept = scale === 1 || decimals.endsWith('0') ? Math.min(6, decimals.length) : 0
  return times(value, 1 / scale).toLocaleString('en', {
    useGrouping: digits.includes(',') || (hasSign && own < 1_000),
    minimumFractionDigits: hasSign && scale === 1 && !Number.isInteger(value) ? 2 : kept,
    maximumFractionDigits: 6,
  })
}

/** A sum's words with another value. Null unless they have exactly one figure. */
export function withValue(sum: Sum, value: number): string | null {
  const figure = figureLike(sum, value)
  return figure === null || /\d/u.test(sum.quote.replace(FIGURE, ''))
    ? null
    : sum.quote.replace(FIGURE, figure)
}

/** What the author typed as an amount, as the text is to have it beside `like`. Null if it is no sum, or only a rate. */
export function amountWords(
  { plan: { lang }, text }: ReadText,
  typed: string,
  like?: Sum,
): { words: string; amount: Amount } | null {
  const currency = like?.amount.unit || text.conventions.currency
  const amount = parseMoney(typed.trim().replace(/^[=＝]\s*/u, ''), currency)
  if (amount === null || amount.per !== undefined) return null
  const { sum, working } = printedBudget(typed, lang, currency)
  const isBare =
    like &&
    IS_BARE.test(like.quote) &&
    amount.comparator === '=' &&
    currencyKey(amount.unit) === currencyKey(currency)
  const figure = (isBare && amount.value > 0 && figureLike(like, amount.value)) || sum
  return { words: working ? PRINTED_WORDS[lang].aside(figure, working) : figure, amount }
}

const blockOf = ({ line, sum }: PlacedSum): Block | undefined =>
  line.blocks.find(({ id }) => id === sum.block)

/** Where a cost's title stands. Null if it has none, or if that is not one stretch of words. */
export function costTitleSpan(cost: PlacedSum): BlockSpan | null {
  const { line, sum } = cost
  const block = blockOf(cost)
  if (sum.title === '' || block === undefined) return null
  const cells = line.isRow ? line.blocks.flatMap(sumCellsOf) : []
  const cell = cells.find(({ text }) => withoutPadding(text) === sum.title)
  if (cell) return { block: cell.block.id, ...writtenSpan(cell.block, cell) }
  const before = block.text.lastIndexOf(sum.title, sum.start - sum.title.length)
  const start = before < 0 ? block.text.indexOf(sum.title) : before
  return start < 0
    ? null
    : { block: block.id, ...writtenSpan(block, { start, end: start + sum.title.length }) }
}

/** The other sums of its line or row, apart from those that only explain it. */
const neighboursOf = (text: ReadText, { line, sum, overrules }: PlacedSum): PlacedSum[] =>
  line.blocks
    .flatMap(({ id }) => sumsOfBlock(text, id))
    .filter((one) => one.sum !== overrules?.sum)
    .filter(
      (one) => one.sum !== sum && one.whole?.sum !== sum && one.shape !== 'part' && one.shape !== 'rate',
    )

/** Whether the sum's line or row is about nothing else. */
export function fillsLine(text: ReadText, cost: PlacedSum): boolean {
  const { blocks, isRow } = cost.line
  const hasEntry = [...text.plan.monthly, ...text.plan.goals].some((entry) =>
    blocks.some(({ id }) => id === entry.block),
  )
  const others = neighboursOf(text, cost)
  if (isRow) return !hasEntry && others.every(({ role }) => role !== 'cost')
  const [{ kind, text: words } = { kind: '', text: '' }] = blocks
  return (
    !hasEntry &&
    others.length === 0 &&
    kind !== 'heading' &&
    sentencesIn(words.slice(markerLength(words))).length <= 1
  )
}

/** Where the first clause after an entry starts. */
const clauseAfter = (written: string, entry: Reading): number =>
  clausesOf(written, 'comma').find(({ start }) => start >= quoteSpan(entry).end)?.start ?? Infinity

/** All words of a cost in its block: its sentence, or, if that has other sums, from its title to the last of its parts. */
export function wordsOfCost(text: ReadText, cost: PlacedSum): BlockSpan {
  const { words, sum } = cost
  const written = text.blocks.find(({ id }) => id === words.block)?.text ?? ''
  const sentence = sentencesIn(written).findLast(({ start }) => start <= words.start) ?? words
  const entries = [...text.plan.monthly, ...text.plan.goals].filter(({ block }) => block === words.block)
  const others = [...neighboursOf(text, cost).map((one) => one.sum.start), ...entries.map((one) => one.start)]
  if (cost.line.isRow) return words
  if (others.every((at) => at < sentence.start || at >= sentence.end)) {
    const start = sentence.start + markerLength(written.slice(sentence.start, words.start))
    return { ...words, start, end: Math.max(words.end, endOfWords(written.slice(0, sentence.end))) }
  }
  const parts = sumsOfBlock(text, words.block).filter(({ whole }) => whole?.sum === sum)
  const overruled = sumsOfBlock(text, words.block).find((one) => one.sum === cost.overrules?.sum)
  const all = [words, costTitleSpan(overruled ?? cost) ?? words, ...parts.map((part) => part.words)]
  // A title may reach back over the entries before it, whose words are not the cost's.
  const floors = entries.map((one) => clauseAfter(written, one)).filter((at) => at <= words.start)
  const start = Math.max(Math.min(...all.map((one) => one.start)), ...floors)
  const end = Math.max(...all.map((one) => one.end))
  const isOpen = /[（(][^（()）]*$/u.test(written.slice(start, end)) && /[)）]/u.test(written.charAt(end))
  return { ...words, start, end: end + Number(isOpen) }
}

export const replacing = ({ block, start, end }: BlockSpan, text: string) =>
  ({ type: 'edit', block, from: start, to: end, text }) as const

/** A title is one line. */
export const asTitle = (typed: string): string => typed.replace(/\s+/gu, ' ').trim()

/** What stands between a title and its sum. */
export const colonFor = (title: string): string => (/\p{Script=Han}/u.test(title) ? '：' : ': ')
