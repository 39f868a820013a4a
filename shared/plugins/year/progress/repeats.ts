/** Finds the reports that say again that some work was done, so that its figures are added once (RULES G2). */
import type { Report } from '#shared/record/progress/state.ts'
import type { ProgressRow } from './rows.ts'

const FIGURES = ['spent', 'participants', 'value'] as const
type Figure = (typeof FIGURES)[number]

/** `report` is as it was entered. Its `held` figures are in no total, because `first` gives them too. */
export type Repeat = { report: Report; first: Report; held: Figure[] }

/** Nobody has said yet whether it is the same work. */
export const isUnanswered = ({ report }: Repeat): boolean => report.overlap === undefined

/** One person who gives two days means two events, and so does anybody on an arrangement as a whole. */
function isSameTime({ key, occurrences }: ProgressRow, one: Report, other: Report): boolean {
  const isOnce = occurrences.length === 1
  if (!isOnce && one.work !== other.work) return false
  const isSameDay = one.date === other.date || (one.asPlanned === true && other.asPlanned === true)
  return isSameDay || (one.author !== other.author && (isOnce || one.work !== key))
}

/** Of two reports, the one that reached the journal later is the repeat. `journal` has all reports in that order. */
export function findRepeats(rows: readonly ProgressRow[], journal: Iterable<Report>): Repeat[] {
  const [workOf, sumOf] = [new Map<Report, ProgressRow>(), new Map<Report, ProgressRow>()]
  for (const row of rows)
    for (const report of row.reports)
      if (row.goal === null) workOf.set(report, row)
      else if (row.goal.measure === 'sum') sumOf.set(report, row)
  const doubles = (name: Figure, one: Report, other: Report): boolean =>
    Boolean(one[name] && other[name]) &&
    (name !== 'value' || (sumOf.has(one) && sumOf.get(one) === sumOf.get(other)))
  const done = new Map<ProgressRow, Report[]>()
  return [...journal].flatMap((report): Repeat[] => {
    const row = workOf.get(report)
    if (row === undefined || report.status !== 'done' || !FIGURES.some((name) => report[name])) return []
    const before = done.get(row) ?? []
    const earlier = report.overlap === 'more' ? [] : before.filter((one) => isSameTime(row, one, report))
    done.set(row, [...before, report])
    const held = FIGURES.filter((name) => earlier.some((one) => doubles(name, one, report)))
    const first = earlier.find((one) => held.some((name) => doubles(name, one, report)))
    return first ? [{ report, first, held }] : []
  })
}

/** The report as totals and papers take it. Its sentence may state the figures too. */
export function withoutHeld({ report, first, held }: Repeat): Report {
  const counted = { ...report, repeats: first.id }
  for (const name of held) delete counted[name]
  if (held.includes('participants')) delete counted.sentence
  return counted
}
