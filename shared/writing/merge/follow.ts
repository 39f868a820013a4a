/** Follows the rows of a merge's base into one side. */
import { matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { markerLength } from '#shared/reading/reader/items/proseTask.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { monthCellsOf } from '../monthRows.ts'
import { WorkingCopy } from '../workingCopy.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version } from './version.ts'

/** For each character of a block's text, its Yjs id. A line's first has the line's id instead, which a rename keeps. */
const charactersIn = memoizeWeak(({ tree }: Version) => {
  const leaves = Map.groupBy(leavesOf(tree.body), ({ id }) => id)
  return (block: string): unknown[] =>
    (leaves.get(block) ?? []).flatMap(({ node, text }) =>
      Array.from({ length: text.length && text.length + 1 }, (_, at) =>
        at === 0 ? node.attrs['id'] : node.source?.text[at],
      ),
    )
})

/** The ids of the characters of an entry's task in a cell, with its number and its fields. */
function charactersOf({ version, block, entry }: PlanRow): unknown[] {
  const text = blockIn(version).get(block)?.text ?? ''
  const at = entry?.start ?? 0
  const start = text.slice(0, at).search(/[^\n；;]*$/u)
  const from = start + markerLength(text.slice(start)) >= at ? start : at
  const length = /^(?:[（(][^（()）]*[)）]|[^\n；;])*/u.exec(text.slice(from))?.[0].length ?? 0
  return charactersIn(version)(block)
    .slice(from, from + length)
    .filter((id) => id !== undefined && !Number.isNaN(id))
}

/** Whether a row is in a cell that lists a month's tasks. There a new task looks like a deleted one that was renamed. */
function isInMonthCell({ version, block, kind }: PlanRow): boolean {
  const table = blockIn(version).get(block)?.cell?.table
  if (table === undefined || kind === 'cost') return false
  return monthCellsOf(new WorkingCopy(version.text, () => block), table) !== null
}

/** A new task joins its cell at the end. */
const isLast = ({ version, block, kind, index }: PlanRow): boolean =>
  !rowsIn(version).some((row) => row.block === block && row.kind === kind && row.index > index)

/** What each row of `base` is in `side`. A guess that could hand a value to another task needs the same characters. */
export function follow(base: Version, side: Version): Map<PlanRow, PlanRow> {
  const matches = [...matchRowsWithEvidence(rowsIn(base), rowsIn(side))]
  const sure = matches.filter(([row, { by }]) => by !== 'elimination' || !isInMonthCell(row) || !isLast(row))
  const followed = new Map(sure.map(([row, { old }]) => [old, row]))
  const taken = new Set(followed.values())
  const left = Map.groupBy(
    rowsIn(side).filter((row) => !taken.has(row) && isInMonthCell(row)),
    ({ block }) => block,
  )
  for (const old of rowsIn(base).filter((row) => !followed.has(row) && left.has(row.block))) {
    const own = charactersOf(old)
    const others = left.get(old.block)?.filter((row) => !taken.has(row)) ?? []
    // A cell keeps its only line when its task is deleted.
    const isOnlyLine = (id: unknown): boolean =>
      typeof id === 'string' && !blockIn(side).get(old.block)?.text.includes('\n')
    const row = others.find((one) => charactersOf(one).some((id) => own.includes(id) && !isOnlyLine(id)))
    if (row === undefined) continue
    followed.set(old, row)
    taken.add(row)
  }
  // A task may have got another month's cell and a longer name. Outside tables, a block keeps its id when it moves.
  const [lost = [], unknown = []] = [
    rowsIn(base).filter((row) => !followed.has(row)),
    rowsIn(side).filter((row) => !taken.has(row)),
  ].map((rows) =>
    rows.flatMap((row) =>
      blockIn(row.version).get(row.block)?.cell ? { cells: row.cells, kind: row.kind, row } : [],
    ),
  )
  for (const [now, { old }] of matchRowsWithEvidence(lost, unknown, 'likeness'))
    if (now.cells.title.includes(old.cells.title)) followed.set(old.row, now.row)
  return followed
}
