import type { BlockId } from '#shared/plan/ids.ts'
import type { Section } from '#shared/plan/plan.ts'
import type { DateSpan } from '#shared/record/progress/baseline.ts'
import type { WorkOwner } from '../progress/owners.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { GoalProgress, ProgressRow, RowStatus, Work } from '../progress/rows.ts'
import { themeFinder } from '../progress/themes.ts'

/** What the year view and calendar feeds show: one occurrence of a row, or a goal's deadline. */
export type YearEntry = {
  key: string
  row: ProgressRow
  title: string
  /** After postponements; null without a date. */
  span: DateSpan | null
  owners: WorkOwner[]
  section: BlockId | null
} & ({ work: Work; goal?: never } | { goal: GoalProgress; work?: never })

/** '' matches everything. `owner` is an `ownerKey`. */
export type YearFilter = { owner: string; section: string }

/** Such work stays at its planned time, where it is not forgotten. */
export const awaitsDate = ({ work }: YearEntry): boolean => work?.status === 'postponed' && work.due === null

const currentSpan = ({ span, due }: Work): DateSpan | null =>
  due === null || due === span?.last ? span : { first: due, last: due }

/** A measure has an entry only once it has a date. */
export function yearEntriesOf({ rows }: Progress): YearEntry[] {
  return rows.flatMap((row): YearEntry[] => {
    const { title, goal } = row
    if (goal !== null) {
      const { key, people: owners, section, due, removed } = goal
      return due === null || removed
        ? []
        : [{ key, row, title, span: { first: due, last: due }, owners, section, goal }]
    }
    return row.occurrences.flatMap((work) => {
      const { key, owners, section, origin } = work
      const span = currentSpan(work)
      const isLeftOut = origin === 'removed' || (row.kind === 'measure' && span === null)
      return isLeftOut ? [] : [{ key, row, title, span, owners, section, work }]
    })
  })
}

export const statusOf = ({ status, statusReport }: Work): RowStatus =>
  statusReport === null ? 'unreported' : status

/** 王芳 and 王老师 are one owner if the roster links them. */
export const ownerKey = ({ user, name }: WorkOwner): string => user ?? name

/** A section includes its subsections. */
export function filterEntries(
  entries: readonly YearEntry[],
  sections: readonly Section[],
  { owner, section }: YearFilter,
): YearEntry[] {
  const themeOf = themeFinder(sections)
  return entries.filter(
    (entry) =>
      (owner === '' || entry.owners.some((one) => ownerKey(one) === owner)) &&
      (section === '' || themeOf(entry.section).theme.some(({ block }) => block === section)),
  )
}
