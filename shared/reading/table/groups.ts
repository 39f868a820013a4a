/** The task table's rows by month, owner or section. A row may be in several groups, but counts in only one. */
import type { Amount, Section } from '#shared/plan/plan.ts'
import type { TermMonth } from '#shared/plan/calendar/term.ts'
import { addTo } from '#shared/text/merge/node.ts'
import { sumsByCurrency } from '../reader/sums.ts'
import { fullerNames } from './shortNames.ts'
import type { TaskRow, TaskTable } from './table.ts'

export const GROUPINGS = ['month', 'owner', 'section'] as const
export type Grouping = (typeof GROUPINGS)[number]

export type GroupSubject =
  | { kind: 'goals' | 'recurring' | 'undated' | 'unowned' }
  | ({ kind: 'month'; isOutside: boolean } & TermMonth)
  /** `fuller` are the names that this one may be short for: Tom Baker for Tom. */
  | { kind: 'owner'; name: string; fuller: string[] }
  | { kind: 'section'; section: Section | null }

export type TaskGroup = GroupSubject & {
  key: string
  rows: TaskRow[]
  /** The rows that count here: those whose first month or first owner this is. */
  counted: TaskRow[]
  /** Of the `counted` rows, one for each currency. */
  sums: Amount[]
  /** The number of rows whose cost is in another group's sum instead. */
  shared: number
}

type Bucket = GroupSubject & { key: string; rows: TaskRow[] }

const PART_ORDER = ['early', 'mid', 'late', null]
const partRank = ({ entry }: TaskRow): number => ('task' in entry ? PART_ORDER.indexOf(entry.part) : 0)

const named = (kind: 'goals' | 'recurring' | 'undated'): Bucket => ({ kind, key: kind, rows: [] })
const monthBucket = (at: TermMonth, isOutside: boolean): Bucket & { kind: 'month' } => ({
  kind: 'month',
  key: `month ${at.year ?? ''} ${at.month}`,
  ...at,
  isOutside,
  rows: [],
})
const place = ({ year, month }: TermMonth): number => (year === null ? Infinity : year * 12 + month)

function byMonth({ rows, term, period }: TaskTable): Bucket[] {
  const [goals, recurring, undated] = [named('goals'), named('recurring'), named('undated')]
  const months = term.map((at) => monthBucket(at, false))
  for (const row of rows) {
    const { entry } = row
    if (!('task' in entry)) goals.rows.push(row)
    else if (entry.months.length === 0)
      (entry.recurrence === null && row.months.length === 0 ? undated : recurring).rows.push(row)
    else
      for (const month of row.months.length > 0 ? row.months : entry.months) {
        // 2028年1月 is not the January of a plan for 2027.
        const first = entry.months.length === 1 && period.from !== null ? entry.from : undefined
        const year = first === undefined ? null : Number(first.slice(0, 4))
        const own =
          months.find((one) => one.month === month && (one.year ?? year) === (year ?? one.year)) ??
          monthBucket({ month, year }, true)
        if (own.rows.push(row) === 1 && own.isOutside) months.push(own)
      }
  }
  for (const { rows: own } of months) own.sort((a, b) => partRank(a) - partRank(b))
  const ordered = term.every(({ year }) => year !== null)
    ? months.toSorted((a, b) => place(a) - place(b) || a.month - b.month)
    : months
  return [goals, recurring, ...ordered, undated]
}

function byOwner({ rows, lang }: TaskTable, people: readonly string[]): Bucket[] {
  const owned = new Map<string, TaskRow[]>(people.map((name) => [name, []]))
  for (const row of rows) for (const name of new Set(row.entry.owners)) addTo(owned, name, row)
  const { compare } = new Intl.Collator(lang)
  const names = [...owned.keys()].sort(compare)
  const fullerOf = fullerNames(names)
  const owners = names.map((name) => {
    const fuller = [...(fullerOf.get(name) ?? [])]
    // A short name is sorted beside the name that it may stand for.
    const anchor = fuller.find((other) => !fullerOf.get(other)?.has(name) || compare(other, name) < 0) ?? name
    return { name, fuller, anchor }
  })
  owners.sort(
    (a, b) =>
      compare(a.anchor, b.anchor) || b.fuller.length - a.fuller.length || a.name.length - b.name.length,
  )
  return [
    ...owners.map(({ name, fuller }): Bucket => ({
      kind: 'owner',
      key: `owner ${name}`,
      name,
      fuller,
      rows: owned.get(name) ?? [],
    })),
    { kind: 'unowned', key: 'unowned', rows: rows.filter(({ entry }) => entry.owners.length === 0) },
  ]
}

const bySection = ({ rows }: TaskTable): Bucket[] =>
  Array.from(
    Map.groupBy(rows, ({ section }) => section),
    ([section, own]) => ({ kind: 'section', key: `section ${section?.block ?? ''}`, section, rows: own }),
  )

/** Includes groups without rows: the plan's other months, and those `people` who have no work. */
export function groupRows(table: TaskTable, grouping: Grouping, people: readonly string[] = []): TaskGroup[] {
  const buckets = { month: byMonth, owner: byOwner, section: bySection }[grouping](table, people)
  const homes = new Map<TaskRow, Bucket>()
  for (const bucket of buckets)
    for (const row of bucket.rows)
      if (bucket.kind === 'owner' ? bucket.name === row.entry.owners[0] : !homes.has(row))
        homes.set(row, bucket)
  return buckets.map((bucket) => {
    const counted = bucket.rows.filter((row) => homes.get(row) === bucket)
    return {
      ...bucket,
      counted,
      sums: sumsByCurrency(counted.flatMap(({ cost }) => cost ?? [])),
      shared: bucket.rows.filter((row) => row.cost !== null && homes.get(row) !== bucket).length,
    }
  })
}
