/**
 * A task's time may stand in its row's time cell, in one above that, or in a label that overrides both. A change of one
 * cell can therefore clash with a colleague's edit of another, so it stores the times that it expects.
 */
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Change, TaskTime } from '#shared/text/merge/storedChange.ts'
import { ENTRY_KEYS } from '../verdicts.ts'
import { follow } from './follow.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version } from './version.ts'

/** The tasks of a text's tables, under their own cell and under the one that gives their time. */
const tasksByCell = memoizeWeak((version: Version) => {
  const timeCells = new Map(
    version.text.sources().map(({ block, context }) => [block.id, context.cell?.timeCell]),
  )
  let above: string | undefined
  const entries = rowsIn(version).flatMap((row) => {
    if (!row.entry || !blockIn(version).get(row.block)?.cell) return []
    const own = timeCells.get(row.block) ?? undefined
    above = own && blockIn(version).get(own)?.text.trim() === '' ? (above ?? own) : own
    return [row.block, above].map((cell) => ({ cell, row }))
  })
  return Map.groupBy(entries, ({ cell }) => cell)
})

const tasksOf = (version: Version, cell: string): PlanRow[] => [
  ...new Set(
    tasksByCell(version)
      .get(cell)
      ?.map(({ row }) => row),
  ),
]

/** `followed` says what the rows of `base`, for which the change was made, are in the `wanted` text. */
export function withTimes(
  change: Change,
  base: Version,
  wanted: Version,
  followed: () => ReadonlyMap<PlanRow, PlanRow>,
): Change {
  const { cell, tasks = { repeated: [], renamed: [] } } = change
  const [before = [], after = []] = cell === null ? [] : [tasksOf(base, cell), tasksOf(wanted, cell)]
  if (before.length + after.length === 0) return change
  const pairs = followed()
  const kept = [...pairs].flatMap(([old, row]) => (after.includes(row) ? old : []))
  const known = new Set(pairs.values())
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

/** Editing a task in the table leaves a verdict. The change that was to delete it may then be refused, and leave it with this cell's time. */
const wasEdited = ({ entry, version }: PlanRow): boolean =>
  !!entry && ENTRY_KEYS.some((keyOf) => version.verdicts[keyOf(entry)] === 'right')

/** A time that a colleague gave a task, and that the change would override, delete, not reach, or pass on to another task. */
export function clashingTime({ cell, tasks }: Change, today: Version, result: Version): string | undefined {
  const { times, isTimeCell, repeated = [] } = tasks ?? {}
  if (cell === null || times === undefined) return undefined
  const byTitle = Map.groupBy(rowsIn(today), ({ cells }) => cells.title)

  for (const one of times) {
    const [task, other] = repeated.includes(one.title) ? [] : (byTitle.get(one.title) ?? [])
    if (!task || other || isKnown(task.cells.time, one)) continue
    const isRedated = one.to !== null && one.to !== one.from
    // The draft's own change of the time cell may be accepted first, and that is no edit of the task that it deletes.
    if (isTimeCell ? isRedated : one.to === null && wasEdited(task)) return task.cells.time
  }

  const earlier = new Map(Array.from(follow(today, result), ([old, row]) => [row, old]))
  // A task that today's text lacks by its title may have been renamed.
  const renamed = times.filter(({ title, from, to }) => from !== null && to !== null && !byTitle.has(title))
  for (const row of tasksOf(result, cell)) {
    const old = earlier.get(row)
    if (old?.cells.time === row.cells.time) continue
    const own = times.filter(({ title }) => title === (old ?? row).cells.title)
    const isExpected = old
      ? (own.length > 0 ? own : renamed).some((one) =>
          one.to === null ? !wasEdited(old) : isKnown(old.cells.time, one),
        )
      : own.length === 0 || own.some(({ from, to }) => from !== null || to === row.cells.time)
    if (!isExpected) return (old ?? row).cells.time
  }
  return undefined
}
