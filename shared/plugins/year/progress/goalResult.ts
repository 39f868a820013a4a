import type { EventId } from '#shared/plan/ids.ts'
import type { TrackedGoal } from '#shared/record/progress/baseline.ts'
import type { Counting, Rating } from '#shared/record/progress/events.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'

/**
 * `short` is below the target; `above` is beyond a range or an approximate target. `unjudged` is a figure for a goal
 * that counts units, given without their number.
 */
export type GoalVerdict = Rating | 'unreported' | 'short' | 'above' | 'unjudged'

export type CountedGoal = Omit<TrackedGoal, 'measure'> & { measure: Counting }

export const isMet = ({ verdict }: GoalResult): boolean => verdict === 'met' || verdict === 'above'

export type GoalResult = {
  /** Null without a reported figure. */
  actual: number | null
  /** For a goal that counts units, how many there are; `actual` of them complied. */
  outOf: number | null
  verdict: GoalVerdict
  /** How much of the bar to fill, from 0 to 1. For a ceiling, how much of it is used. */
  share: number
  /** The reports that `actual` and `verdict` come from. */
  sources: EventId[]
}

const ABOUT_TOLERANCE = 0.1
const RATING_SHARES: Record<Rating, number> = { met: 1, 'mostly-met': 0.75, 'not-met': 0 }

function verdictOf(
  { comparator, strict, valueMax }: CountedGoal,
  target: number,
  actual: number,
): GoalVerdict {
  if (strict && actual === target) return comparator === '<=' ? 'not-met' : 'short'
  if (comparator === 'zero' || comparator === '<=' || (comparator === '=' && target === 0))
    return actual <= target ? 'met' : 'not-met'
  const margin = comparator === 'about' ? target * ABOUT_TOLERANCE : 0
  if (actual < sum([target, -margin])) return 'short'
  const top = comparator === 'about' ? sum([target, margin]) : comparator === 'range' ? valueMax : null
  return top !== null && actual > top ? 'above' : 'met'
}

/** `reports` are the goal's own, oldest first. */
export function goalResult(goal: CountedGoal, reports: readonly Report[]): GoalResult {
  const figures = goal.measure === 'rating' ? [] : reports.filter(({ value }) => value !== undefined)
  // A judgement from before the goal was counted in figures stands until the first figure.
  const relevant =
    figures.length > 0 ? figures : reports.filter(({ rating }) => rating !== undefined).slice(-1)
  const latest = relevant.at(-1)
  if (latest === undefined) return { actual: null, outOf: null, verdict: 'unreported', share: 0, sources: [] }
  const units = goal.measure === 'units' ? relevant.findLast(({ outOf }) => outOf !== undefined) : undefined
  if (units?.outOf !== undefined) {
    const { id, outOf, value: actual = 0 } = units
    const share = actual / outOf
    // 90%的企业建会 asks for that share of the units; any other target asks for all.
    const isShare = /[%％]/u.test(goal.unit ?? '')
    const surplus = actual * 100 - (isShare ? (goal.value ?? 100) : 100) * outOf
    const isEnough = isShare && goal.strict && goal.comparator === '>=' ? surplus > 0 : surplus >= 0
    return { actual, outOf, verdict: isEnough ? 'met' : 'short', share, sources: [id] }
  }
  const counted = goal.measure === 'latest' ? [latest] : relevant
  const sources = counted.map(({ id }) => id)
  if (figures.length === 0 && latest.rating !== undefined)
    return { actual: null, outOf: null, verdict: latest.rating, share: RATING_SHARES[latest.rating], sources }
  const actual = sum(counted.map(({ value }) => value))
  if (goal.measure === 'units') return { actual, outOf: null, verdict: 'unjudged', share: 0, sources }
  const target = goal.comparator === 'zero' ? 0 : (goal.value ?? 0)
  const share = target > 0 ? Math.min(1, actual / target) : 1
  return { actual, outOf: null, verdict: verdictOf(goal, target, actual), share, sources }
}
