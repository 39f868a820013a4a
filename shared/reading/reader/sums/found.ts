/** A sum of the text, with what its own line or row says about it. */
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { Amount, Sum } from '#shared/plan/plan.ts'
import { withoutPadding } from '../phrases/columnNames.ts'
import { COMES_IN } from '../phrases/spending.ts'
import { withFlags } from '../text/patterns.ts'
import type { LiveBlock } from '../text/struck.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { INCOME_WORD, SUBTOTAL } from '../values/budgetWords.ts'
import { balanceLabelOf } from './balanceLabels.ts'
import { mayBeOverall, namesOnlyMoney } from './stated.ts'

/**
 * - `plain`: it may be a cost.
 * - `total`: 合计, or a sum that names no work. `subtotal`: 小计, 文体活动合计.
 * - `part`: it explains or repeats the sum beside it, or is a balance line.
 * - The others are reasons to leave it out.
 */
export type Shape =
  | 'plain'
  | 'total'
  | 'subtotal'
  | 'part'
  | 'income'
  | 'past'
  | 'rate'
  | 'overall'
  | 'partial'
  | 'unclear'

export type FoundSum = {
  sum: Sum
  /** In the block's text as written, like `sum.start`. */
  end: number
  shape: Shape
  /** Its own words or its column say that it is spent, so it can be a cost outside a budget section. */
  isSpent: boolean
  /** Only its place in a budget makes it a cost. */
  isPresumed?: boolean
  /** Differs between the lines of a group and the line that heads them: a style of number, or a column. */
  style: string
}

const PAST = /[去上往前]一?年(?!级)|决算|实际|\b(?:last|previous|prior) year|\bactuals?\b/iu
export const INCOME = withFlags('i', INCOME_WORD)
/** 其中：奖品, as a line or row of its own. */
const PART = /^(?:其中|of which)/iu

export const sumShapeOf = memoize((title): Shape => {
  if (balanceLabelOf(title)) return 'part'
  const text = withoutPadding(toSimplified(title))
  if (PAST.test(text)) return 'past'
  if (INCOME.test(text)) return 'income'
  if (namesOnlyMoney(text)) return 'total'
  if (SUBTOTAL.test(text)) return 'subtotal'
  if (PART.test(text)) return 'part'
  if (mayBeOverall(text)) return 'overall'
  // 报名费 may be paid or taken in.
  return COMES_IN.test(text) ? 'unclear' : 'plain'
})

/** 1、 and 2、 have one style, and （一） another. */
export const numberStyleOf = (number: string): string =>
  number
    .trim()
    .replace(/\d+/gu, '1')
    .replace(/[一二三四五六七八九十]+/gu, '一')
    .replace(/[a-z]/giu, 'a')
    .replace(/[、.．]$/u, '')

/** `start` and `end` are in the block's text without struck words. */
export function sumAt(
  { id, text, offsets }: LiveBlock,
  { start, end }: { start: number; end: number },
  title: string,
  amount: Amount,
): Pick<FoundSum, 'sum' | 'end'> {
  return {
    sum: { block: id, quote: text.slice(start, end), start: offsets?.[start] ?? start, title, amount },
    end: (offsets?.[end - 1] ?? end - 1) + 1,
  }
}
