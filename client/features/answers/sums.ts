/** What a sum is now, and which answers it can take. */
import type { Sum } from '#shared/plan/plan.ts'
import { mayBeForeign } from '#shared/reading/reader/sums.ts'
import { parseMoney } from '#shared/reading/reader/values.ts'
import { budgetsIn, type PlacedSum, sumsOfBlock } from '#shared/writing/costs/sums.ts'
import type { DecideSum, Operation, BlockSpan } from '#shared/writing/operations.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { textOfBlockId } from './giveAnswer.ts'

export type SumAnswer = DecideSum['as']

export type ShownSum = {
  sum: Sum
  state: SumAnswer | 'undecided'
  /** A `rate` counts only if she says that it is paid once. A `partial` sum's figure is not its amount. */
  form: 'whole' | 'rate' | 'partial'
  /** The reader took it for no sum. */
  isFigure: boolean
}

const isForeign = (typed: TypedPlanState, sum: Sum): boolean =>
  mayBeForeign(textOfBlockId(typed, sum.block), sum)

function formOf(typed: TypedPlanState, placed: PlacedSum): ShownSum['form'] {
  const { sum, shape } = placed
  if (shape === 'rate' || sum.amount.per !== undefined) return 'rate'
  const isInDoubt = [...budgetsIn(typed)].some(
    ([entry, own]) => own === placed && entry.doubt?.reason === 'partial',
  )
  return shape === 'partial' || isInDoubt || isForeign(typed, sum) ? 'partial' : 'whole'
}

export function showSum(typed: TypedPlanState, placed: PlacedSum): ShownSum {
  const { sum, role } = placed
  const isOpen = typed.plan.budget?.leftOut.some(
    ({ block, start, isDecided }) => block === sum.block && start === sum.start && !isDecided,
  )
  const state = isOpen ? 'undecided' : role === 'entry' ? 'cost' : role
  return { sum, state, form: formOf(typed, placed), isFigure: false }
}

export const sumKey = ({ block, start, quote }: Sum): string => `${block} ${start} ${quote}`

/** A sum of this reading, or a figure of its text. Null if the text no longer has those words there. */
export function findSum(typed: TypedPlanState, sum: Sum): ShownSum | null {
  const sums = sumsOfBlock(typed, sum.block)
  const placed = sums.find((one) => one.sum.start === sum.start)
  if (placed) return placed.sum.quote === sum.quote ? showSum(typed, placed) : null
  const isPart = sums.some(({ words }) => words.start < sum.start + sum.quote.length && sum.start < words.end)
  if (isPart || !textOfBlockId(typed, sum.block).startsWith(sum.quote, sum.start)) return null
  const form = sum.amount.per !== undefined || isForeign(typed, sum) ? 'partial' : 'whole'
  return { sum, state: 'leftOut', form, isFigure: true }
}

/** Selected words that are a figure, which the reader took for no sum. */
export function figureIn(typed: TypedPlanState, { block, start, end }: BlockSpan): ShownSum | null {
  const words = textOfBlockId(typed, block).slice(start, end)
  const quote = words.trim()
  const amount = parseMoney(quote, typed.text.conventions.currency)
  return amount && findSum(typed, { block, start: start + words.indexOf(quote), quote, title: '', amount })
}

export function sumAnswersFor({ form, isFigure, state }: ShownSum): SumAnswer[] {
  if (form === 'partial')
    return state === 'undecided' || state === 'leftOut' ? ['leftOut'] : [state, 'leftOut']
  return ['cost', 'income', 'leftOut', 'stated', ...(isFigure ? [] : ['subtotal' as const])]
}

/** `total` is what she typed that the sum comes to. */
export function sumOperation({ sum, isFigure }: ShownSum, as: SumAnswer, total?: string): Operation {
  const typed = total === undefined ? {} : { total }
  return isFigure && as !== 'subtotal'
    ? { type: 'figure', sum, as, ...typed }
    : { type: 'sum', sum, as, ...typed }
}
