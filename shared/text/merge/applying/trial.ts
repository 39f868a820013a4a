/** Makes a change whatever is in its way, and keeps each step for the guards to judge. */
import { spliced } from '../arrays.ts'
import { describe } from '../merging/conflict.ts'
import { mergeTrees } from '../merging/merge.ts'
import { addTo, at, idsOf, type Node } from '../node.ts'
import { type Body, firstIds, hasId, isHeading, monthsAttribute } from '../outline.ts'
import type { StoredChange, ChangePlace } from '../storedChange.ts'
import { type StoredChangeKind, changeKindOf, movesBlocks, rewritesBlocks } from './changeKind.ts'
import { findBlocks, type FoundBlocks } from './findBlocks.ts'
import { followMonth } from './months.ts'
import { findPlace, placeBehind } from './place.ts'

/** A change, the current text, and the change's blocks in it. */
export type Situation = FoundBlocks & { change: StoredChange; kind: StoredChangeKind; body: Body }

/** `run` was put among `others`, which gave `result`. It is empty if the blocks to be moved are gone. */
export type TrialPlacement = { place: ChangePlace; run: Body; others: Body; result: Body }

export type Trial = Situation & {
  /** The wanted blocks, in the months that their places have by now. */
  to: Body
  /** The found blocks with the change. Where the two clash, the change has won. */
  merged: Body
  hasClash: boolean
  places: readonly ChangePlace[]
  placements: TrialPlacement[]
  /** The whole text with the change. */
  result: Body
}

/** A change without `places`, such as a conflict's patch, names only the blocks above it. */
function placesOf({ change, kind, body, blocks }: Situation): readonly ChangePlace[] {
  if (change.places !== undefined) return change.places
  const isAbsent = blocks.length === 0 && (kind === 'insertion' || rewritesBlocks(kind))
  if (!isAbsent && !movesBlocks(kind)) return []
  const others = body.filter((node) => !blocks.includes(node) || hasId(node, change.after))
  return [placeBehind(others, change.after, isAbsent ? firstIds(change.to) : change.move)]
}

function mergeFound({ change, blocks, context }: Situation, to: Body): Pick<Trial, 'merged' | 'hasClash'> {
  const [base, wanted] = [
    [...context, ...change.from],
    [...context, ...to],
  ]
  const merge = (ours: Body, theirs: Body): ReturnType<typeof mergeTrees> =>
    mergeTrees({ front: {}, body: base }, { front: {}, body: ours }, { front: {}, body: theirs })
  const { tree, conflicts } = merge(wanted, blocks)
  const hasClash = conflicts.some(({ kind }) => kind !== 'position')
  // Theirs wins a conflict, so the change takes that side.
  return { merged: hasClash ? merge(blocks, wanted).tree.body : tree.body, hasClash }
}

/**
 * Neighbours are replaced as a whole. Otherwise each merged block goes where its current version is, and any other
 * behind the one before it: the text `a x b`, with `a b` merged to `a′ n b′`, gives `a′ n x b′`.
 */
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
function runOf(place: ChangePlace, merged: Body, body: Body, { change, kind }: Situation): Body {
  if (kind === 'position') return body.filter((node) => hasId(node, place.blocks))
  const named = [...change.from, ...change.to].flatMap(idsOf)
  const movesSection = place.isSection === true && change.move.includes(at(place.blocks, 0))
  let isInside = false
  const run = (movesSection ? body : merged).filter((node) => {
    if (movesSection ? isHeading(node) : hasId(node, named)) isInside = hasId(node, place.blocks)
    return isInside
  })
  return place.blocks.length === 0 ? merged : run
}

/** Whether a colleague has added the same blocks at that spot. */
function isThere(body: Body, position: number, run: Body, { above }: ChangePlace): boolean {
  const others = body.slice(Math.max(0, position - run.length), position)
  const isSame = describe(others) === describe(run) && monthsAttribute(others[0]) === monthsAttribute(run[0])
  return isSame && !others.some((node) => hasId(node, above))
}

/** Puts the merged blocks into the text, and then each new or moved run into its place. */
function placeMerged(
  situation: Situation,
  merged: Body,
  places: readonly ChangePlace[],
): Pick<Trial, 'placements' | 'result'> {
  const { kind, body, blocks } = situation
  let result: Body = replaceBlocks(body, blocks, merged)
  const placements: TrialPlacement[] = []
  const wasInsertedBefore = kind === 'insertion' && blocks.length > 0
  for (const place of wasInsertedBefore ? [] : places) {
    const run = runOf(place, merged, result, situation)
    const [first] = run
    if (first === undefined) {
      if (movesBlocks(kind)) placements.push({ place, run, others: result, result })
      continue
    }
    const stands = body.some((node) => hasId(node, place.blocks)) ? result.indexOf(first) : -1
    const others = result.filter((node) => !run.includes(node))
    const position = findPlace(others, place, first, stands)
    const isAdded = kind === 'insertion' && isThere(others, position, run, place)
    result = isAdded ? others : spliced(others, position, 0, run)
    if (!isAdded) placements.push({ place, run, others, result })
  }
  return { placements, result }
}

/**
 * Finds, merges and places. For a change that moves "Buy ten chairs." from Hall to Garden:
 *
 *     body    Hall | Buy six chairs. | Deliver them. | Garden     a colleague has edited the block, and added one
 *     blocks  Buy six chairs.
 *     result  Hall | Deliver them. | Garden | Buy six chairs.
 */
export function tryChange(body: Body, change: StoredChange): Trial {
  const situation = { ...findBlocks(body, change), change, kind: changeKindOf(change), body }
  const places = placesOf(situation)
  const to = change.to.map((node) => followMonth(node, places, change.from, body))
  const { merged, hasClash } = mergeFound(situation, to)
  return { ...situation, to, merged, hasClash, places, ...placeMerged(situation, merged, places) }
}
