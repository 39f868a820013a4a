import { BOUND_SUFFIX, comparatorOf, type Figure } from '../phrases/figures.ts'
import { COMMITMENT } from './goalWords.ts'

/**
 * Trades have their own classifiers (完成隧道掘进320环). A single character between a number and the end of
 * the clause is taken as one.
 */
const TRAILING = /(?<![\w.,:/-])(\d+(?:\.\d+)?)\s?(\p{Script=Han})(?:以上|以下|以内|左右)?$/u
/** Dates, ranks and names: 2026年, 3号, 评上4星, 去18中, 上涨20多. */
const NOT_A_UNIT =
  /[年月日号时点秒周岁级届元角折成星强甲路线楼层中校院厂区局镇乡村县市省后前上下内外里间多余来几比大化万亿千百十]/u
const YEAR = /^(?:19|20)\d\d$/u
/** Smaller numbers are slogans: 做到4有, 实现5化. */
const MIN_VALUE = 10

/** The figure with an unknown unit that ends a clause, if any. */
export function trailingFigure(clause: string, known: readonly Figure[]): Figure[] {
  const match = TRAILING.exec(clause)
  if (match === null) return []
  const [, written = '', unit = ''] = match
  const start = match.index
  const before = clause.slice(0, start)
  if (
    Number(written) < MIN_VALUE ||
    YEAR.test(written) ||
    NOT_A_UNIT.test(unit) ||
    known.some(({ end }) => end > start) ||
    !COMMITMENT.test(before)
  )
    return []
  const unitAt = clause.indexOf(unit, start)
  const after = BOUND_SUFFIX.exec(clause.slice(unitAt + 1))
  return [
    {
      start,
      end: clause.length,
      comparator: comparatorOf(before.slice(-40), after, false, false),
      value: Number(written),
      valueMax: null,
      unit,
      unitAt,
      written,
      doubt: null,
    },
  ]
}
