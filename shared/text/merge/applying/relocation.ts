/** Guards on a change's result that do not depend on the alignment: words stay in their section and month. */
import { idsOf, type Node, sameList, sameNode } from '../node.ts'
import { type Body, firstIds, hasId, isHeading, monthsAttribute, sectionIdsOf } from '../outline.ts'
import { movesBlocks } from './changeKind.ts'
import type { Guard } from './guard.ts'
import { PHRASE, phrasesOf, normalizedLines } from './phrases.ts'
import type { Trial } from './trial.ts'

/** A test of the block that had a phrase and the block that has it. */
type Moves = (was: Node, now: Node) => boolean

/** The block of each phrase, or null if several have it. */
function holdersOf(nodes: Body): Map<string, Node | null> {
  const holders = new Map<string, Node | null>()
  for (const node of nodes)
    for (const phrase of new Set(phrasesOf(normalizedLines([node]), PHRASE)))
      holders.set(phrase, holders.has(phrase) ? null : node)
  return holders
}

/**
 * The phrases that can be followed from one version to the next, with their block in each. From `a: Buy ten chairs` to
 * `a: Buy | b: ten chairs`, that is "ten chairs" with `a` and `b`.
 */
function phraseLocations(before: Body, after: Body): Map<string, [Node, Node]> {
  const holders = holdersOf(after)
  const paths = new Map<string, [Node, Node]>()
  for (const [phrase, was] of holdersOf(before)) {
    const now = holders.get(phrase)
    if (was && now) paths.set(phrase, [was, now])
  }
  return paths
}

/** Whether a phrase `hasMoved` from the found blocks to the merged ones, although the change does not ask for that. */
function strays({ change, blocks, merged }: Trial, asksToMove: Moves, hasMoved: Moves): boolean {
  const asked = phraseLocations(change.from, change.to)
  const phrases = [...phraseLocations(blocks, merged)].map(([phrase, [was, now]]) => {
    const path = asked.get(phrase)
    return { was, now, isAsked: path && asksToMove(...path) }
  })
  // A phrase that the change does not know is a colleague's. It may go along with others of its block.
  const sources = new Set(phrases.filter(({ isAsked }) => isAsked).map(({ was }) => was))
  // So may all of a block's, if the change moves that very block.
  for (const block of blocks) {
    const [old, wanted] = [change.from, change.to].map((nodes) =>
      nodes.find((node) => hasId(node, idsOf(block))),
    )
    if (old && wanted && hasId(block, change.move) && asksToMove(old, wanted)) sources.add(block)
  }
  return phrases.some(({ was, now, isAsked = sources.has(was) }) => hasMoved(was, now) && !isAsked)
}

/** On its own base a change gives what was wanted. */
const isOnOwnBase = ({ change, blocks }: Trial): boolean => sameList(change.from, blocks, sameNode)

const changesMonth: Moves = (was, now) => monthsAttribute(was) !== monthsAttribute(now)
const headingsIn = (nodes: Body): string[] => firstIds(nodes.filter(isHeading))
const sectionsByBlock = (body: Body, blocks: Body): Map<Node, string | undefined> =>
  new Map(blocks.map((node) => [node, sectionIdsOf(body, [node])[0]]))

function straysFromSection(trial: Trial): boolean {
  const { kind, change, body, blocks, result, merged } = trial
  // A move, or a new or deleted heading, may be meant to change sections.
  if (movesBlocks(kind) || !sameList(headingsIn(change.from), headingsIn(change.to))) return false
  const staysInOneSection = change.sections?.length === 1 && change.places === undefined
  const [before, after] = [sectionsByBlock(body, blocks), sectionsByBlock(result, merged)]
  return strays(
    trial,
    (was, now) => !staysInOneSection && !hasId(now, idsOf(was)),
    (was, now) => before.get(was) !== after.get(now),
  )
}

export const RELOCATIONS: readonly Guard<Trial>[] = [
  {
    name: 'words would leave their month',
    example: {
      base: 'a3: Paint the hall. Buy ten chairs. | b3: Sell some cakes.',
      wanted: 'a3: Paint the hall. | b3: Sell some cakes. Buy ten chairs.',
      current: 'a4: Paint the hall. Buy ten chairs. | b3: Sell some cakes.',
    },
    stops: (trial) => !isOnOwnBase(trial) && strays(trial, changesMonth, changesMonth),
  },
  {
    name: 'words would leave their section',
    example: {
      base: 'A: Hall | b: Paint the walls. | C: Garden',
      wanted: 'A: Hall | C: Garden | b: Paint the walls.',
      current: 'A: Hall | b: Paint the walls blue. | C: Garden',
      isWhole: true,
    },
    stops: (trial) => !isOnOwnBase(trial) && straysFromSection(trial),
  },
]
