/** Applies an earlier change to the current text: by a three-way merge, or not at all. See docs/develop/merging.md. */
import { describe } from '../merging/conflict.ts'
import { haveSameLines, keepListsConsecutive } from '../merging/listNumbers.ts'
import { type Attrs, sameList, sameNode } from '../node.ts'
import type { Body } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'
import { CLASHES } from './clashes.ts'
import type { Guard } from './guard.ts'
import { MISPLACEMENTS, ORDER, PASSING } from './misplacement.ts'
import { keepMonthHeadings } from './months.ts'
import { blocksInTheWay, OBSTACLES } from './obstacles.ts'
import { RELOCATIONS } from './relocation.ts'
import { type Trial, tryChange } from './trial.ts'

/** `missing`: what it changes, or its place, was deleted. `changed`: the same words were edited, and read `current`. */
type Obstacle = { outcome: 'missing' | 'changed'; current: string }
export type ChangeResult =
  | { outcome: 'applied' | 'unchanged'; body: Body }
  /** `forced` is the body if the change overrides what is in its way; null if it has no place. */
  | (Obstacle & { forced: Body | null })

type Attempt = { body: Body; obstacle: Obstacle | null }

const MISSING: Obstacle = { outcome: 'missing', current: '' }
const changed = (nodes: Body): Obstacle => ({ outcome: 'changed', current: describe(nodes) })

/** The guards that stop a change, in order. The first decides the outcome. */
export function* guardsAgainst(trial: Trial): Generator<Guard<never>> {
  for (const guard of [...CLASHES, ...OBSTACLES, ORDER, PASSING]) if (guard.stops(trial)) yield guard
  for (const placement of trial.placements)
    yield* MISPLACEMENTS.filter(({ stops }) => stops({ ...placement, body: trial.body }))
  yield* RELOCATIONS.filter(({ stops }) => stops(trial))
}

function obstacleOf(trial: Trial): Obstacle | null {
  const [guard] = guardsAgainst(trial)
  if (guard === undefined) return null
  if (guard.outcome === 'missing') return MISSING
  return changed(OBSTACLES.some((one) => one === guard) ? blocksInTheWay(trial) : trial.blocks)
}

function applyToBlocks(body: Body, change: StoredChange): Attempt {
  const trial = tryChange(body, change)
  return { body: keepMonthHeadings(body, trial.result, trial.to), obstacle: obstacleOf(trial) }
}

/**
 * Rewords one block that is still as the change found it. There is nothing to merge, to guard or to renumber, each of
 * which would go through the whole text. Null for any other change.
 */
function rewordUntouched(body: Body, { from, to, move, places }: StoredChange): Attempt | null {
  const [[old], [wanted]] = [from, to]
  if (!old || !wanted || from.length + to.length > 2 || move.length > 0 || places !== undefined) return null
  const id = old.attrs['id']
  const isRewording =
    (id !== undefined || body.length === 1) &&
    old.children.length === 0 &&
    sameNode({ ...old, runs: wanted.runs }, wanted)
  if (!isRewording || !haveSameLines(from, to)) return null
  const index = body.findIndex(({ attrs }) => attrs['id'] === id)
  const own = body[index]
  return own && sameNode(own, old) ? { body: body.with(index, wanted), obstacle: null } : null
}

/** Null if no cell has the change's id. */
function applyToCell(nodes: Body, change: StoredChange): Attempt | null {
  for (let index = 0, node = nodes[0]; node; node = nodes[++index]) {
    const { attrs, children } = node
    const attempt =
      attrs['id'] === change.cell
        ? (rewordUntouched(children, change) ?? applyToBlocks(children, change))
        : applyToCell(children, change)
    if (attempt !== null) return { ...attempt, body: nodes.with(index, { ...node, children: attempt.body }) }
  }
  return null
}

const attemptOf = (body: Body, change: StoredChange, front?: Attrs): Attempt | null =>
  change.cell === null
    ? (rewordUntouched(body, change) ?? keepListsConsecutive(body, change, applyToBlocks, front))
    : applyToCell(body, change)

/** The text with all of the changes. Null as soon as one does not apply. */
export function bodyAfter(changes: readonly StoredChange[], current: Body): Body | null {
  let body = current
  for (const change of changes) {
    const attempt = change.isContested ? null : attemptOf(body, change)
    if (attempt === null || attempt.obstacle !== null) return null
    body = attempt.body
  }
  return body
}

/** Applies all of the changes, or says what is in the way of the first that does not apply. */
export function applyChanges(changes: readonly StoredChange[], current: Body, front?: Attrs): ChangeResult {
  let body = current
  let obstacle: Obstacle | null = null
  for (const change of changes) {
    const attempt = attemptOf(body, change, front)
    if (attempt === null) return { ...MISSING, forced: null }
    body = attempt.body
    obstacle ??= attempt.obstacle ?? (change.isContested ? changed(change.from) : null)
  }
  if (obstacle !== null) return { ...obstacle, forced: body }
  return { outcome: sameList(current, body, sameNode) ? 'unchanged' : 'applied', body }
}
