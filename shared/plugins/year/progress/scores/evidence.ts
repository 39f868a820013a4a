import type { Plan } from '#shared/plan/plan.ts'
import { formatReportDay } from '../format.ts'
import type { Progress } from '../rollUp.ts'
import type { Report } from '#shared/record/progress/state.ts'

/** Returns a function that names a cited report: its day, what it is about, and its note. */
export function reportLabeller(
  { rows, hidden, work }: Progress,
  lang: Plan['lang'],
): (report: Report) => string {
  const titles = new Map<string | undefined, string>(
    [...rows, ...hidden, ...work].map(({ key, title }) => [key, title]),
  )
  return ({ id, date, asPlanned, work: key, goal, note }) =>
    [
      asPlanned ? date.slice(0, 7) : formatReportDay(date, lang),
      titles.get(key ?? id) ?? titles.get(goal),
      note,
    ]
      .filter(Boolean)
      .join(' · ')
}
