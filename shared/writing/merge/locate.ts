/** Finds the wanted rows in a merged text. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import { matchRowsWithEvidence } from '#shared/reading/reader/matchRows.ts'
import { type VersionedRow, rowsIn, sentenceIn, fieldWordsIn } from './rows.ts'
import type { Version } from './version.ts'
import type { WantedRow } from './wanted.ts'

/** The cells that a wanted row should have, such as our new title with their new budget. */
function cellsOf(wanted: WantedRow, row: VersionedRow): Cells {
  const { base, ours, theirs, values, what } = wanted
  if (base === undefined) return row.cells
  const titled = [ours, theirs].find((one) => one && what !== undefined && sentenceIn(one).words === what)
  const { title } = (titled ?? [theirs, ours].find((one) => one?.cells.title !== base.cells.title) ?? row)
    .cells
  if (title === row.cells.title && Object.values(values).every((one) => one.cells === row.cells))
    return row.cells
  const [target = '', time = '', frequency = '', owners = '', budget = ''] = (
    ['target', 'due', 'frequency', 'owners', 'budget'] as const
  ).map((field) => fieldWordsIn(values[field] ?? row, field))
  return { title, target, time, frequency, owners, budget }
}

/**
 * Finds each wanted row in a text, which may still have it under any version's title. A row that is to be gone is found
 * only by its title, so that a replay never deletes a neighbour in its place.
 */
export const locateRows = (
  all: readonly WantedRow[],
  version: Version,
): ReadonlyMap<WantedRow, VersionedRow> => locatedIn(all)(version)

const locatedIn = memoizeWeak((all: readonly WantedRow[]) =>
  memoizeWeak((version: Version) => search(all, version)),
)

const takesTitle = ({ base, ours, theirs }: WantedRow, old: VersionedRow | undefined): boolean =>
  base?.cells.title !== old?.cells.title &&
  [ours, theirs].some((row) => row?.cells.title === old?.cells.title)

function search(all: readonly WantedRow[], version: Version): Map<WantedRow, VersionedRow> {
  const found = new Map<WantedRow, VersionedRow>()
  const left = new Set(rowsIn(version))
  // If 踏青 became 春游 and another row became 踏青, a text without 春游 has the first row under its old title.
  const givers = all.filter(
    ({ base, what }) => what !== undefined && all.some((other) => takesTitle(other, base)),
  )
  const rounds = [
    [givers, 'title'],
    [all, 'title'],
    [all, 'elimination'],
  ] as const
  for (const [rows, weakest] of rounds)
    for (const name of ['model', 'theirs', 'ours', 'base'] as const) {
      if (left.size === 0) return found
      const probes = rows.flatMap((wanted) => {
        const row = found.has(wanted) || (!wanted.model && weakest !== 'title') ? undefined : wanted[name]
        if (row === undefined) return []
        return {
          wanted,
          block: row.block,
          kind: row.kind,
          cells: name === 'model' ? cellsOf(wanted, row) : row.cells,
        }
      })
      for (const [row, { old, by }] of probes.length > 0
        ? matchRowsWithEvidence(probes, [...left], weakest)
        : []) {
        if (old.wanted.base === undefined && by === 'elimination') continue
        found.set(old.wanted, row)
        left.delete(row)
      }
    }
  return found
}
