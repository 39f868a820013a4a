/** Divides a draft into suggestions, so that accepting only some of them cannot lose, double or mix up a row. */
import { fieldsIn } from '#shared/plan/fields.ts'
import type { Verdicts } from '#shared/plan/verdicts.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import { idsOf, ownText, sameList, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import { type Body, firstIds, hasId, isHeading } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import { rightBlocksIn, withDerived } from './derived.ts'
import { follow, isRenamedTo, type Trail, trailOf } from './follow.ts'
import { differingCells, isTable } from './revert.ts'
import { patchBetween } from './patchBetween.ts'
import { fieldsOf, hasSameValue, lineOf, type PlanRow, rowsIn, rowsOfBlock, serialsIn } from './rows.ts'
import { withRenames, withTasks } from './tasksInCells.ts'
import { withTimes } from './taskTimes.ts'
import { blockIn, type Version, Versioner } from './version.ts'

/** A draft's base, its text, and what each row of the one is in the other. */
type Draft = { versioner: Versioner; old: Version; now: Version; followed: ReadonlyMap<PlanRow, PlanRow> }

/** The cells whose words a change alters, adds or removes. */
function cellsOf({ cell, from, to }: Change): string[] {
  return cell === null ? differingCells(from.filter(isTable), to.filter(isTable)) : [cell]
}

const cellsOfRow = ({ version, block }: PlanRow): string[] =>
  blockIn(version).get(block)?.cell ? lineOf(version, block).map(({ id }) => id) : []

/** The one block that a change rewords; undefined for any other change. */
const blockOf = ({ cell, from, to, move }: Change): string | undefined =>
  cell ??
  (from.length === 1 && to.length === 1 && move.length === 0 && !from.some(isTable)
    ? firstIds(from)[0]
    : undefined)

function applied({ versioner, old }: Draft, changes: readonly Change[]): Version | undefined {
  const result = applyChanges(changes, old.tree.body)
  return 'body' in result ? versioner.withBody(old, result.body) : undefined
}

/** Leaves out each total and row number that accepting the other changes works out. */
function withoutDerived(draft: Draft, changes: Change[]): Change[] {
  const { versioner, old, now } = draft
  const derived = new Set([...serialsIn(old), ...rightBlocksIn(old)])
  const others = changes.filter((change) => !derived.has(blockOf(change) ?? ''))
  const rest = others.length < changes.length ? applied(draft, others) : undefined
  if (rest === undefined) return changes
  const [worked, wanted] = [
    blockIn(withDerived({ versioner, seen: [old], all: [] }, rest).version),
    blockIn(now),
  ]
  return changes.filter((change) => {
    const id = blockOf(change) ?? ''
    return !derived.has(id) || worked.get(id)?.text !== wanted.get(id)?.text
  })
}

/** Whether one of a block's edits, taken alone, would lose a row or give it a value that nobody wrote. */
function misleads(draft: Draft, change: Change): boolean {
  const { old, followed } = draft
  const rows = rowsOfBlock(old, blockOf(change))
  const result = rows.length > 0 ? applied(draft, [change]) : undefined
  if (result === undefined) return false
  const alone = follow(old, result)
  return rows.some((row) => {
    const [own, final] = [alone.get(row), followed.get(row)]
    if (own === undefined) return final !== undefined
    return fieldsOf(row).some((field) => [row, final ?? row].every((one) => !hasSameValue(one, own, field)))
  })
}

/** Whether rows change places in a block, or join or leave a cell. Its stops and numbers are then right only after all edits. */
function isRelisted({ old, now, followed }: Draft, id: string): boolean {
  const [before, after] = [rowsOfBlock(old, id), rowsOfBlock(now, id)]
  const kept = before.flatMap((row) => after.find((one) => one === followed.get(row)) ?? [])
  const inOrder = after.filter((row) => kept.includes(row))
  const isCell = blockIn(old).get(id)?.cell !== undefined
  return !sameList(kept, inOrder) || (isCell && [before, after].some(({ length }) => length > kept.length))
}

const differInTime = (a: PlanRow | undefined, b: PlanRow | undefined): boolean =>
  !!a && !!b && !hasSameValue(a, b, 'due')

/** Whether the edit of an item that also moves is about its time: it sets one, or the move alone gives another. */
function redates(draft: Draft, edit: Change, move: Change): boolean {
  const [edited, moved] = [edit, move].map((change) => {
    const result = applied(draft, [change])
    return result && follow(draft.old, result)
  })
  return rowsOfBlock(draft.old, blockOf(edit)).some(
    (row) => differInTime(row, edited?.get(row)) || differInTime(moved?.get(row), draft.followed.get(row)),
  )
}

/** Such a label overrides the time in the row's other cell, so a change of that cell alone gives a time that is not meant. */
const hasNewTimeLabel = (from: PlanRow, to: PlanRow): boolean =>
  differInTime(from, to) &&
  fieldsIn(blockIn(to.version).get(to.block)?.text ?? '').some(({ name }) => name === 'due')

/** By their words, a new line that is like a renamed row's old title passes for that row, and the row for a new line. */
function mistakenChanges({ followed }: Draft, changes: readonly Change[]): [edit: Change, added: Change][] {
  return [...followed].flatMap(([old, row]) => {
    const edit = changes.find(
      ({ cell, from }) => cell === null && from.some((node) => hasId(node, [old.block])),
    )
    if (edit === undefined || !isRenamedTo(old, row)) return []
    const words = blockIn(row.version).get(row.block)?.text
    const added = changes.find(
      ({ from, to }) => from.length === 0 && to.some((node) => ownText(node) === words),
    )
    return added ? [[edit, added]] : []
  })
}

function groupsOf(draft: Draft, { candidates }: Trail, changes: readonly Change[]): Change[][] {
  // A task that may have been renamed on its way counts as moved.
  const pairs = [
    ...draft.followed,
    ...[...candidates].flatMap(([from, all]) => all.map((to) => [from, to] as const)),
  ]
  const moves = pairs.flatMap(([from, to]) =>
    from.block === to.block && !hasNewTimeLabel(from, to) ? [] : [[...cellsOfRow(from), ...cellsOfRow(to)]],
  )
  const sets = new DisjointSets<Change | string>()
  const moving = new Set(moves.flat())
  for (const ids of moves) for (const id of ids) sets.union(id, ids[0] ?? id)
  for (const change of changes) for (const id of cellsOf(change)) if (moving.has(id)) sets.union(change, id)
  for (const [edit, added] of mistakenChanges(draft, changes)) sets.union(edit, added)
  for (const [id, own] of Map.groupBy(changes, blockOf)) {
    if (id === undefined) continue
    const isOne = own.length > 1 && (isRelisted(draft, id) || own.some((one) => misleads(draft, one)))
    // A section takes its months along, so its move gives no row another time.
    const move = changes.find((change) => change.move.includes(id) && !change.from.some(isHeading))
    for (const change of own) {
      if (isOne) sets.union(change, id)
      if (move && redates(draft, change, move)) sets.union(change, move)
    }
  }
  return [...Map.groupBy(changes, (change) => sets.find(change)).values()]
}

/** Of two rows that changed places, either may have passed the other. The table gives the moved one a new Yjs element. */
function rebuiltRows(old: Version, wanted: Body): string[] {
  const elements = new Set(wanted.map(({ source }) => source?.element))
  const rows = new Set<string>(rowsIn(old).map(({ block }) => block))
  return firstIds(old.tree.body.filter(({ source }) => !elements.has(source?.element))).filter((id) =>
    rows.has(id),
  )
}

/** One change that does what all of these do; null if they do not add up. A move keeps its place, and takes the new words. */
function joined(base: Body, group: readonly Change[]): Change | null {
  const move = group.find((change) => change.move.length > 0)
  const result = applyChanges(
    group.filter((change) => change !== move),
    base,
  )
  if (!('body' in result)) return null
  if (move === undefined) return patchBetween(base, result.body)
  const to = move.to.map((node) => {
    const { runs } = result.body.find((one) => hasId(one, idsOf(node))) ?? node
    return withoutSource({ ...node, runs })
  })
  const [one, all] = [[{ ...move, to }], group].map((changes) => applyChanges(changes, base))
  // The move has only the new words, so it would lose another edit, such as a block's new type.
  const addsUp = one && all && 'body' in one && 'body' in all && sameList(one.body, all.body, sameNode)
  return addsUp ? { ...move, to } : null
}

function divide(base: Body, wanted: Body, renames: Verdicts): Change[] {
  const first = changesBetween(base, wanted)
  const hasMoves = first.some(({ move }) => move.length > 0)
  const isProse = Object.keys(renames).length === 0 && first.every((change) => cellsOf(change).length === 0)
  if (first.length < 2 && !hasMoves && isProse) return first
  const versioner = new Versioner('')
  const old = versioner.read({ front: {}, body: base })
  const now = { ...versioner.withBody(old, wanted), verdicts: renames }
  const draft = { versioner, old, now, followed: follow(old, now) }
  const rebuilt = hasMoves ? rebuiltRows(old, wanted) : []
  const changes = rebuilt.length > 0 ? changesBetween(base, wanted, undefined, rebuilt) : first
  const trail = trailOf(old, now)
  return groupsOf(draft, trail, withoutDerived(draft, changes))
    .flatMap((group) => (group.length > 1 && joined(base, group)) || group)
    .map((change) => withTasks(change, old, trail.certain))
    .map((change) => withRenames(change, old, now, draft.followed))
    .map((change) => withTimes(change, old, now, () => draft.followed))
}

/** A new item follows its month's items to another month. A single one may as well have left by itself, so it is not followed. */
function withOwnMonth(change: Change): Change {
  const places = change.places?.map((place) => (place.month?.length === 1 ? { ...place, month: [] } : place))
  return places ? { ...change, places } : change
}

/**
 * `changesBetween`, except that some changes are one: a task's leaving a cell and joining another, an item's move and its
 * new date, and edits of a block of which one alone would give a row a value that nobody wrote. `renames` are the
 * draft's verdicts about the rows that it renamed or deleted.
 */
export const divideByRows = (base: Body, wanted: Body, renames: Verdicts = {}): Change[] =>
  divide(base, wanted, renames).map(withOwnMonth)
