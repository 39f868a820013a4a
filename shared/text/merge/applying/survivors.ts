/** Whether the words that 恢复这处 brings back survive in another block, as after a paste or a deletion across two. */
import { idsOf, type Node } from '../node.ts'
import { changeKindOf } from './changeKind.ts'
import type { Guard } from './guard.ts'
import { LONG_PHRASE, PHRASE, phrasesOf, normalizedLines, spaced, wordsInText } from './phrases.ts'
import { type Body, hasId } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'
import { isFigure, splitTokens } from '../tokens.ts'

/** Unrelated paragraphs share less than this part of their words, and no phrase of this length. */
const SURVIVING_SHARE = 0.5
const CLAUSE = 10
/** The longest formula, such as 根据上级文件精神，结合本单位实际. */
const FORMULA = 20

/** Enough of a block's end to recognise it: a word or a figure, and its stop. In spaced text. */
const ENDING = /(?: [\p{L}\d]\S+ |(?: [\p{L}\d] ){2})(?:(?: \p{P} )+(?= \n)| \n )/gu
/** The first two words of a block, or four Chinese characters. */
const OPENING = /(?: \S{2,} |(?: \S ){1,2}){1,2}/u

const foldedText = (nodes: Body): string => normalizedLines(nodes).toLowerCase()
const spacedText = (nodes: Body): string => spaced(foldedText(nodes))
const count = (text: string, words: string): number => text.split(words).length - 1
/** Without the bare numbers that count a list. */
const figuresIn = (text: string): string[] =>
  splitTokens(text)
    .filter((token) => isFigure({ text: token }) && !/^\d\d?$/u.test(token))
    .map(spaced)

function newWords(before: Body, after: Body): Set<string> {
  const known = new Set(wordsInText(foldedText(before)))
  return new Set(wordsInText(foldedText(after)).filter((word) => !known.has(word)))
}

function sharesMuch(lost: Set<string>, gained: Set<string>): boolean {
  const shared = [...gained].filter((word) => lost.has(word)).length
  return shared > 0 && shared >= SURVIVING_SHARE * Math.min(lost.size, gained.size)
}

/** Chinese words overlap, so each adds one character. */
const lengthOf = (word: string): number => (/\p{Script=Han}/u.test(word) ? 1 : 2)

/** Whether a long phrase of `words`, which are in their text's order, is not in `others`. */
function hasOwnPhrase(words: Set<string>, others: Set<string>): boolean {
  let run = 0
  return [...words].some((word) => (run = others.has(word) ? 0 : run + lengthOf(word)) >= LONG_PHRASE)
}

/** Each says something of its own: "By the end of May, paint the hall" and "By the end of May, elect two auditors". */
function sharesOnlyFormula(lost: Set<string>, gained: Set<string>, allGained: Set<string>): boolean {
  const shared = [...lost].reduce((sum, word) => sum + (gained.has(word) ? lengthOf(word) : 0), 0)
  return shared <= FORMULA && hasOwnPhrase(lost, allGained) && hasOwnPhrase(gained, lost)
}

/** The change's blocks, and those next to its place. */
function blocksBeside({ from, after, places }: StoredChange, current: Body): Body {
  const indexOf = (ids: readonly string[]): number => current.findIndex((node) => hasId(node, ids))
  const [first] = from
  const start = indexOf(first ? idsOf(first) : after.slice(0, 1))
  const below = first
    ? start + from.length
    : Math.max(start + 1, indexOf(places?.[0]?.below.slice(0, 1) ?? []))
  return start < 0 ? [] : current.slice(Math.max(0, start - 1), below + 1)
}

/** What all changes of one 恢复这处 share. The texts are spaced. */
type Restoring = {
  earlier: string
  now: string
  /** The current blocks that the earlier text had. */
  old: Body
  oldText: string
  /** Each block that has changed since, with its new words. */
  gains: { node: Node; words: Set<string> }[]
  allGained: Set<string>
  /** How many more of these words the text will have. */
  growth: (words: string) => number
}

function describeRestoring(changes: readonly StoredChange[], earlier: Body, current: Body): Restoring {
  const originals = new Map(earlier.flatMap((node) => idsOf(node).map((id) => [id, node] as const)))
  const originalsOf = (node: Node): Body => [...new Set(idsOf(node).flatMap((id) => originals.get(id) ?? []))]
  const old = current.filter((node) => originalsOf(node).length > 0)
  const gains = current
    .filter((node) => foldedText([node]) !== foldedText(originalsOf(node)))
    .map((node) => ({ node, words: newWords(originalsOf(node), [node]) }))
  const removed = spacedText(changes.flatMap(({ from }) => from))
  const added = spacedText(changes.flatMap(({ to }) => to))
  return {
    earlier: spacedText(earlier),
    now: spacedText(current),
    old,
    oldText: spacedText(old),
    gains,
    allGained: new Set(gains.flatMap(({ words }) => [...words])),
    growth: (words) => count(added, words) - count(removed, words),
  }
}

/** What one change brings back, and the spaced texts in which that may survive. */
type Search = Restoring & {
  restored: string
  /** Those of its blocks, unless they are in a cell. */
  endings: string[]
  /** The changed blocks, without new ones that share only a formula with it. */
  related: string
  /** Those of them that gained half of the lost words, or half of whose new words are lost ones. */
  holders: string
  neighbours: string
  /** The neighbours, without an unrelated new one beside a deleted block. */
  beside: string
}

function searchFor(change: StoredChange, restoring: Restoring, current: Body): Search {
  const { gains, allGained, old } = restoring
  const [restored, lost] = [foldedText(change.to), newWords(change.from, change.to)]
  const related = gains.filter(
    ({ node, words }) => old.includes(node) || !sharesOnlyFormula(lost, words, allGained),
  )
  const holders = related.filter(({ words }) => sharesMuch(lost, words)).map(({ node }) => node)
  const neighbours = blocksBeside(change, current)
  // While the block is still there, a new neighbour may have been split off it.
  const isDeleted = changeKindOf(change) === 'insertion'
  return {
    ...restoring,
    restored,
    endings: change.cell === null ? (spaced(restored).match(ENDING) ?? []) : [],
    related: spacedText(related.map(({ node }) => node)),
    holders: spacedText(holders),
    neighbours: spacedText(neighbours),
    beside: spacedText(
      neighbours.filter((node) => !isDeleted || old.includes(node) || holders.includes(node)),
    ),
  }
}

/** Whether the earlier text had these words once, and they are brought back. */
const isUniqueAndRestored = ({ earlier, growth }: Search, words: string): boolean =>
  count(earlier, words) === 1 && growth(words) > 0

const survives = (search: Search, candidates: readonly string[], text: string): boolean =>
  candidates.some((words) => text.includes(words) && isUniqueAndRestored(search, words))

/** Plans repeat their figures, so one is too many only if the earlier text had fewer. */
const isSurplus = ({ earlier, now, growth }: Search, figure: string): boolean =>
  growth(figure) > 0 && count(now, figure) + growth(figure) > count(earlier, figure)

/** A join leaves the end of a block in front of the start of the next, wherever they were pasted since. */
function isJoined(search: Search, ending: string): boolean {
  const { earlier, now } = search
  const next = OPENING.exec(earlier.slice(earlier.indexOf(ending) + ending.length))?.[0]
  return (
    next !== undefined &&
    isUniqueAndRestored(search, ending) &&
    now.includes(ending.replace(' \n ', '') + next)
  )
}

/** Each example restores block `b`. A smaller remnant than these is not noticed, and is then there twice. */
export const SURVIVALS: readonly Guard<Search, { earlier: string; current: string }>[] = [
  {
    name: 'five words in a row, in any changed block',
    example: {
      earlier:
        'a: Sell cakes. | b: We ask all parents to help paint every hall, stair and door. | c: Mow. | d: Buy chairs.',
      current:
        'a: Sell cakes. | c: Mow. | d: Buy chairs. We ask all parents to carry them up on Monday at noon.',
    },
    stops: (search) => survives(search, phrasesOf(search.restored, CLAUSE), search.related),
  },
  {
    name: 'two words in a row, in a block that has much of the text',
    example: {
      earlier: 'a: Sell cakes. | b: Paint the hall soon. | c: Plant roses. | d: Buy chairs.',
      current: 'a: Sell cakes. | c: Plant roses. | d: Paint the hall. Buy chairs.',
    },
    stops: (search) => survives(search, phrasesOf(search.restored, PHRASE), search.holders),
  },
  {
    name: 'a word, in the next block',
    example: {
      earlier: 'a: Sell cakes. | b: Paint the hall. | c: Plant roses.',
      current: 'a: Sell cakes. | c: Paint roses.',
    },
    stops(search) {
      const words = wordsInText(search.restored).filter((word) => /\p{L}/u.test(word))
      return survives(search, words, search.beside)
    },
  },
  {
    name: 'a figure, in the next block',
    example: {
      earlier: 'a: Sell cakes. | b: Spend £300 on paint. | c: Plant roses. | d: Raise £300.',
      current: 'a: Sell cakes. | c: Plant roses for £300. | d: Raise £300.',
    },
    stops: (search) =>
      figuresIn(search.restored).some(
        (figure) => search.beside.includes(figure) && isSurplus(search, figure),
      ),
  },
  {
    name: 'its ending, in an old block or the next one',
    example: {
      earlier: 'a: Sell cakes. | b: Paint the hall. | c: Plant roses. | d: Buy chairs.',
      current: 'a: Sell cakes. | c: Plant roses. | d: Buy chairs for our hall.',
    },
    stops: (search) => survives(search, search.endings, search.oldText + search.neighbours),
  },
  {
    name: 'its ending, joined to the start of the next block',
    example: {
      earlier: 'a: Sell cakes. | b: Paint the hall. | c: Plant roses. | d: Buy chairs.',
      current: 'a: Sell cakes. | d: Buy chairs. | e: Tidy a hall. Plant roses.',
    },
    stops: (search) => search.endings.some((ending) => isJoined(search, ending)),
  },
]

/** The changes that would repeat words which the earlier text had once. */
export function findRepeating(
  changes: readonly StoredChange[],
  earlier: Body,
  current: Body,
  guards = SURVIVALS,
): StoredChange[] {
  const restoring = describeRestoring(changes, earlier, current)
  return changes.filter((change) => {
    const search = searchFor(change, restoring, current)
    return guards.some(({ stops }) => stops(search))
  })
}
