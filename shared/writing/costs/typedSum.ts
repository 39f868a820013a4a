/** Counts a rate, or a sum that was only partly read, as the sum that the author types. Her words stay. */
import { fieldsIn } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { REST_OF_VALUE } from '#shared/reading/reader/sums/lineSums.ts'
import { cellsOf } from '#shared/reading/reader/sums/tableSums.ts'
import { withTotal } from '#shared/reading/reader/values/money.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { writtenSpan } from '../editEntry.ts'
import type { Refusal } from '../operations.ts'
import type { WorkingCopy } from '../workingCopy.ts'
import { amountWords, replacing } from './costWords.ts'
import type { PlacedSum } from './sums.ts'

const LABELLED: Record<Plan['lang'], (sum: string) => string> = {
  'zh-Hans': (sum) => `（经费：${sum}）`,
  'zh-Hant': (sum) => `（經費：${sum}）`,
  en: (sum) => ` (Budget: ${sum})`,
}

/** Where the cell or the labelled budget that holds a sum ends. */
function endOfField({ line, words }: PlacedSum, text: string): number | undefined {
  const cells = line.isRow ? line.blocks.filter(({ id }) => id === words.block).flatMap(cellsOf) : []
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
export function countAs(copy: WorkingCopy, old: PlacedSum, typed: string): Refusal | null {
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
