/** Matches too weak to merge by. They are made only where the other side edited the text, to raise a conflict. */
import { isReshaped } from '../attributes.ts'
import { at } from '../node.ts'
import {
  baseLineOf,
  isBoundary,
  isBreak,
  type TokenLine,
  type Token,
  tokensOf,
  tokenWeight,
} from '../tokens.ts'
import { hasUnmatched, overtypedTokens, SHORT_BLOCK, survivorsOf } from './transfers.ts'
import { isValue } from './values.ts'

type WeakMatch = (base: readonly TokenLine[], side: readonly TokenLine[], other: readonly TokenLine[]) => void

const isPunctuation = (token: Token): boolean => isBoundary(token) && !isBreak(token)

const isEdited = (line: TokenLine): boolean =>
  hasUnmatched(line) || isReshaped((baseLineOf(line) ?? line).node, line.node)

/** Whether a side edited a line of the base. Few lines are asked about. */
function editsOf(side: readonly TokenLine[]): (line: TokenLine) => boolean {
  let lines: Map<TokenLine | undefined, TokenLine[]> | undefined
  return (line) => (lines ??= Map.groupBy(side, baseLineOf)).get(line)?.some(isEdited) ?? false
}

/**
 * A new block exactly in place of a deleted one may be its rewrite. If the other side edited the deleted one, the
 * two are matched as doubtful, so that the conflict is between them and the text does not have both.
 */
export const matchRewrites: WeakMatch = (base, side, other) => {
  const survivors = survivorsOf(side)
  const isEditedByOther = editsOf(other)
  const places = [-1, ...side.map((line) => baseLineOf(line)?.index ?? NaN), base.length]
  for (const line of side) {
    if (line.origin !== undefined || line.tokens.length === 1) continue
    const deleted = base[at(places, line.index) + 1]
    if (deleted?.node.type !== line.node.type || places[line.index + 2] !== deleted.index + 1) continue
    if (!isEditedByOther(deleted) || deleted.tokens.some((token) => survivors.has(token))) continue
    const start = at(line.tokens, 0)
    start.base = line.origin = at(deleted.tokens, 0)
    start.doubtful = true
    line.key = deleted.key
  }
}

/** The maximal runs of tokens that pass the test, without punctuation. */
function phrasesOf(lines: readonly TokenLine[], test: (token: Token) => boolean): Token[][] {
  const phrases: Token[][] = [[]]
  for (const token of tokensOf(lines)) {
    if (test(token) && !isBoundary(token)) phrases.at(-1)?.push(token)
    else if (phrases.at(-1)?.length !== 0) phrases.push([])
  }
  return phrases.filter((phrase) => tokenWeight(phrase) >= 2)
}

const keyOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join('\0')

/** What a split or join can cut off a line: its first and last tokens, longest first. */
function edgeWordsOf(line: TokenLine): Token[][] {
  const tokens = line.tokens.filter((token) => !isBoundary(token))
  return [4, 3, 2, 1].flatMap((length) => [tokens.slice(0, length), tokens.slice(-length)])
}

/** The 预算 of a deleted 预算：700元 has not moved into a new heading 经费预算. */
function isLabel(word: readonly Token[]): boolean {
  const last = at(word, word.length - 1)
  return /^[:：]/u.test(last.line.tokens[last.line.tokens.indexOf(last) + 1]?.text ?? '')
}

function linkDoubtful(word: readonly Token[], copy: readonly Token[]): void {
  for (const [index, token] of copy.entries()) {
    token.base = at(word, index)
    token.doubtful = true
    token.line.origin ??= token.base
  }
}

/**
 * A word moved to another block is too short for a match, and looks deleted and retyped. If the other side removed
 * just that word, the copy would bring it back, so it is matched as doubtful.
 */
export const matchMovedWords: WeakMatch = (base, side, other) => {
  const survivors = survivorsOf([...side, ...other])
  const removed = new Map(
    phrasesOf(base, (token) => !survivors.has(token))
      .filter((word) => !isLabel(word))
      .map((word) => [keyOf(word), word]),
  )
  const replaced = overtypedTokens(side)
  for (const line of side.filter(hasUnmatched)) {
    for (const copy of edgeWordsOf(line)) {
      const word = removed.get(keyOf(copy))
      if (word === undefined || word[0]?.line === baseLineOf(line) || copy.some((token) => token.base))
        continue
      // New text may quote what its author replaced.
      if (word.every((token) => replaced.has(token)) || isValue(copy)) continue
      removed.delete(keyOf(copy))
      linkDoubtful(word, copy)
    }
  }
}

/**
 * Deleting a block that the other side edited is a conflict. If all that is left of the block is its first or last
 * word, the conflict must cover that word too, or restoring the block would repeat it.
 */
export const matchEdgeWords: WeakMatch = (base, side, other) => {
  const survivors = survivorsOf(side)
  const typed = new Map(phrasesOf(side, (token) => token.base === null).map((word) => [keyOf(word), word]))
  const isEditedByOther = editsOf(other)
  for (const line of base) {
    if (line.tokens.some((token) => survivors.has(token)) || !isEditedByOther(line)) continue
    for (const word of edgeWordsOf(line)) {
      const copy = typed.get(keyOf(word))
      if (copy === undefined || isValue(copy)) continue
      typed.delete(keyOf(word))
      linkDoubtful(word, copy)
      break
    }
  }
}

/**
 * New text at the end of the line above a deleted block may be that block, joined and wholly retyped: if the block
 * is short, or if the deletion began in that line.
 */
export const matchRetyped: WeakMatch = (base, side, other) => {
  const survivors = survivorsOf(side)
  const isEditedByOther = editsOf(other)
  for (const line of side.filter(hasUnmatched)) {
    const last = line.tokens.findLast((token) => token.base !== null && !isPunctuation(token))?.base
    const ending = line.tokens.findLast((token) => !isPunctuation(token))
    if (!last || ending?.base !== null || isValue([ending])) continue
    const below = base[last.line.index + 1]
    if (below === undefined || !isEditedByOther(below) || below.node.children.length > 0) continue
    if (below.tokens.some((token) => survivors.has(token) && !isPunctuation(token))) continue
    const lostEnding = last !== last.line.tokens.findLast((token) => !isPunctuation(token))
    if (lostEnding || below.tokens.length <= SHORT_BLOCK) line.mergedWith ??= below
  }
}
