/**
 * Follows the rows of a merge's base into one side. A row that shares its block or its table with others may have been
 * renamed, moved and replaced in ways that give the same text, so a guess is kept apart from what is certain.
 */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { endsAt, isRenamedKey, leadsTo, startsFrom } from '#shared/plan/verdicts.ts'
import { quoteSpan } from '#shared/reading/reader/fields/spans.ts'
import { matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { monthCellsOf } from '../monthRows.ts'
import { WorkingCopy } from '../workingCopy.ts'
import { type PlanRow, rowsIn, sentenceIn } from './rows.ts'
import { blockIn, type Version } from './version.ts'

type Pairs = Map<PlanRow, PlanRow>

export type Trail = {
  /** What each row of the base certainly is in the side. */
  certain: Pairs
  /** What each other row may have become, the likeliest first. A row that has neither was deleted. */
  candidates: Map<PlanRow, PlanRow[]>
}

/** The Yjs id of each character of a block's text. */
const charactersIn = memoizeWeak(({ tree }: Version) => {
  const leaves = Map.groupBy(leavesOf(tree.body), ({ id }) => id)
  return (block: string): (number | undefined)[] =>
    (leaves.get(block) ?? []).flatMap(({ node, text }) =>
      Array.from({ length: text.length && text.length + 1 }, (_, at) => node.source?.text[at]),
    )
})

const idsAt = ({ version, block }: PlanRow, from: number, to: number): number[] =>
  charactersIn(version)(block)
    .slice(from, to)
    .filter((id): id is number => id !== undefined && !Number.isNaN(id))

const wordsOf = memoizeWeak((row: PlanRow): number[] => {
  const { start, end } = row.entry ? quoteSpan(row.entry) : { start: 0, end: 0 }
  return idsAt(row, start, end)
})

/** The brackets behind an entry's words. They may hold the fields of the tasks before it too. */
const tailOf = memoizeWeak((row: PlanRow): number[] => {
  const { end } = row.entry ? quoteSpan(row.entry) : { end: 0 }
  const rest = blockIn(row.version).get(row.block)?.text.slice(end) ?? ''
  return idsAt(row, end, end + (/^[（(][^（()）]*/u.exec(rest)?.[0].length ?? 0))
})

/** The id of the character before an entry: the end of its number, or the stop behind the one before it. */
const jointOf = (row: PlanRow): number | undefined =>
  row.entry && idsAt(row, Math.max(0, row.entry.start - 1), row.entry.start)[0]

const tableOf = ({ version, block }: PlanRow): number | undefined => blockIn(version).get(block)?.cell?.table

/** How each table holds its tasks, if not in rows that keep their cells: a month's in one cell, or among merged cells. */
const layoutsIn = memoizeWeak((version: Version) => {
  const layouts = new Map<number | undefined, 'monthCells' | 'merged'>()
  const tables = Map.groupBy(version.text.blocks, ({ cell }) => cell?.table)
  for (const [table, [first, ...others]] of tables) {
    if (table === undefined || first === undefined) continue
    if (monthCellsOf(new WorkingCopy(version.text, () => first.id), table)) layouts.set(table, 'monthCells')
    else if (others.some(({ cell }) => cell?.rows)) layouts.set(table, 'merged')
  }
  return layouts
})

const layoutOf = (row: PlanRow): 'monthCells' | 'merged' | undefined =>
  row.kind === 'cost' || tableOf(row) === undefined ? undefined : layoutsIn(row.version).get(tableOf(row))

/** The rows with which a row can change places while their blocks stay, itself included. */
const matesOf = (row: PlanRow): PlanRow[] =>
  rowsIn(row.version).filter(
    (one) =>
      one.kind === row.kind &&
      (one.block === row.block ||
        (layoutOf(row) === 'merged' && tableOf(one) === tableOf(row) && one.cells.time === row.cells.time)),
  )

/** Whether `row` has the place of `old` among rows that have all stayed where they were. */
function hasPlaceOf(old: PlanRow, row: PlanRow, certain: Pairs): boolean {
  const [before, after] = [matesOf(old), matesOf(row)]
  const isStill = (one: PlanRow, at: number): boolean =>
    (one === old ? row : certain.get(one)) === after[at] && one.block === after[at]?.block
  if (!before.every(isStill)) return false
  // A new task joins a month's cell at its end, which is also where a deleted one may have been.
  if (layoutOf(old) !== 'monthCells' || old !== before.at(-1)) return true
  return jointOf(old) !== undefined && jointOf(old) === jointOf(row)
}

/** Whether two rows of different versions are in one table. */
function shareTable(old: PlanRow, row: PlanRow): boolean {
  const [table, blocks] = [tableOf(old), blockIn(row.version)]
  const kept = old.version.text.blocks.find(({ id, cell }) => cell && cell.table === table && blocks.has(id))
  return kept !== undefined && blocks.get(kept.id)?.cell?.table === tableOf(row)
}

/** Outside the tables that move words between cells, a row keeps its block. */
const mayBecome = (old: PlanRow, row: PlanRow): boolean =>
  old.kind === row.kind &&
  (old.block === row.block || ((layoutOf(old) ?? layoutOf(row)) !== undefined && shareTable(old, row)))

const sharing =
  (partOf: (row: PlanRow) => number[]) =>
  (old: PlanRow, row: PlanRow): boolean =>
    old.block === row.block && partOf(old).some((id) => partOf(row).includes(id))

/** The only one of `rows` that passes a test. */
function only(rows: Iterable<PlanRow>, test: (row: PlanRow) => boolean): PlanRow | undefined {
  const [row, other] = [...rows].filter(test)
  return other === undefined ? row : undefined
}

const renamesIn = memoizeWeak(({ verdicts }: Version) => Object.keys(verdicts).filter(isRenamedKey))

/** Whether the table gave a row this title in `side`. The title '' means that it deleted the row. */
function isRenamed({ entry, version }: PlanRow, side: Version, title: string): boolean {
  const keys = renamesIn(side).filter((key) => !(key in version.verdicts))
  return keys.length > 0 && leadsTo(keys, entry?.title ?? '', title)
}

export const isDeleted = (old: PlanRow, side: Version): boolean => isRenamed(old, side, '')

/** Whether the table renamed or deleted a row in `side`, whatever became of it. */
export const hasTitleVerdict = ({ entry, version }: PlanRow, side: Version): boolean =>
  renamesIn(side).some((key) => !!entry && !(key in version.verdicts) && startsFrom(key, entry.title ?? ''))

export const isRenamedTo = (old: PlanRow, row: PlanRow): boolean =>
  renamesIn(row.version).length > 0 &&
  [row.entry?.title ?? '', withoutLabelled(sentenceIn(row).words)].some(
    (title) => title !== '' && isRenamed(old, row.version, title),
  )

/** Whether a rename began at `old` or ended at `row`. A new figure in words (二十家) may have broken the link between them. */
export const mayBeRenamedTo = (old: PlanRow, row: PlanRow): boolean =>
  old.kind === 'goal' &&
  /[一二两三四五六七八九十百]/u.test(old.cells.title) &&
  renamesIn(row.version).some(
    (key) =>
      !(key in old.version.verdicts) &&
      !endsAt(key, '') &&
      (startsFrom(key, old.cells.title) || endsAt(key, row.cells.title)),
  )

/** Whether the table deleted `old`, or gave it the title of another row than this one. */
function isOtherByVerdict(old: PlanRow, row: PlanRow, by: string): boolean {
  // A like row in its own block has outlived a third member's deletion, which is still a conflict.
  const hasStayed = by === 'likeness' && old.block === row.block && ![old, row].some(isShared)
  return (
    (isDeleted(old, row.version) && !hasStayed) ||
    (!isRenamedTo(old, row) && rowsIn(row.version).some((other) => isRenamedTo(old, other)))
  )
}

type Evidence = (old: PlanRow, row: PlanRow, certain: Pairs) => boolean

/** A row's deletion may have been undone, or have lost a conflict, so its verdict only rules out this weaker evidence. */
const ifNear =
  (shows: Evidence): Evidence =>
  (old, row, certain) =>
    mayBecome(old, row) && !isDeleted(old, row.version) && shows(old, row, certain)

const lettersOf = ({ cells }: PlanRow): string => cells.title.replace(/\P{L}/gu, '')

const hasSameGist = (old: PlanRow, row: PlanRow): boolean =>
  sentenceIn(old).gist !== '' && sentenceIn(old).gist === sentenceIn(row).gist

/** What shows that a row with another title is `old`, from the surest. An owner does not, as she has many tasks. */
const EVIDENCE: Evidence[] = [
  isRenamedTo,
  sharing(wordsOf),
  (old, row) => lettersOf(old) !== '' && lettersOf(old) === lettersOf(row),
  (old, row) => old.block === row.block && hasSameGist(old, row),
  ifNear((old, row) => lettersOf(old) !== '' && lettersOf(row).includes(lettersOf(old))),
  ifNear((old, row) => old.cells.budget !== '' && old.cells.budget === row.cells.budget),
  ifNear((old, row) => !layoutOf(old) && old.cells.time !== '' && old.cells.time === row.cells.time),
  ifNear(sharing(tailOf)),
  ifNear(hasPlaceOf),
]

/** Any other row is known by its block, as a sum is. */
const isShared = (row: PlanRow): boolean => layoutOf(row) !== undefined || matesOf(row).length > 1

/** Whether a sum was left out beside `old`. It only became a row when that entry went. */
const wasBeside = (old: PlanRow, { sum }: PlanRow): boolean =>
  sum?.role === 'leftOut' && !!old.entry && old.entry.amount?.value !== sum.sum.amount.value

export function trailOf(base: Version, side: Version): Trail {
  const certain: Pairs = new Map()
  const guesses: Pairs = new Map()
  for (const [row, { old, by }] of matchRowsWithEvidence(rowsIn(base), rowsIn(side))) {
    const isLike = by !== 'title' && by !== 'order' && old.entry !== undefined
    const isGuess =
      isLike && (isOtherByVerdict(old, row, by) || (by !== 'likeness' && [old, row].some(isShared)))
    const isDoubtful = old.kind !== row.kind || isGuess
    ;(isDoubtful ? guesses : certain).set(old, row)
  }
  const taken = new Set(certain.values())
  const lost = new Set(rowsIn(base).filter((row) => !certain.has(row)))
  const fresh = new Set(rowsIn(side).filter((row) => !taken.has(row)))
  const pair = (old: PlanRow, row: PlanRow): void => {
    certain.set(old, row)
    lost.delete(old)
    fresh.delete(row)
  }
  for (const shows of EVIDENCE) {
    const fits = (old: PlanRow, row: PlanRow): boolean =>
      !!old.entry && old.kind === row.kind && shows(old, row, certain)
    for (const old of lost) {
      const row = only(fresh, (one) => fits(old, one))
      if (row && only(lost, (one) => fits(one, row)) === old) pair(old, row)
    }
  }
  // A row has changed its kind only if none of its own kind is left for it.
  for (const [old, row] of guesses)
    if (old.kind !== row.kind && lost.has(old) && fresh.has(row) && !wasBeside(old, row)) pair(old, row)
  const rank = (old: PlanRow, row: PlanRow): number =>
    2 * Number(guesses.get(old) === row) + Number(old.block === row.block)
  // A third member's deletion leaves its verdict while it is a conflict, and the row may then have been renamed.
  const isPossible = (old: PlanRow, row: PlanRow): boolean =>
    mayBecome(old, row) && (!isDeleted(old, side) || mayBeRenamedTo(old, row))
  const candidatesOf = (old: PlanRow): PlanRow[] =>
    [...fresh].filter((row) => isPossible(old, row)).sort((a, b) => rank(old, b) - rank(old, a))
  const open = [...lost].filter(({ entry }) => entry)
  return { certain, candidates: new Map(open.map((old) => [old, candidatesOf(old)])) }
}

/** Adds to `pairs` the first of a row's candidates that no other row has. */
export function guess(pairs: Pairs, { candidates }: Trail, old: PlanRow, { inItsBlock = false } = {}): void {
  const taken = new Set(pairs.values())
  const row = candidates.get(old)?.find((one) => !taken.has(one) && (!inItsBlock || one.block === old.block))
  if (row) pairs.set(old, row)
}

/** What each row of `base` most likely is in `side`. */
export function follow(base: Version, side: Version): Pairs {
  const trail = trailOf(base, side)
  for (const old of trail.candidates.keys()) guess(trail.certain, trail, old)
  return trail.certain
}
