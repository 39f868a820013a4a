/**
 * Finds clashes over a task's time between edits of different table cells. For example, a suggestion changes a time cell
 * from May to June, while a colleague writes "(Due: July)" in the task's own cell.
 */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { StoredChange, TaskTime } from '#shared/text/merge/storedChange.ts'
import { isVouchedFor } from '#shared/plan/decisions/parts.ts'
import { matchingRowsIn } from './follow.ts'
import { type RowPairs, rowsByTitle, type VersionedRow, rowsIn } from './rows.ts'
import { blocksByIdIn, type Version } from './version.ts'

type Tasks = NonNullable<StoredChange['tasks']>

/** A version's tasks, by their own cell and by their time cell. An empty time cell below "May" stands for that cell. */
const tasksByCell = memoizeWeak((version: Version) => {
  const timeCells = new Map(
    version.text.sources().map(({ block, context }) => [block.id, context.cell?.timeCell]),
  )
  let above: string | undefined
  const entries = rowsIn(version).flatMap((row) => {
    if (!row.entry || !blocksByIdIn(version).get(row.block)?.cell) return []
    const own = timeCells.get(row.block) ?? undefined
    above = own && blocksByIdIn(version).get(own)?.text.trim() === '' ? (above ?? own) : own
    return [row.block, above].map((cell) => ({ cell, row }))
  })
  return Map.groupBy(entries, ({ cell }) => cell)
})

const tasksOf = (version: Version, cell: string): VersionedRow[] => [
  ...new Set(
    tasksByCell(version)
      .get(cell)
      ?.map(({ row }) => row),
  ),
]

/** For each row of the later text, the row that it was and that row's place among the pairs. */
const originsOf = memoizeWeak(
  (pairs: RowPairs) => new Map(Array.from(pairs, ([old, row], place) => [row, { old, place }])),
)

/**
 * Stores in a change the time of each task of its cell, before and after: "Picnic", from May to June.
 * `followed` maps the rows of `base` to those of `wanted`, the text after the change.
 */
export function withTimes(
  change: StoredChange,
  base: Version,
  wanted: Version,
  followed: () => RowPairs,
): StoredChange {
  const { cell, tasks = { repeated: [], renamed: [] } } = change
  if (cell === null) return change
  const [before, after] = [tasksOf(base, cell), tasksOf(wanted, cell)]
  if (before.length + after.length === 0) return change
  const pairs = followed()
  const known = originsOf(pairs)
  const kept = after
    .flatMap((row) => known.get(row) ?? [])
    .sort((a, b) => a.place - b.place)
    .map(({ old }) => old)
  const times = [
    ...Array.from(new Set([...before, ...kept]), (old) => ({ old, row: pairs.get(old) })),
    ...after.flatMap((row) => (known.has(row) ? [] : { old: undefined, row })),
  ].map(({ old, row }) => ({
    title: (old ?? row)?.cells.title ?? '',
    from: old?.cells.time ?? null,
    to: row?.cells.time ?? null,
  }))
  const isTimeCell = [...before, ...after].every(({ block }) => block !== cell)
  return { ...change, tasks: { ...tasks, times, isTimeCell } }
}

const isKnown = (time: string, { from, to }: TaskTime): boolean => time === from || time === to

/**
 * Whether a member edited a task in the task table, which leaves a decision. A new time alone does not show that: a draft
 * may delete the picnic and change its time cell to June, and the second suggestion may be accepted first.
 */
const wasEdited = ({ entry, version }: VersionedRow): boolean =>
  !!entry && isVouchedFor(entry, version.decisions)

/** A colleague's time for a task that the change redates or deletes: July, if the change has the picnic go from May to June. */
function overriddenTime({ times = [], isTimeCell, repeated }: Tasks, today: Version): string | undefined {
  for (const one of times) {
    const [task, other] = rowsByTitle(today).get(one.title) ?? []
    if (!task || other || isKnown(task.cells.time, one) || repeated.includes(one.title)) continue
    const isRedated = one.to !== null && one.to !== one.from
    if (isTimeCell ? isRedated : one.to === null && wasEdited(task)) return task.cells.time
  }
  return undefined
}

/** Whether the change's author foresaw a task's time today: she saw it in May, or deletes it and nobody has edited it. */
const mayRedate = (task: VersionedRow, times: readonly TaskTime[]): boolean =>
  times.some((one) => (one.to === null ? !wasEdited(task) : isKnown(task.cells.time, one)))

/** Whether a new task gets the time that its author meant. One added for May does not, if its row now says June. */
const isAddedAsMeant = (task: VersionedRow, times: readonly TaskTime[] | undefined): boolean =>
  times?.some(({ from, to }) => from !== null || to === task.cells.time) ?? true

/** The time of a task that the change dates by accident: May, if a colleague added a quiz below the cell that becomes June. */
function unexpectedTime(
  cell: string,
  times: readonly TaskTime[],
  today: Version,
  result: Version,
): string | undefined {
  const earlier = new Map(Array.from(matchingRowsIn(today, result), ([old, row]) => [row, old]))
  const byTitle = Map.groupBy(times, ({ title }) => title)
  // If today's text has no "Picnic", the picnic's stored times may be those of any task with an unknown title.
  const renamed = times.filter(
    ({ title, from, to }) => from !== null && to !== null && !rowsByTitle(today).has(title),
  )
  for (const row of tasksOf(result, cell)) {
    const old = earlier.get(row)
    if (old?.cells.time === row.cells.time) continue
    const { title, time } = (old ?? row).cells
    const own = byTitle.get(title)
    const isExpected = old ? mayRedate(old, own ?? renamed) : isAddedAsMeant(row, own)
    if (!isExpected) return time
  }
  return undefined
}

/** The time to ask about before a change turns `today` into `result`, such as a colleague's July. Undefined if none clashes. */
export function clashingTime(
  { cell, tasks }: StoredChange,
  today: Version,
  result: Version,
): string | undefined {
  if (cell === null || tasks?.times === undefined) return undefined
  return overriddenTime(tasks, today) ?? unexpectedTime(cell, tasks.times, today, result)
}
