import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** Ambiguous goal figures (RULES R5). Doubts that the digits alone raise are in values/figures.ts. */

type Doubt = Goal['doubt']

/** The largest plausible ratio of a range's ends: 5-10 and 1-9, but not 1-36. */
const MAX_RANGE_RATIO = 9

/** A descending range (10-5名) was either reversed (5-10) or lost a leading digit (10-15). */
export function descendingDoubt({ value, valueMax }: Pick<Goal, 'value' | 'valueMax'>): Doubt {
  if (value === null || valueMax === null || valueMax >= value) return null
  const step = 10 ** String(valueMax).length
  const completed = Math.floor(value / step) * step + valueMax
  const reversed = `${valueMax}-${value}`
  return {
    reason: 'descending',
    readings: completed > value ? [reversed, `${value}-${completed}`] : [reversed],
  }
}

/** 35项 may be 3-5项, and 510名 5-10名. Applies only to Arabic digits that split into a plausible range. */
function lostDashDoubt({ comparator, value, valueMax, unit, quote }: Goal): Doubt {
  const digits = /^([1-8])([2-9]|[1-3]\d)$/u.exec(`${value}`)
  const [written, from = '', to = ''] = digits ?? []
  if (
    written === undefined ||
    Number(from) >= Number(to) ||
    Number(to) > MAX_RANGE_RATIO * Number(from) ||
    comparator !== '=' ||
    valueMax !== null ||
    unit === '%'
  )
    return null
  const numbers: readonly string[] = toSimplified(quote).match(/\d+(?:[.,]\d+)*/gu) ?? []
  return numbers.includes(written) ? { reason: 'lost-dash', readings: [written, `${from}-${to}`] } : null
}

/** Cached, so that an unchanged goal stays the same object. */
const withLostDashDoubt = memoizeWeak((goal: Goal): Goal => {
  const doubt = lostDashDoubt(goal)
  return doubt === null ? goal : { ...goal, doubt }
})

/** For a text that lost a dash elsewhere: flags each uncorrected figure that may have lost one too. */
export const doubtLostDashes = (goals: readonly Goal[]): Goal[] =>
  goals.map((goal) => (goal.doubt !== null || goal.fixed.includes('value') ? goal : withLostDashDoubt(goal)))
