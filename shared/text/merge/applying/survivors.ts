/** Whether the words that 恢复这处 brings back survive in another block, as after a paste or a deletion across two. */
import { idsOf, type Node } from '../node.ts'
import { LONG_PHRASE, PHRASE, phrasesOf, plainText, spaced, wordsIn } from './phrases.ts'
import { type Body, hasId } from '../outline.ts'
import type { Change } from '../storedChange.ts'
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

const foldedText = (nodes: Body): string => plainText(nodes).toLowerCase()
const spacedText = (nodes: Body): string => spaced(foldedText(nodes))
const count = (text: string, words: string): number => text.split(words).length - 1
/** Without the bare numbers that count a list. */
const figuresIn = (text: string): string[] =>
  splitTokens(text)
    .filter((token) => isFigure({ text: token }) && !/^\d\d?$/u.test(token))
    .map(spaced)

function newWords(before: Body, after: Body): Set<string> {
  const known = new Set(wordsIn(foldedText(before)))
  return new Set(wordsIn(foldedText(after)).filter((word) => !known.has(word)))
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
function blocksBeside({ from, after, places }: Change, current: Body): Body {
  const index = current.findIndex((node) => hasId(node, from[0] ? idsOf(from[0]) : after.slice(0, 1)))
  const below = current.findIndex((node) => hasId(node, places?.[0]?.below.slice(0, 1) ?? []))
  const end = Math.max(index + Math.max(from.length, 1), from.length > 0 ? 0 : below) + 1
  return index < 0 ? [] : current.slice(Math.max(0, index - 1), end)
}

export function findRepeating(changes: readonly Change[], earlier: Body, current: Body): Change[] {
  const originals = new Map(earlier.flatMap((node) => idsOf(node).map((id) => [id, node] as const)))
  const originalsOf = (node: Node): Body => [...new Set(idsOf(node).flatMap((id) => originals.get(id) ?? []))]
  const isOld = (node: Node): boolean => originalsOf(node).length > 0
  const gains = current
    .filter((node) => foldedText([node]) !== foldedText(originalsOf(node)))
    .map((node) => ({ node, words: newWords(originalsOf(node), [node]) }))
  const allGained = new Set(gains.flatMap(({ words }) => [...words]))
  const [then, now, old] = [spacedText(earlier), spacedText(current), spacedText(current.filter(isOld))]
  const removed = spacedText(changes.flatMap(({ from }) => from))
  const added = spacedText(changes.flatMap(({ to }) => to))
  const growth = (words: string): number => count(added, words) - count(removed, words)
  const repeats = (words: string, text: string): boolean =>
    text.includes(words) && count(then, words) === 1 && growth(words) > 0
  // A join leaves the end of a block in front of the start of the next, wherever they were pasted since.
  const isJoined = (ending: string): boolean => {
    const next = OPENING.exec(then.slice(then.indexOf(ending) + ending.length))?.[0]
    return next !== undefined && repeats(ending, then) && now.includes(ending.replace(' \n ', '') + next)
  }
  // Plans repeat their figures, so one is too many only if the earlier text had fewer.
  const isSurplus = (figure: string): boolean =>
    growth(figure) > 0 && count(now, figure) + growth(figure) > count(then, figure)
  return changes.filter((change) => {
    const [text, lost] = [foldedText(change.to), newWords(change.from, change.to)]
    const related = gains.filter(
      ({ node, words }) => isOld(node) || !sharesOnlyFormula(lost, words, allGained),
    )
    const holders = related.filter(({ words }) => sharesMuch(lost, words)).map(({ node }) => node)
    const [held, changed] = [spacedText(holders), spacedText(related.map(({ node }) => node))]
    // In the blocks beside it, one word or figure is enough. A new one may be split off, if the block is still there.
    const neighbours = blocksBeside(change, current)
    const beside = spacedText(
      neighbours.filter((node) => change.from.length > 0 || isOld(node) || holders.includes(node)),
    )
    const endings = change.cell === null ? (spaced(text).match(ENDING) ?? []) : []
    return (
      phrasesOf(text, CLAUSE).some((words) => repeats(words, changed)) ||
      phrasesOf(text, PHRASE).some((words) => repeats(words, held)) ||
      wordsIn(text).some((word) => /\p{L}/u.test(word) && repeats(word, beside)) ||
      figuresIn(text).some((figure) => beside.includes(figure) && isSurplus(figure)) ||
      endings.some((words) => repeats(words, old + spacedText(neighbours)) || isJoined(words))
    )
  })
}
