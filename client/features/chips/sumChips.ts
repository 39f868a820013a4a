/** The chips of the sums that are not a row's counted budget. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan, Sum } from '#shared/plan/plan.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { answerWords } from '../answers/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import type { RowChip } from './chip.ts'
import { chipWords } from './messages.ts'

export type ChipSum = { sum: Sum; state: 'cost' | 'income' | 'stated' | 'subtotal' | 'undecided' }

const LOOKS = {
  cost: 'money',
  income: 'income',
  stated: 'quiet',
  subtotal: 'quiet',
  undecided: 'asks',
} as const

const inState = (state: ChipSum['state'], sums: readonly Sum[]): ChipSum[] =>
  sums.map((sum) => ({ sum, state }))

/** By block, in text order. A sum that she has left out has no chip. */
export const chipSumsOf = memoizeWeak(({ costs = [], income = [], budget }: Plan) => {
  const { stated, subtotals = [], leftOut = [] } = budget ?? {}
  const all = [
    ...inState('cost', costs),
    ...inState('income', income),
    ...inState('stated', stated ? [stated] : []),
    ...inState('subtotal', subtotals),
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
