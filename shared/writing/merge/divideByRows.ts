/** Divides a draft into suggestions, so that accepting only some of them cannot lose, double or mix up a row. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { bodyAfter } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import { idsOf, ownText, sameList, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import { type Body, firstIds, hasId, isHeading } from '#shared/text/merge/outline.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { rightBlocksIn, withDerived } from './derived.ts'
import { matchingRowsIn, isRenamedTo, type Trail, trailOf } from './follow.ts'
import { differingCells, isTable } from './revert.ts'
import { patchBetween } from './patchBetween.ts'
import {
  fieldsOfRow,
  hasSameValue,
  type RowPairs,
  versionLineOf,
  type VersionedRow,
  rowsIn,
  rowsOfBlock,
  serialsIn,
} from './rows.ts'
import { withRenames, withTasks } from './tasksInCells.ts'
import { withTimes } from './taskTimes.ts'
import { blocksByIdIn, type Version, Versioner } from './version.ts'

/** A draft's base, its text, and what each row of the one is in the other. */
type Draft = {
  versioner: Versioner
  old: Version
  now: Version
  followed: RowPairs
}

/** The cells whose words a change alters, adds or removes. */
function cellsOf({ cell, from, to }: StoredChange): string[] {
  return cell === null ? differingCells(from.filter(isTable), to.filter(isTable)) : [cell]
}

const cellsOfRow = ({ version, block }: VersionedRow): string[] =>
  blocksByIdIn(version).get(block)?.cell ? versionLineOf(version, block).map(({ id }) => id) : []

/** The one block that a change rewords; undefined for any other change. */
const blockOf = ({ cell, from, to, move }: StoredChange): string | undefined =>
  cell ??
  (from.length === 1 && to.length === 1 && move.length === 0 && !from.some(isTable)
    ? firstIds(from)[0]
    : undefined)

function applied({ versioner, old }: Draft, changes: readonly StoredChange[]): Version | undefined {
  const body = bodyAfter(changes, old.tree.body)
  return body ? versioner.withBody(old, body) : undefined
}

/** Leaves out the changes of totals and 序号 that accepting the others works out. A new price needs no suggestion for its 合计. */
function withoutDerived(draft: Draft, changes: StoredChange[]): StoredChange[] {
  const { versioner, old, now } = draft
  const derived = new Set([...serialsIn(old), ...rightBlocksIn(old)])
  const others = changes.filter((change) => !derived.has(blockOf(change) ?? ''))
  const rest = others.length < changes.length ? applied(draft, others) : undefined
  if (rest === undefined) return changes
  const [worked, wanted] = [
    blocksByIdIn(withDerived({ versioner, seen: [old], all: [] }, rest).version),
    blocksByIdIn(now),
  ]
  return changes.filter((change) => {
    const id = blockOf(change) ?? ''
    return !derived.has(id) || worked.get(id)?.text !== wanted.get(id)?.text
  })
}

/** What the rows become by one change alone; undefined if it does not apply. */
type Alone = (change: StoredChange) => RowPairs | undefined

/** Each try reads the whole plan, so the changes of a round share one. They must be of different blocks. */
function tryInRounds(draft: Draft, rounds: readonly (readonly StoredChange[])[]): Alone {
  const roundOf = new Map(rounds.flatMap((round) => round.map((change) => [change, round] as const)))
  const rowsAfter = memoizeWeak((changes: readonly StoredChange[]) => {
    const result = applied(draft, changes)
    return result && matchingRowsIn(draft.old, result)
  })
  return (change) => rowsAfter(roundOf.get(change) ?? [change]) ?? rowsAfter([change])
}

/** Whether one edit alone would lose a row, or give it a value that nobody wrote, as deleting 6月 does without its （时间：6月）. */
function misleads({ old, followed }: Draft, change: StoredChange, rowsAfter: Alone): boolean {
  const rows = rowsOfBlock(old, blockOf(change))
  const alone = rows.length > 0 ? rowsAfter(change) : undefined
  if (alone === undefined) return false
  return rows.some((row) => {
    const [own, final] = [alone.get(row), followed.get(row)]
    if (own === undefined) return final !== undefined
    return fieldsOfRow(row).some((field) =>
      [row, final ?? row].every((one) => !hasSameValue(one, own, field)),
    )
  })
}

/** Whether rows change places in a block, or join or leave a cell. Its commas and its 1. 2. 3. are then right only after all edits. */
function isRelisted({ old, now, followed }: Draft, id: string): boolean {
  const [before, after] = [rowsOfBlock(old, id), rowsOfBlock(now, id)]
  const kept = before.flatMap((row) => after.find((one) => one === followed.get(row)) ?? [])
  const inOrder = after.filter((row) => kept.includes(row))
  const isCell = blocksByIdIn(old).get(id)?.cell !== undefined
  return !sameList(kept, inOrder) || (isCell && [before, after].some(({ length }) => length > kept.length))
}

const differInTime = (a: VersionedRow | undefined, b: VersionedRow | undefined): boolean =>
  !!a && !!b && !hasSameValue(a, b, 'due')

/** Whether an edit of a moved item is about its time, as when it moves from May to June and its 5月8日 becomes 6月8日. */
function redates(draft: Draft, edit: StoredChange, move: StoredChange, rowsAfter: Alone): boolean {
  const [edited, moved] = [edit, move].map(rowsAfter)
  return rowsOfBlock(draft.old, blockOf(edit)).some(
    (row) => differInTime(row, edited?.get(row)) || differInTime(moved?.get(row), draft.followed.get(row)),
  )
}

/** Whether a table's task got a new time in a label. （时间：6月8日） overrides its month's cell, so both cells must change together. */
const hasNewTimeLabel = (from: VersionedRow, to: VersionedRow): boolean =>
  differInTime(from, to) &&
  fieldsIn(blocksByIdIn(to.version).get(to.block)?.text ?? '').some(({ name }) => name === 'due')

/** Pairs the changes that confuse two rows. If 青年歌会 is renamed 游园 and 老年歌会 is added, the words take 游园 for the new line. */
function mistakenChanges(
  { followed }: Draft,
  changes: readonly StoredChange[],
): [edit: StoredChange, added: StoredChange][] {
  return [...followed].flatMap(([old, row]) => {
    if (!isRenamedTo(old, row)) return []
    const edit = changes.find(
      ({ cell, from }) => cell === null && from.some((node) => hasId(node, [old.block])),
    )
    const words = blocksByIdIn(row.version).get(row.block)?.text
    const added = changes.find(
      ({ from, to }) => from.length === 0 && to.some((node) => ownText(node) === words),
    )
    return edit && added ? [[edit, added]] : []
  })
}

/** For each task that moves within a table, the cells that it leaves and joins. */
function movesOf(draft: Draft, { candidates }: Trail): string[][] {
  // A task that may have been renamed on its way counts as moved.
  const pairs = [
    ...draft.followed,
    ...[...candidates].flatMap(([from, all]) => all.map((to) => [from, to] as const)),
  ]
  return pairs.flatMap(([from, to]) =>
    from.block === to.block && !hasNewTimeLabel(from, to) ? [] : [[...cellsOfRow(from), ...cellsOfRow(to)]],
  )
}

/** The edits of each block that hold only together, or only with that block's move. */
function linksInBlocks(draft: Draft, changes: readonly StoredChange[]): StoredChange[][] {
  // A section takes its months along, so its move gives no row another time.
  const moves = changes.filter(({ move, from }) => move.length > 0 && !from.some(isHeading))
  const blocks = [...Map.groupBy(changes, blockOf)].flatMap(([id, own]) => {
    const move = moves.find((change) => id && change.move.includes(id))
    return id && (own.length > 1 || move) ? { id, own, move } : []
  })
  const length = blocks.reduce((most, { own }) => Math.max(most, own.length), 0)
  const rowsAfter = tryInRounds(draft, [
    ...Array.from({ length }, (_, at) => blocks.flatMap(({ own }) => own[at] ?? [])),
    [...new Set(blocks.flatMap(({ move }) => move ?? []))],
  ])
  return blocks.flatMap(({ id, own, move }) => {
    const isOne =
      own.length > 1 && (isRelisted(draft, id) || own.some((one) => misleads(draft, one, rowsAfter)))
    return [
      isOne ? own : [],
      move ? [move, ...own.filter((one) => redates(draft, one, move, rowsAfter))] : [],
    ]
  })
}

function groupsOf(draft: Draft, trail: Trail, changes: readonly StoredChange[]): StoredChange[][] {
  const moves = movesOf(draft, trail)
  const moving = new Set(moves.flat())
  const links = [
    ...moves,
    ...changes.map((change) => [change, ...cellsOf(change).filter((id) => moving.has(id))]),
    ...mistakenChanges(draft, changes),
    ...linksInBlocks(draft, changes),
  ]
  const sets = new DisjointSets<StoredChange | string>()
  for (const link of links) for (const one of link) sets.union(one, link[0] ?? one)
  return [...Map.groupBy(changes, (change) => sets.find(change)).values()]
}

/** The rows that the table moved, known by their new Yjs elements. When A and B change places, the words do not show which moved. */
function rebuiltRows(old: Version, wanted: Body): string[] {
  const elements = new Set(wanted.map(({ source }) => source?.element))
  const rows = new Set<string>(rowsIn(old).map(({ block }) => block))
  return firstIds(old.tree.body.filter(({ source }) => !elements.has(source?.element))).filter((id) =>
    rows.has(id),
  )
}

/** Joins a group of changes into one; null if no single change gives the same text. */
function joined(base: Body, group: readonly StoredChange[]): StoredChange | null {
  const move = group.find((change) => change.move.length > 0)
  const body = bodyAfter(
    group.filter((change) => change !== move),
    base,
  )
  if (body === null) return null
  if (move === undefined) return patchBetween(base, body)
  const to = move.to.map((node) => {
    const { runs } = body.find((one) => hasId(one, idsOf(node))) ?? node
    return withoutSource({ ...node, runs })
  })
  const [one, all] = [[{ ...move, to }], group].map((changes) => bodyAfter(changes, base))
  // The joined move carries only new words, so it would lose another edit, such as a block's new type.
  const addsUp = one && all && sameList(one, all, sameNode)
  return addsUp ? { ...move, to } : null
}

function divide(base: Body, wanted: Body, renames: Decisions): StoredChange[] {
  const first = changesBetween(base, wanted)
  const hasMoves = first.some(({ move }) => move.length > 0)
  const isProse = Object.keys(renames).length === 0 && first.every((change) => cellsOf(change).length === 0)
  if (first.length < 2 && !hasMoves && isProse) return first
  const versioner = new Versioner('')
  const old = versioner.read({ front: {}, body: base })
  const now = { ...versioner.withBody(old, wanted), decisions: renames }
  const draft = { versioner, old, now, followed: matchingRowsIn(old, now) }
  const rebuilt = hasMoves ? rebuiltRows(old, wanted) : []
  const changes = rebuilt.length > 0 ? changesBetween(base, wanted, undefined, rebuilt) : first
  const trail = trailOf(old, now)
  return groupsOf(draft, trail, withoutDerived(draft, changes))
    .flatMap((group) => (group.length > 1 && joined(base, group)) || group)
    .map((change) => withTasks(change, old, trail.certain))
    .map((change) => withRenames(change, old, now, draft.followed))
    .map((change) => withTimes(change, old, now, () => draft.followed))
}

/** Keeps a suggested item in its month if that month had one other item. A colleague who moves that item may mean only it. */
function withOwnMonth(change: StoredChange): StoredChange {
  const places = change.places?.map((place) => (place.month?.length === 1 ? { ...place, month: [] } : place))
  return places ? { ...change, places } : change
}

/**
 * `changesBetween`, except that some changes are one: a task's leaving a cell and joining another, an item's move and its
 * new date, and edits of a block of which one alone would give a row a value that nobody wrote. `renames` are the
 * draft's decisions about the rows that it renamed or deleted.
 */
export const divideByRows = (base: Body, wanted: Body, renames: Decisions = {}): StoredChange[] =>
  divide(base, wanted, renames).map(withOwnMonth)
