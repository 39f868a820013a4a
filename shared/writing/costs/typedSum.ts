/** Counts a rate, a bare figure or a sum that was only partly read, as the author says. Her words stay. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { Plan, Sum } from '#shared/plan/plan.ts'
import { sumCellsOf, mayBeForeign, REST_OF_VALUE } from '#shared/reading/reader/sums.ts'
import { sumsInProse, withTotal } from '#shared/reading/reader/values.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { writtenSpan } from '../entries/editEntry.ts'
import type { DecideFigure, BlockSpan, OperationRefusal } from '../operations.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { amountWords, replacing } from './costWords.ts'
import { type PlacedSum, sumsOfBlock } from './sums.ts'

const LABELLED: Record<Plan['lang'], (sum: string) => string> = {
  'zh-Hans': (sum) => `（经费：${sum}）`,
  'zh-Hant': (sum) => `（經費：${sum}）`,
  en: (sum) => ` (Budget: ${sum})`,
}

/** Where the cell or the labelled budget that holds a sum ends. */
function endOfField({ line, words }: PlacedSum, text: string): number | undefined {
  const cells = line.isRow ? line.blocks.filter(({ id }) => id === words.block).flatMap(sumCellsOf) : []
  const spans = [
    ...fieldsIn(text).flatMap(({ name, from, to }) => (name === 'budget' ? { start: from, end: to } : [])),
    ...cells.map((cell) => writtenSpan(cell.block, cell)),
  ]
  const holds = (span: (typeof spans)[number], at: number): boolean => span.start <= at && at < span.end
  const own = spans.find((span) => holds(span, words.start))
  const held = line.sums.filter(({ sum }) => own && sum.block === words.block && holds(own, sum.start))
  return held.length === 1 ? own?.end : undefined
}

/** 球：200元/4筒/月 gains （经费：2400元）. A cell or a labelled budget gains （合计2400元）, as an entry's does. */
export function countAs(copy: WorkingCopy, old: PlacedSum, typed: string): OperationRefusal | null {
  const { first } = copy
  const { lang } = first.plan
  const { block, end } = old.words
  const amount = amountWords(first, typed, old.sum)?.amount
  if (amount === undefined) return 'needsAmount'
  const text = first.blocks.find(({ id }) => id === block)?.text ?? ''
  const [sum, fieldEnd] = [showAmount(amount, lang), endOfField(old, text)]
  const next = old.line.sums.find((one) => one.sum.block === block && one.sum.start >= end)
  const [rest = ''] = REST_OF_VALUE.exec(text.slice(end, next?.sum.start)) ?? []
  const at = copy.passageNow({ ...old.words, end: fieldEnd ?? end + rest.trimEnd().length }).end
  const { quote } = old.sum
  const added = fieldEnd === undefined ? LABELLED[lang](sum) : withTotal(quote, sum, lang).slice(quote.length)
  copy.apply(replacing({ block, start: at, end: at }, added))
  // The old figure may have been counted as it stood.
  if (old.role === 'cost') copy.decideSum(old.words, 'subtotal')
  copy.expectSum({ words: { block, start: at, end: at + added.length }, role: 'cost' })
  return null
}

const wordsOf = ({ block, start, quote }: Sum): BlockSpan => ({ block, start, end: start + quote.length })

/** 约800 becomes 约800元, and 180 becomes £180. Null if the words would not then read as the same amount. */
function addCurrency(copy: WorkingCopy, sum: Sum): BlockSpan | null {
  const { unit, value } = sum.amount
  const words = copy.passageNow(wordsOf(sum))
  const text = copy.block(sum.block)?.text ?? ''
  const [, lead = '', figure] = /^(\D*)(\d[\d,.]*[千万萬]?)[^\da-z块塊]*$/iu.exec(sum.quote) ?? []
  const isForeign = mayBeForeign(text, { ...sum, start: words.start })
  if (figure === undefined || isForeign || text.startsWith(unit, words.end)) return null
  const at = words.start + lead.length + (/\p{Sc}/u.test(unit) ? 0 : figure.length)
  const [read] = sumsInProse(text.slice(words.start, at) + unit + text.slice(at, words.end))
  if (read?.amount.value !== value || text.slice(words.start, words.end) !== sum.quote) return null
  copy.apply(replacing({ ...words, start: at, end: at }, unit))
  return { ...words, end: words.end + unit.length }
}

function addLabel(copy: WorkingCopy, sum: Sum, label: string): BlockSpan {
  const { block, end } = copy.passageNow(wordsOf(sum))
  const [rest = ''] = REST_OF_VALUE.exec(copy.block(block)?.text.slice(end) ?? '') ?? []
  const start = end + rest.trimEnd().length
  copy.apply(replacing({ block, start, end: start }, label))
  return { block, start, end: start + label.length }
}

export function countFigure(copy: WorkingCopy, { sum, as, total }: DecideFigure): OperationRefusal | null {
  const { first } = copy
  const { lang } = first.plan
  const amount = total === undefined ? sum.amount : amountWords(first, total, sum)?.amount
  if (copy.block(sum.block) === undefined) return 'gone'
  if (amount === undefined) return 'needsAmount'
  // 奖品 300；茶点 200: a last figure is read without a currency only while its line has no other sum.
  for (const other of sumsOfBlock(first, sum.block))
    if (!other.line.isRow && sumsInProse(other.sum.quote).length === 0) addCurrency(copy, other.sum)
  const priced = total === undefined ? addCurrency(copy, sum) : null
  copy.expectSum({ words: priced ?? addLabel(copy, sum, LABELLED[lang](showAmount(amount, lang))), role: as })
  return null
}
