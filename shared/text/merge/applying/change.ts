/** Applies an earlier change to the current text: by a three-way merge, or not at all. See docs/develop/merging.md. */
import { describe } from '../merging/conflict.ts'
import { keepListsConsecutive } from '../merging/listNumbers.ts'
import { type Attrs, sameList, sameNode } from '../node.ts'
import type { Body } from '../outline.ts'
import type { Change } from '../storedChange.ts'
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

function applyToBlocks(body: Body, change: Change): Attempt {
  const trial = tryChange(body, change)
  return { body: keepMonthHeadings(body, trial.result, trial.to), obstacle: obstacleOf(trial) }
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
export function applyChanges(changes: readonly Change[], current: Body, front?: Attrs): ChangeResult {
  let body = current
  let obstacle: Obstacle | null = null
  for (const change of changes) {
    const attempt =
      change.cell === null
        ? keepListsConsecutive(body, change, applyToBlocks, front)
        : applyToCell(body, change)
    if (attempt === null) return { ...MISSING, forced: null }
    body = attempt.body
    obstacle ??= attempt.obstacle ?? (change.isContested ? changed(change.from) : null)
  }
  if (obstacle !== null) return { ...obstacle, forced: body }
  return { outcome: sameList(current, body, sameNode) ? 'unchanged' : 'applied', body }
}
