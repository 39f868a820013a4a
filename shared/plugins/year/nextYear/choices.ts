/** The periods that a plan can be drafted for. */
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import { yearsBehind } from '#shared/plan/calendar/outdated.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { nextTitle } from './reviewAndPlan.ts'
import { shiftOf } from './years.ts'

/** `by` is in years, and ends in a half for the other term. `year` is the one in which the new plan starts. */
export type PeriodChoice = { by: number; year: number; title: string }

/** From November on, the spring term is the one to plan; from May on, the autumn term. */
const MONTHS_AHEAD = 2

/** The coming period, the one after it, the one before it, and the plan's own successor. Empty if it names no year. */
export function choicesFor(plan: Plan, name: string | null, month: string): PeriodChoice[] {
  const shift = shiftOf(plan, 1)
  if (shift === null) return []
  const { term, first, last } = shift
  const step = term ? 0.5 : 1
  const behind = term
    ? Math.floor((parseMonth(month) + MONTHS_AHEAD) / 6) / 2 - term.year - Number(term.isAutumn) / 2
    : yearsBehind(plan.period.to ? plan.period : wholeYear(plan, last), month)
  const coming = Math.max(step, behind)
  const steps = new Set([coming, coming + step, coming - step, 1, step].filter((by) => by > 0))
  return [...steps].map((by) => ({
    by,
    year: Math.floor(term ? term.year + Number(term.isAutumn) / 2 + by : first + by),
    title: nextTitle(name ?? '', { ...shift, by }),
  }))
}

/** For a plan without months. A school year is named by the year in which it starts. */
const wholeYear = ({ period }: Plan, year: number): { from: string; to: string } =>
  /[学學]年/u.test(period.text ?? '')
    ? { from: `${year}-09`, to: `${year + 1}-08` }
    : { from: `${year}-01`, to: `${year}-12` }
