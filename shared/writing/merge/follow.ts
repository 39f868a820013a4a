/**
 * Follows the rows of a merge's base into one side. Renaming 踏青 to 春游 in a shared cell gives the same text as deleting
 * one task and adding another, so what is certain is kept apart from what is only possible.
 */
import { FIELD_NAMES, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { allAbout, changedSince } from '#shared/plan/decisions/decisions.ts'
import { renamedTo, titleHash } from '#shared/plan/decisions/renames.ts'
import { quoteSpan } from '#shared/reading/reader/entries.ts'
import { type MatchEvidence, matchRowsWithEvidence } from '#shared/reading/reader/matchRows.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { monthCellsOf } from '../schedule/monthRows.ts'
import { WorkingCopy } from '../change/workingCopy.ts'
import {
  fieldsOfRow,
  fieldWordsIn,
  hasSameValue,
  rowsByTitle,
  type VersionedRow,
  rowsIn,
  rowsOfBlock,
  sentenceIn,
} from './rows.ts'
import type { Version } from './version.ts'

type Pairs = Map<VersionedRow, VersionedRow>

export type Trail = {
  /** What each row of the base certainly is in the side. */
  certain: Pairs
  /** What each other row may have become, the likeliest first. A row without any was deleted. */
  candidates: Map<VersionedRow, VersionedRow[]>
}

/** The notes of renames and deletions that the task table has stored in `side` since `base`. */
const notesSince = memoizeWeak((base: Version) =>
  memoizeWeak((side: Version) => allAbout('rename', changedSince(base.decisions, side.decisions))),
)

/** The title under which the table notes a row. */
export const notedTitle = ({ entry, sum }: VersionedRow): string => entry?.title ?? sum?.sum.title ?? ''

/** A row is compared with every row of the side, so its notes are followed once. */
const notedTitlesOf = memoizeWeak((side: Version) =>
  memoizeWeak((old: VersionedRow) => renamedTo(notesSince(old.version)(side), notedTitle(old))),
)

export const hasNote = (old: VersionedRow, side: Version): boolean => notedTitlesOf(side)(old).size > 0

const isNoted = (old: VersionedRow, side: Version, title: string): boolean =>
  notedTitlesOf(side)(old).has(titleHash(title))

export const isNotedAsDeleted = (old: VersionedRow, side: Version): boolean => isNoted(old, side, '')

export const isRenamedTo = (old: VersionedRow, row: VersionedRow): boolean =>
  hasNote(old, row.version) &&
  [notedTitle(row), withoutLabelled(sentenceIn(row).words), sentenceIn(row).clauses[0]].some(
    (title) => title && isNoted(old, row.version, title),
  )

/** Whether the table renamed a row that is known to be `old`. A new figure, 3次 for 一次, breaks the chain of its notes. */
export const isRenamedInTable = (old: VersionedRow, { version, cells }: VersionedRow): boolean =>
  hasNote(old, version) || notesSince(old.version)(version).some(({ to }) => to === titleHash(cells.title))

const leavesIn = memoizeWeak(({ tree }: Version) => Map.groupBy(leavesOf(tree.body), ({ id }) => id))

/** The Yjs ids of the characters of an entry's words. */
const charactersOf = memoizeWeak(({ version, block, entry }: VersionedRow): number[] => {
  const { start, end } = entry ? quoteSpan(entry) : { start: 0, end: 0 }
  return (leavesIn(version).get(block) ?? [])
    .flatMap(({ node, text }) =>
      Array.from({ length: text.length && text.length + 1 }, (_, at) => node.source?.text[at] ?? NaN),
    )
    .slice(start, end)
    .filter((id) => !Number.isNaN(id))
})

/** The cells of the tables in which a task can move to another cell: those with a cell for each month, or merged cells. */
const looseCellsIn = memoizeWeak(({ text }: Version): ReadonlySet<string> => {
  const tables = [...Map.groupBy(text.blocks, ({ cell }) => cell?.table)].flatMap(([table, cells]) => {
    const [first] = cells
    if (table === undefined || first === undefined) return []
    return cells.some(({ cell }) => cell?.rows) || monthCellsOf(new WorkingCopy(text, () => first.id), table)
      ? cells
      : []
  })
  return new Set(tables.map(({ id }) => id))
})

const isLoose = ({ entry, version, block }: VersionedRow): boolean =>
  !!entry && looseCellsIn(version).has(block)

/** Whether a row's block identifies it, as that of a numbered item does. A paragraph of three tasks identifies none. */
const ownsBlock = (row: VersionedRow): boolean =>
  !isLoose(row) && rowsOfBlock(row.version, row.block).every((one) => one === row || one.kind !== row.kind)

const namesakesIn = (version: Version, { cells }: VersionedRow): VersionedRow[] =>
  rowsByTitle(version).get(cells.title) ?? []

/** Finds `old` under another kind by its title. The cost 茶点 is the new goal 茶点, and not the new cost in its old place. */
function asOtherKind(old: VersionedRow, side: Version): VersionedRow | undefined {
  const [row, other] = namesakesIn(side, old)
  const isOnly = !other && namesakesIn(old.version, old).length === 1
  return row?.kind !== old.kind && isOnly && !hasNote(old, side) ? row : undefined
}

/**
 * Finds `old` if its title has passed to another row, the heir: 踏青 is now 春游, and 棋赛 is now 踏青. The table's note
 * leads to 春游. If the titles were retyped, `old` is the row in its own block.
 */
function afterHandover(old: VersionedRow, side: Version): VersionedRow | undefined {
  const [base, [heir]] = [old.version, namesakesIn(side, old)]
  if (heir === undefined || heir.cells === old.cells || namesakesIn(base, old).length > 1) return undefined
  const isNew = (row: VersionedRow): boolean => row.kind === old.kind && namesakesIn(base, row).length === 0
  if (hasNote(old, side)) return only(rowsIn(side), (row) => isNew(row) && isRenamedTo(old, row))
  const keepBlocks = ownsBlock(old) && ownsBlock(heir) && rowsOfBlock(base, heir.block).length > 0
  return keepBlocks ? only(rowsOfBlock(side, old.block), isNew) : undefined
}

/**
 * Finds `old` if the table gave it a title that the base has too. Notes have no order, so deleting 棋赛 and renaming 踏青
 * to 棋赛 reads like deleting 踏青. The row that is left is whichever it resembles more, by its block and then its values.
 */
function underTakenTitle(old: VersionedRow, side: Version): VersionedRow | undefined {
  if (!hasNote(old, side)) return undefined
  return only(rowsIn(side), (row) => {
    const owners = namesakesIn(old.version, row)
    if (row.kind !== old.kind || owners.length === 0 || !isRenamedTo(old, row)) return false
    // A rename may retype the 5月 of 5月踏青, so such a value counts less than a label or a cell.
    const sentence = withoutLabelled(sentenceIn(row).words)
    const likeness = (one: VersionedRow): number =>
      fieldsOfRow(row)
        .filter((field) => hasSameValue(one, row, field))
        .reduce(
          (sum, field) => sum + (sentence.includes(fieldWordsIn(row, field)) ? 1 : 2),
          one.block === row.block ? 2 * FIELD_NAMES.length + 1 : 0,
        )
    const rivals = [...owners, ...namesakesIn(old.version, old).filter((one) => one !== old)]
    return rivals.every((one) => likeness(one) < likeness(old))
  })
}

/** Whether a match of `matchRows` needs no other sign. The clause that is left of a deleted task may pass for that task. */
function isCertain(old: VersionedRow, row: VersionedRow, by: MatchEvidence): boolean {
  if (old.kind !== row.kind) return false
  if (by === 'title' || by === 'order' || isRenamedTo(old, row)) return true
  if (!old.entry) return !isNotedAsDeleted(old, row.version)
  const isNamedByNote = (one: VersionedRow): boolean =>
    namesakesIn(old.version, one).length === 0 && isRenamedTo(old, one)
  if (hasNote(old, row.version) && rowsIn(row.version).some(isNamedByNote)) return false
  const isOwn = ownsBlock(old) && ownsBlock(row)
  return isNotedAsDeleted(old, row.version) ? by === 'likeness' && isOwn : by === 'likeness' || isOwn
}

const lettersOf = ({ cells }: VersionedRow): string => cells.title.replace(/\P{L}/gu, '')

/** The signs that a row with another title is `old`, from the surest. */
const SIGNS: ((old: VersionedRow, row: VersionedRow) => boolean)[] = [
  // The table noted that 踏青 is now 春游.
  isRenamedTo,
  // 组织踏青 was retyped as 组织春游, and 组织 has kept its Yjs ids.
  (old, row) =>
    old.block === row.block &&
    !isNotedAsDeleted(old, row.version) &&
    charactersOf(old).some((id) => charactersOf(row).includes(id)),
  // Only a figure or a value in the title changed: 培训2期 is now 培训12期.
  (old, row) => lettersOf(old) !== '' && lettersOf(old) === lettersOf(row),
  (old, row) =>
    old.block === row.block && sentenceIn(old).gist !== '' && sentenceIn(old).gist === sentenceIn(row).gist,
]

/** Whether a row of another kind is `old`. The sum 预算300元 that is left of a deleted task is not, as it lacks the name. */
function isConverted(old: VersionedRow, row: VersionedRow, isGuessed: boolean): boolean {
  if (isRenamedTo(old, row) || (lettersOf(old) !== '' && lettersOf(old) === lettersOf(row))) return true
  const [name] = sentenceIn(old).clauses
  const hasName = !!name && old.block === row.block && bareWords(sentenceIn(row).words).includes(name)
  return !isNotedAsDeleted(old, row.version) && (hasName || (isGuessed && !!row.entry))
}

function only(rows: Iterable<VersionedRow>, test: (row: VersionedRow) => boolean): VersionedRow | undefined {
  const [row, other] = [...rows].filter(test)
  return other === undefined ? row : undefined
}

const mayBecome = (old: VersionedRow, row: VersionedRow): boolean =>
  old.kind === row.kind &&
  !isNotedAsDeleted(old, row.version) &&
  (old.block === row.block || (isLoose(old) && isLoose(row)))

export function trailOf(base: Version, side: Version): Trail {
  const [certain, guesses]: [Pairs, Pairs] = [new Map(), new Map()]
  const [lost, fresh] = [new Set(rowsIn(base)), new Set(rowsIn(side))]
  const pair = (old: VersionedRow, row: VersionedRow): void => {
    certain.set(old, row)
    lost.delete(old)
    fresh.delete(row)
  }
  const pairBy = (fits: (old: VersionedRow, row: VersionedRow) => boolean): void => {
    for (const old of lost) {
      const row = only(fresh, (one) => fits(old, one))
      if (row && only(lost, (one) => fits(one, row))) pair(old, row)
    }
  }
  for (const old of lost) {
    const row = asOtherKind(old, side) ?? afterHandover(old, side) ?? underTakenTitle(old, side)
    if (row && fresh.has(row)) pair(old, row)
  }
  for (const [row, { old, by }] of matchRowsWithEvidence([...lost], [...fresh]))
    if (isCertain(old, row, by)) pair(old, row)
    else guesses.set(old, row)
  for (const sign of SIGNS) pairBy((old, row) => old.kind === row.kind && sign(old, row))
  // A row has changed its kind only if none of its own kind is left for it.
  pairBy((old, row) => old.kind !== row.kind && isConverted(old, row, guesses.get(old) === row))
  const rank = (old: VersionedRow, row: VersionedRow): number =>
    2 * Number(guesses.get(old) === row) + Number(old.block === row.block)
  const candidatesOf = (old: VersionedRow): VersionedRow[] =>
    [...fresh].filter((row) => mayBecome(old, row)).sort((a, b) => rank(old, b) - rank(old, a))
  const open = [...lost].filter(({ entry }) => entry)
  return { certain, candidates: new Map(open.map((old) => [old, candidatesOf(old)])) }
}

/** Pairs `old` with the first of its candidates that no other row has taken. */
export function guess(
  pairs: Pairs,
  { candidates }: Trail,
  old: VersionedRow,
  { inItsBlock = false } = {},
): void {
  const taken = new Set(pairs.values())
  const row = candidates.get(old)?.find((one) => !taken.has(one) && (!inItsBlock || one.block === old.block))
  if (row) pairs.set(old, row)
}

/** What each row of `base` most likely is in `side`. */
export function matchingRowsIn(base: Version, side: Version): Pairs {
  const trail = trailOf(base, side)
  for (const old of trail.candidates.keys()) guess(trail.certain, trail, old)
  return trail.certain
}
