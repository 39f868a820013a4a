/** Applies an earlier change to the current text: by a three-way merge, or not at all. See docs/develop/merging.md. */
import type * as Y from 'yjs'
import { wordDifference } from '#shared/plan/wordDifference.ts'
import { spliced } from '../arrays.ts'
import { describe } from '../merging/conflict.ts'
import { findBlocks, type Found } from './findBlocks.ts'
import { keepListsConsecutive } from '../merging/listNumbers.ts'
import { mergeTrees } from '../merging/merge.ts'
import { addTo, at, idsOf, type Node, sameList, sameNode } from '../node.ts'
import { findObstacles } from './obstacles.ts'
import { type Body, firstIds, hasId, isHeading, monthsOf } from '../outline.ts'
import { findPlace, isLost, leavesNeighbours, placeBehind } from './place.ts'
import { followMonth, keepMonthHeadings } from './months.ts'
import { relocatesWords } from './relocation.ts'
import type { Change, Place } from '../storedChange.ts'
import { readTree } from '../tree.ts'
import { writeTree } from '../write.ts'

/** `missing`: what it changes, or its place, was deleted. `changed`: the same words were edited, and read `current`. */
type Obstacle = { outcome: 'missing' | 'changed'; current: string }
export type ChangeResult =
  | { outcome: 'applied' | 'unchanged'; body: Body }
  /** `forced` is the body if the change overrides what is in its way; null if it has no place. */
  | (Obstacle & { forced: Body | null })

type Attempt = { body: Body; obstacle: Obstacle | null }

const MISSING: Obstacle = { outcome: 'missing', current: '' }
const changed = (nodes: Body): Obstacle => ({ outcome: 'changed', current: describe(nodes) })

/** Whether the merge adds the change's new words or blocks although the text has them: it was applied before, and edited since. */
function repeatsWords(from: Body, to: Body, current: Body, merged: Body): boolean {
  const added = firstIds(to.filter((node) => !from.some((old) => hasId(old, idsOf(node)))))
  const [wanted = '', now = '', result = ''] = [to, current, merged].map(describe)
  if (result !== now && current.some((node) => hasId(node, added)) && from.length > 0) return true
  const doubled = result.match(/(\p{P}?\p{L}{2,20})\1/gu) ?? []
  if (doubled.some((words) => !wanted.includes(words) && !now.includes(words))) return true
  // Clause by clause, because the punctuation may have been converted.
  const clauses = wordDifference(describe(from), wanted).flatMap(({ kind, text }) =>
    kind === 'added' ? [text, ...text.split(/\p{P}/u)] : [],
  )
  return clauses.some((text) => {
    const count = (within: string): number => within.split(text).length
    return /\p{L}/u.test(text) && text.length > 1 && count(now) >= count(wanted) && count(result) > count(now)
  })
}

/** The found blocks with the change. Where it clashes with a later edit, it wins, and that is an obstacle. */
function mergeFound({ blocks, context }: Found, from: Body, to: Body): Attempt {
  const [base, wanted, current] = [[...context, ...from], [...context, ...to], blocks]
  const merge = (ours: Body, theirs: Body) =>
    mergeTrees({ front: {}, body: base }, { front: {}, body: ours }, { front: {}, body: theirs })
  const { tree, conflicts } = merge(wanted, current)
  const isClean = conflicts.every(({ kind }) => kind === 'position')
  const body = isClean ? tree.body : merge(current, wanted).tree.body
  if (from.length > 0 && to.length > 0 && blocks.length === 0) return { body, obstacle: MISSING }
  return { body, obstacle: isClean && !repeatsWords(base, wanted, current, body) ? null : changed(blocks) }
}

/** Neighbours are replaced as a whole. Otherwise each merged block goes where its current version is, and any other behind the one before it. */
function replaceBlocks(body: Body, blocks: Body, merged: Body): Node[] {
  const start = body.findIndex((node) => node === blocks[0])
  if (start >= 0 && body[start + blocks.length - 1] === blocks.at(-1))
    return spliced(body, start, blocks.length, merged)
  const replacements = new Map<Node | undefined, Node[]>(blocks.map((node) => [node, []]))
  let slot = blocks[0]
  for (const node of merged) {
    slot = blocks.find((old) => hasId(old, idsOf(node))) ?? slot
    addTo(replacements, slot, node)
  }
  return body.flatMap((node) => replacements.get(node) ?? node)
}

/** What a place receives: its blocks with what was split off them, or all that moved sections hold by now. */
function runOf(place: Place, merged: Body, body: Body, { from, to, move }: Change): Body {
  // A conflict over a position names its blocks without holding them.
  if (to.length === 0) return body.filter((node) => hasId(node, place.blocks))
  const named = [...from, ...to].flatMap(idsOf)
  const movesSection = place.isSection === true && move.includes(at(place.blocks, 0))
  let isInside = false
  const run = (movesSection ? body : merged).filter((node) => {
    if (movesSection ? isHeading(node) : hasId(node, named)) isInside = hasId(node, place.blocks)
    return isInside
  })
  return place.blocks.length === 0 ? merged : run
}

/** Whether a colleague has added the same blocks at that spot. */
function isThere(body: Body, position: number, run: Body, { above }: Place): boolean {
  const others = body.slice(Math.max(0, position - run.length), position)
  const isSame = describe(others) === describe(run) && monthsOf(others[0]) === monthsOf(run[0])
  return isSame && !others.some((node) => hasId(node, above))
}

function applyToBlocks(body: Body, change: Change): Attempt {
  const { from, move, after } = change
  const found = findBlocks(body, change)
  // A conflict's patch, or a suggestion of an earlier release, names only the blocks above it.
  const isAbsent = found.blocks.length === 0 && change.to.length > 0
  const loose = isAbsent ? firstIds(change.to) : move
  const others = body.filter((node) => !found.blocks.includes(node) || hasId(node, after))
  const places = change.places ?? (isAbsent || move.length > 0 ? [placeBehind(others, after, loose)] : [])
  const to = change.to.map((node) => followMonth(node, places, from, body))
  const merged = mergeFound(found, from, to)
  const inTheWay = findObstacles(body, found, change)
  let obstacle =
    merged.obstacle ?? (inTheWay.length > 0 ? changed([...new Set([...found.blocks, ...inTheWay])]) : null)
  let result = replaceBlocks(body, found.blocks, merged.body)
  // A change that orders its blocks without naming places cannot tell where a colleague's block among them belongs.
  const written = result.filter((node) => merged.body.includes(node))
  if (places.length === 0 && !sameList(written, merged.body)) obstacle ??= changed(found.blocks)
  for (const place of places) {
    const run = runOf(place, merged.body, result, change)
    const isNew = from.length === 0 && to.length > 0
    if (run.length === 0 && move.length > 0) obstacle ??= MISSING
    if (run.length === 0 || (isNew && found.blocks.length > 0)) continue
    const stands = body.some((node) => hasId(node, place.blocks)) ? result.indexOf(at(run, 0)) : -1
    result = result.filter((node) => !run.includes(node))
    const position = findPlace(result, place, at(run, 0), stands)
    if (isNew && isThere(result, position, run, place)) continue
    if (isLost(result, place)) obstacle ??= MISSING
    result = spliced(result, position, 0, run)
    if (leavesNeighbours(body, result, place)) obstacle ??= changed(found.blocks)
  }
  // On its own base a change gives what was wanted.
  const isEdited = !sameList(from, found.blocks, sameNode)
  if (
    isEdited &&
    relocatesWords(change, { body, blocks: found.blocks }, { body: result, blocks: merged.body })
  )
    obstacle ??= changed(found.blocks)
  return { body: keepMonthHeadings(body, result, to), obstacle }
}

/** Null if no cell has the change's id. */
function applyToCell(nodes: Body, change: Change): Attempt | null {
  for (const [index, node] of nodes.entries()) {
    const attempt = (node.attrs['id'] === change.cell ? applyToBlocks : applyToCell)(node.children, change)
    if (attempt !== null) return { ...attempt, body: nodes.with(index, { ...node, children: attempt.body }) }
  }
  return null
}

/** Applies all of the changes, or says what is in the way of the first that does not apply. */
export function applyChanges(changes: readonly Change[], current: Body): ChangeResult {
  let body = current
  let obstacle: Obstacle | null = null
  for (const change of changes) {
    const attempt =
      change.cell === null ? keepListsConsecutive(body, change, applyToBlocks) : applyToCell(body, change)
    if (attempt === null) return { ...MISSING, forced: null }
    body = attempt.body
    obstacle ??= attempt.obstacle ?? (change.isContested ? changed(change.from) : null)
  }
  if (obstacle !== null) return { ...obstacle, forced: body }
  return { outcome: sameList(current, body, sameNode) ? 'unchanged' : 'applied', body }
}

/** `applyChanges` on a document. With `force`, the changes override what is in their way. */
export function writeChanges(doc: Y.Doc, changes: readonly Change[], { force = false } = {}): ChangeResult {
  const tree = readTree(doc)
  let result = applyChanges(changes, tree.body)
  if (force && 'forced' in result && result.forced !== null)
    result = { outcome: 'applied', body: result.forced }
  if (result.outcome === 'applied') writeTree(doc, { ...tree, body: result.body })
  return result
}
