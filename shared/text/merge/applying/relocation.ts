/** A check of a change's result that does not depend on the alignment: words stay in their section and month. */
import { type Body, firstIds, hasId, isHeading, monthsOf, sectionsOf } from '../outline.ts'
import { idsOf, type Node, sameList } from '../node.ts'
import { PHRASE, phrasesOf, plainText } from './phrases.ts'
import type { Change } from '../storedChange.ts'

/** A text, and the blocks in it that the change is about. */
type Version = { body: Body; blocks: Body }
type Differs = (was: Node, now: Node) => boolean

/** The block of each phrase, or null if several have it. */
function holdersOf(nodes: Body): Map<string, Node | null> {
  const holders = new Map<string, Node | null>()
  for (const node of nodes)
    for (const phrase of new Set(phrasesOf(plainText([node]), PHRASE)))
      holders.set(phrase, holders.has(phrase) ? null : node)
  return holders
}

/** The phrases that can be followed from one version to the next, with their block in each. */
function follow(before: Body, after: Body): Map<string, [Node, Node]> {
  const holders = holdersOf(after)
  const paths = new Map<string, [Node, Node]>()
  for (const [phrase, was] of holdersOf(before)) {
    const now = holders.get(phrase)
    if (was && now) paths.set(phrase, [was, now])
  }
  return paths
}

const inOtherMonth: Differs = (was, now) => monthsOf(was) !== monthsOf(now)
const headingsIn = (nodes: Body): string[] => firstIds(nodes.filter(isHeading))

const sectionsByBlock = ({ body, blocks }: Version): Map<Node, string | undefined> =>
  new Map(blocks.map((node) => [node, sectionsOf(body, [node])[0]]))

/** Whether words end in another section or month although the change does not move them. */
export function relocatesWords(change: Change, current: Version, result: Version): boolean {
  const { from, to, move, sections } = change
  const [meant, actual] = [follow(from, to), [...follow(current.blocks, result.blocks)]]
  const strays = (wantsMove: Differs, hasMoved: Differs): boolean => {
    const isMeant = (phrase: string): boolean | undefined => {
      const path = meant.get(phrase)
      return path && wantsMove(...path)
    }
    // Colleagues' words may go along with others of their block.
    const sources = new Set(actual.flatMap(([phrase, [was]]) => (isMeant(phrase) ? was : [])))
    return actual.some(([phrase, [was, now]]) => hasMoved(was, now) && !(isMeant(phrase) ?? sources.has(was)))
  }
  if (strays(inOtherMonth, inOtherMonth)) return true
  // A move, or a new or deleted heading, may be meant to change sections.
  if (move.length > 0 || !sameList(headingsIn(from), headingsIn(to))) return false
  const [before, after] = [sectionsByBlock(current), sectionsByBlock(result)]
  return strays(
    (was, now) => !hasId(now, idsOf(was)) && (sections?.length !== 1 || change.places !== undefined),
    (was, now) => before.get(was) !== after.get(now),
  )
}
