/** The chips of the sums that are not a row's counted budget. */
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { answerWords } from '../answers/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import type { RowChip } from './chip.ts'
import { chipWords } from './messages.ts'

export type ChipSum = { sum: Sum; state: keyof typeof LOOKS }

const LOOKS = {
  cost: 'money',
  income: 'income',
  stated: 'quiet',
  subtotal: 'quiet',
  leftOut: 'struck',
  undecided: 'asks',
} as const

const inState = (state: ChipSum['state'], sums: readonly Sum[]): ChipSum[] =>
  sums.map((sum) => ({ sum, state }))

/** By block, in text order. A sum that only the rules leave out, such as a goal's target, has no chip. */
export const chipSumsOf = memoizeWeak(({ plan, front }: TypedPlanState) => {
  const { costs = [], income = [], budget } = plan
  const { stated, subtotals = [], leftOut = [] } = budget ?? {}
  const all = [
    ...inState('cost', costs),
    ...inState('income', income),
    ...inState('stated', stated ? [stated] : []),
    ...inState('subtotal', subtotals),
    ...inState(
      'leftOut',
      leftOut.filter((sum) => sum.isDecided && decidedRole(sum, front.decisions) === 'leftOut'),
    ),
    ...inState(
      'undecided',
      leftOut.filter(({ isDecided }) => !isDecided),
    ),
  ]
  return Map.groupBy(
    all.sort((a, b) => a.sum.start - b.sum.start),
    ({ sum }) => sum.block,
  )
})

/** `costIndex` is a cost's place among those of its block. */
export function sumChip({ sum, state }: ChipSum, costIndex = 0): RowChip {
  const { sums, sumState } = messagesNow(answerWords)
  const { doubtful, field, fields } = messagesNow(chipWords)
  const figure = sumText(sum.amount)
  const chip = { look: LOOKS[state], slot: 'money' } as const
  if (state === 'cost') {
    const row = { block: sum.block, kind: 'cost', index: costIndex } as const
    const action = { type: 'cell', row, column: 'budget' } as const
    return { ...chip, words: figure, label: field(fields.budget, figure), action }
  }
  return {
    ...chip,
    words: state === 'undecided' ? doubtful(figure) : state === 'income' ? `+${figure}` : figure,
    label: sumState(sum.quote, sums[state]),
    action: { type: 'sum', sum },
  }
}

/** Names a sum that stands alone and is no cost: 收入, 总预算. */
export function sumKindChip(own: ChipSum): RowChip[] {
  const { state } = own
  if (state === 'cost' || state === 'undecided') return []
  const words = messagesNow(answerWords).sums[state]
  return [{ ...sumChip(own), slot: 'lead', look: state === 'income' ? 'target' : 'plain', words }]
}
