/** What is in a change's way although its own blocks merge cleanly: colleagues have taken their text somewhere else. */
import { wordDifference } from '#shared/plan/wordDifference.ts'
import type { Found } from './findBlocks.ts'
import { idsOf, type Node, ownText } from '../node.ts'
import { LONG_PHRASE, phrasesNotIn, plainText, spaced } from './phrases.ts'
import { type Body, hasId, isHeading, sectionsOf, until } from '../outline.ts'
import type { Change } from '../storedChange.ts'

/** Blocks with words that the change removes and that its own blocks no longer have: they were pasted or split off. */
function findStrayed(body: Body, { blocks }: Found, { from, to }: Change): Body {
  const [was, wanted, now] = [plainText(from), plainText(to), plainText(blocks)]
  // Blocks that have its new words got them by the same edit, not by a cut.
  if (now === wanted && wordDifference(was, wanted).some(({ kind }) => kind === 'added')) return []
  const gone = phrasesNotIn(was, `${wanted}\n${now}`, LONG_PHRASE)
  const texts = gone.length > 0 ? body.map((node) => spaced(plainText([node]))) : []
  return gone.flatMap((phrase) => {
    const holders = body.filter((_, index) => texts[index]?.includes(phrase))
    return holders.length === 1 ? holders : []
  })
}

/** Blocks that the change moves, replaces or takes text from, if one is in another section by now. */
function findDisplaced(body: Body, { blocks }: Found, change: Change): Body {
  const { from, to, move, places = [], sections } = change
  const ids = from.flatMap(idsOf)
  const isEdit = to.length === 0 || (from.length === 1 && to.some((node) => hasId(node, ids)))
  if (sections === undefined || (isEdit && move.length === 0) || places[0]?.isSection) return []
  const allowed = [...sections, ...places.map(({ section = '' }) => section)]
  return sectionsOf(body, blocks).every((section) => allowed.includes(section)) ? [] : blocks
}

/** Text that the change would take into another section or month: with a moved block, or under a deleted heading. */
function findCarried(
  body: Body,
  { blocks, context }: Found,
  { from, to, move, places = [], before }: Change,
): Body {
  const [first, last, own] = [blocks[0], blocks.at(-1), from.at(-1)]
  if (first === undefined || last === undefined || own === undefined) return []
  if (move.length > 0 || places.length > 0) {
    const isNextGone = before?.[0] !== undefined && !body.some((node) => hasId(node, before.slice(0, 1)))
    const hasGrown = last.children.length === 0 && !ownText(own).endsWith(ownText(last).slice(-3))
    return context.length > 0 || (isNextGone && hasGrown) ? blocks : []
  }
  if (to.length > 0 || before === undefined || !isHeading(first)) return []
  const rest = body.slice(body.indexOf(first)).filter((node) => !blocks.includes(node))
  return until(rest, (node) => isHeading(node) || hasId(node, before))
}

const isIn = (nodes: Body, node: Node): boolean => nodes.some((one) => hasId(one, idsOf(node)))

/** Text whose section is in doubt: under a heading split off since, or in a block that is gone or moved while the change spans sections. */
function findUnsettled(body: Body, { blocks }: Found, { from, to }: Change): Body {
  const [was = 0, wanted = 0, now = 0] = [from, to, blocks].map((nodes) => nodes.filter(isHeading).length)
  const demotesSplit = was > 0 && now > Math.max(was, wanted) && to.length - wanted > from.length - was
  const lacksBlock = from.some((node) => isIn(to, node) && !isIn(blocks, node))
  const order = from.map((node) => blocks.findIndex((one) => hasId(one, idsOf(node))))
  // Only for a change over whole sections: a conflict's few blocks need not be in the text's order.
  const isReordered =
    Math.min(was, wanted) > 1 && order.some((index, place) => index >= 0 && index < (order[place - 1] ?? 0))
  return demotesSplit ||
    ((lacksBlock || isReordered) && from.length > 1 && sectionsOf(body, blocks).length > 1)
    ? blocks
    : []
}

export const findObstacles = (body: Body, found: Found, change: Change): Body =>
  [findStrayed, findDisplaced, findCarried, findUnsettled].flatMap((find) => find(body, found, change))
