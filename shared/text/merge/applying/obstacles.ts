/** Guards for a change whose own blocks merge cleanly, although colleagues have taken their text somewhere else. */
import { wordDifference } from '#shared/plan/compare/wordDifference.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { idsOf, type Node, ownText } from '../node.ts'
import { type Body, hasId, isHeading, sectionIdsOf, until } from '../outline.ts'
import type { Guard } from './guard.ts'
import { LONG_PHRASE, phrasesNotIn, normalizedLines, spaced } from './phrases.ts'
import type { Situation } from './trial.ts'

const spacedTextOf = memoizeWeak((node: Node) => spaced(normalizedLines([node])))

/** The one other block that has each long phrase which the change removes and its own blocks have lost. */
function findStrayed({ body, blocks, change }: Situation): Body {
  const [was, wanted, now] = [
    normalizedLines(change.from),
    normalizedLines(change.to),
    normalizedLines(blocks),
  ]
  // Blocks that have its new words got them by the same edit, not by a cut.
  if (now === wanted && wordDifference(was, wanted).some(({ kind }) => kind === 'added')) return []
  const gone = phrasesNotIn(was, `${wanted}\n${now}`, LONG_PHRASE)
  const texts = gone.length > 0 ? body.map(spacedTextOf) : []
  return gone.flatMap((phrase) => {
    const holders = body.filter((_, index) => texts[index]?.includes(phrase))
    return holders.length === 1 ? holders : []
  })
}

/** Blocks that were added under a heading which the change deletes. */
function findOrphaned({ body, blocks, kind, change: { before } }: Situation): Body {
  const [first] = blocks
  if (kind !== 'deletion' || before === undefined || first === undefined || !isHeading(first)) return []
  const rest = body.slice(body.indexOf(first)).filter((node) => !blocks.includes(node))
  return until(rest, (node) => isHeading(node) || hasId(node, before))
}

/** A new heading above them counts too. A section that moves takes its blocks along, wherever they are. */
function isInOtherSection({ body, blocks, kind, change: { sections, places = [] } }: Situation): boolean {
  if (kind === 'edit' || kind === 'deletion' || sections === undefined || places[0]?.isSection) return false
  const allowed = [...sections, ...places.map(({ section = '' }) => section)]
  return sectionIdsOf(body, blocks).some((section) => !allowed.includes(section))
}

/** A split or a paste also has places, for new blocks that are not next to the old ones. */
const placesOldText = ({ kind, change: { places = [] } }: Situation): boolean =>
  kind === 'move' || (kind !== 'insertion' && places.length > 0)

/** Whether the block below is gone, and the change's last block no longer ends as it did. */
function hasAbsorbedNext({ body, blocks, change: { from, before = [] } }: Situation): boolean {
  const [was, now, next] = [from.at(-1), blocks.at(-1), before[0]]
  if (was === undefined || now === undefined || next === undefined) return false
  const endsDifferently = now.children.length === 0 && !ownText(was).endsWith(ownText(now).slice(-3))
  return endsDifferently && !body.some((node) => hasId(node, [next]))
}

const countHeadings = (nodes: Body): number => nodes.filter(isHeading).length
const countOthers = (nodes: Body): number => nodes.length - countHeadings(nodes)
const indexIn = (nodes: Body, node: Node): number => nodes.findIndex((one) => hasId(one, idsOf(node)))

function demotesSplitHeading({ blocks, change: { from, to } }: Situation): boolean {
  const was = countHeadings(from)
  const isSplit = was > 0 && countHeadings(blocks) > Math.max(was, countHeadings(to))
  return isSplit && countOthers(to) > countOthers(from)
}

const spansSections = ({ body, blocks, change }: Situation): boolean =>
  change.from.length > 1 && sectionIdsOf(body, blocks).length > 1

const lacksKeptBlock = ({ blocks, change: { from, to } }: Situation): boolean =>
  from.some((node) => indexIn(to, node) >= 0 && indexIn(blocks, node) < 0)

function isReordered({ blocks, change: { from, to } }: Situation): boolean {
  // Only for a change over whole sections: a conflict's few blocks need not be in the text's order.
  if (countHeadings(from) < 2 || countHeadings(to) < 2) return false
  const order = from.map((node) => indexIn(blocks, node))
  return order.some((index, place) => index >= 0 && index < (order[place - 1] ?? 0))
}

export const OBSTACLES: readonly Guard<Situation>[] = [
  {
    name: 'its words were pasted into another block',
    example: {
      base: 'a: Paint the hall. Buy ten new chairs. | b: Sell cakes.',
      wanted: 'a: Paint the hall. | b: Sell cakes.',
      current: 'a: Paint the hall. | b: Sell cakes. Buy ten new chairs.',
    },
    stops: (situation) => findStrayed(situation).length > 0,
  },
  {
    name: 'a block that it moves, joins or replaces is in another section',
    example: {
      base: 'A: Hall | b: Paint walls. | c: Buy chairs. | D: Garden | E: Fair',
      wanted: 'A: Hall | b: Paint walls. | D: Garden | c: Buy chairs. | E: Fair',
      current: 'A: Hall | b: Paint walls. | D: Garden | E: Fair | c: Buy chairs.',
    },
    stops: isInOtherSection,
  },
  {
    name: 'a block that it moves was joined to the one above',
    example: {
      base: 'A: Hall | b: Paint walls. | c: Buy ten chairs. | D: Garden',
      wanted: 'A: Hall | b: Paint walls. | D: Garden | c: Buy ten chairs.',
      current: 'A: Hall | b: Paint walls. Buy ten chairs. | D: Garden',
      also: 'what it moves is gone',
    },
    stops: (situation) => placesOldText(situation) && situation.context.length > 0,
  },
  {
    name: 'a block that it moves was joined with the one below',
    example: {
      base: 'A: Hall | b: Paint walls. | c: Buy chairs. | D: Garden',
      wanted: 'A: Hall | c: Buy chairs. | D: Garden | b: Paint walls.',
      current: 'A: Hall | b: Paint walls. Buy chairs. | D: Garden',
    },
    stops: (situation) => placesOldText(situation) && hasAbsorbedNext(situation),
  },
  {
    name: 'a heading that it deletes has new blocks',
    example: {
      base: 'A: Hall | b: Paint walls. | C: Garden',
      wanted: 'A: Hall | b: Paint walls.',
      current: 'A: Hall | b: Paint walls. | C: Garden | d: Plant roses.',
    },
    stops: (situation) => findOrphaned(situation).length > 0,
  },
  {
    name: 'it turns part of a heading into text, and the heading was split',
    example: {
      base: 'A: Hall Garden Plant some roses.',
      wanted: 'A: Hall Garden | b: Plant some roses.',
      current: 'A: Hall | C: Garden Plant some roses.',
    },
    stops: demotesSplitHeading,
  },
  {
    name: 'it spans sections, and a block that it keeps is gone',
    example: {
      base: 'A: Hall | b: Paint walls. | C: Garden | d: Plant roses.',
      wanted: 'A: Hall | b: Paint walls. | C: Garden | d: Plant tulips.',
      current: 'A: Hall | C: Garden | d: Plant roses.',
      isWhole: true,
    },
    stops: (situation) => lacksKeptBlock(situation) && spansSections(situation),
  },
  {
    name: 'it spans sections, and their blocks were reordered',
    example: {
      base: 'A: Hall | b: Paint walls. | C: Garden | d: Plant roses.',
      wanted: 'A: Hall | b: Paint walls. | C: Garden | d: Plant tulips.',
      current: 'C: Garden | d: Plant roses. | A: Hall | b: Paint walls.',
      isWhole: true,
    },
    stops: (situation) => isReordered(situation) && spansSections(situation),
  },
]

/** The change's blocks, and the others that stand in its way. */
export const blocksInTheWay = (situation: Situation): Body => [
  ...new Set([...situation.blocks, ...findStrayed(situation), ...findOrphaned(situation)]),
]
