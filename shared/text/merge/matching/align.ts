/**
 * Finds which of a side's tokens are tokens of the base. Yjs item ids settle it inside a block that was only
 * typed in. A split, join, conversion or move rewrites the text, so the rest is matched by content.
 */
import { diffArrays } from 'diff'
import { addTo, at, sameList } from '../node.ts'
import {
  baseLineOf,
  isBreak,
  isHan,
  type TokenLine,
  sameText,
  type Token,
  tokensOf,
  tokenWeight,
} from '../tokens.ts'
import { checkTransfers, hasUnmatched, matchRemnants, pairByText, setOrigins } from './transfers.ts'

/** Runs of less weight are matched only between neighbours that match. */
const MIN_RUN = 3
/** A phrase that occurs more often says nothing about where text went. */
const MAX_OCCURRENCES = 24
const MAX_EDIT_LENGTH = 200

type Match = { base: number; side: number; length: number }

function gramAt(tokens: Token[], index: number): string {
  const gram = tokens.slice(index, index + MIN_RUN)
  if (tokenWeight(gram.slice(0, -1)) >= MIN_RUN) gram.pop()
  return gram.map(({ text }) => text).join('\0')
}

class Aligner {
  private readonly base: Token[]
  private readonly side: Token[]
  private readonly indexOf = new Map<Token | null | undefined, number>()
  private readonly taken: Set<Token | null>

  constructor(base: readonly TokenLine[], side: readonly TokenLine[]) {
    this.base = tokensOf(base)
    this.side = tokensOf(side)
    for (const [index, token] of this.base.entries()) this.indexOf.set(token, index)
    this.taken = new Set(this.side.map((token) => token.base))
  }

  private link(base: Token, side: Token): void {
    side.base = base
    this.taken.add(base)
  }

  private canLink(base: Token | undefined, side: Token | undefined): boolean {
    return (
      base !== undefined &&
      side?.base === null &&
      sameText(base, side) &&
      !isBreak(base) &&
      !this.taken.has(base)
    )
  }

  matchItems(line: TokenLine): void {
    const original = baseLineOf(line)?.tokens
    if (original === undefined) return
    if (sameList(original, line.tokens, sameText)) {
      for (const [index, token] of line.tokens.entries()) this.link(at(original, index), token)
      return
    }
    const byItem = new Map(original.map((token, index) => [token.items[0], index]))
    for (let from = 1; from < line.tokens.length;) {
      const item = at(line.tokens, from).items[0]
      const start = item === undefined ? -1 : (byItem.get(item) ?? -1)
      let length = 0
      while (
        this.canLink(original[start + length], line.tokens[from + length]) &&
        sameList(at(original, start + length).items, at(line.tokens, from + length).items)
      )
        length++
      // The binding keeps any common suffix, so a short run may come from another block's text.
      if (tokenWeight(line.tokens.slice(from, from + length)) >= MIN_RUN)
        for (let step = 0; step < length; step++)
          this.link(at(original, start + step), at(line.tokens, from + step))
      from += Math.max(1, length)
    }
  }

  private commonRuns(): Match[] {
    const grams = new Map<string, number[]>()
    const firsts = new Set<string>()
    for (const [index, token] of this.base.entries()) {
      if (this.taken.has(token) || isBreak(token)) continue
      const gram = gramAt(this.base, index)
      addTo(grams, gram, index)
      addTo(grams, `${token.line.index}\0${gram}`, index)
      firsts.add(token.text)
    }
    const runs: Match[] = []
    const diagonalEnds = new Map<number, number>()
    for (const [index, token] of this.side.entries()) {
      if (token.base !== null || !firsts.has(token.text)) continue
      const gram = gramAt(this.side, index)
      const starts = [grams.get(gram), grams.get(`${baseLineOf(token.line)?.index}\0${gram}`)].find(
        (found) => found !== undefined && found.length <= MAX_OCCURRENCES,
      )
      for (const start of starts ?? []) {
        const shift = start - index
        if ((diagonalEnds.get(shift) ?? 0) > index) continue
        let [from, to] = [index, index]
        while (this.canLink(this.base[from - 1 + shift], this.side[from - 1])) from--
        while (this.canLink(this.base[to + shift], this.side[to])) to++
        diagonalEnds.set(shift, to)
        runs.push({ base: from + shift, side: from, length: to - from })
      }
    }
    return runs
  }

  /** Greedy string tiling: the longest common runs first, preferring the same block, then the nearest. */
  matchRuns(): void {
    const expected: number[] = []
    for (const token of this.side) expected.push(this.indexOf.get(token.base) ?? (expected.at(-1) ?? 0) + 1)
    const score = ({ base, side, length }: Match): number =>
      length * (baseLineOf(at(this.side, side).line) === at(this.base, base).line ? 2 : 1)
    const distance = ({ base, side }: Match): number => Math.abs(base - at(expected, side))
    const runs = this.commonRuns().sort(
      (a, b) => score(b) - score(a) || b.length - a.length || distance(a) - distance(b),
    )
    for (const { base, side, length } of runs) {
      for (let from = 0, to = 0; to <= length; to++) {
        if (to < length && this.canLink(this.base[base + to], this.side[side + to])) continue
        if (tokenWeight(this.side.slice(side + from, side + to)) >= MIN_RUN)
          for (let step = from; step < to; step++)
            this.link(at(this.base, base + step), at(this.side, side + step))
        from = to + 1
      }
    }
  }

  /** Frees the tokens whose match was a coincidence, so that they can match elsewhere. */
  dropCoincidences(base: readonly TokenLine[], side: readonly TokenLine[]): void {
    for (const token of checkTransfers(base, side)) {
      this.taken.delete(token.base)
      token.base = null
    }
  }

  private matchGap(base: Token[], side: Token[]): void {
    let start = 0
    for (; this.canLink(base[start], side[start]); start++) this.link(at(base, start), at(side, start))
    if (start === base.length || start === side.length) return
    const options = { comparator: sameText, maxEditLength: MAX_EDIT_LENGTH }
    let [left, right] = [start, start]
    for (const { added, removed, count } of diffArrays(base.slice(start), side.slice(start), options) ?? []) {
      // One shared character inside a rewritten phrase is a coincidence.
      if (!added && !removed && (count > 1 || !(isHan(base[left]) || base[left]?.text === ' ')))
        for (let step = 0; step < count; step++) this.link(at(base, left + step), at(side, right + step))
      if (!added) left += count
      if (!removed) right += count
    }
  }

  /** Diffs the unmatched text next to each matched token with the unmatched text next to its base token. */
  matchGaps(step: 1 | -1, acrossBreaks: boolean): void {
    const gap = (tokens: Token[], anchor: number, isFree: (token: Token) => boolean): Token[] => {
      const found: Token[] = []
      for (let index = anchor + step; ; index += step) {
        const token = tokens[index]
        if (token === undefined || !isFree(token) || (isBreak(token) && !acrossBreaks)) return found
        if (!isBreak(token)) found.push(token)
      }
    }
    const anchors = this.side.map(({ base }, index) =>
      this.side[index + step]?.base === null ? this.indexOf.get(base) : undefined,
    )
    for (const [index, anchor] of [...anchors, this.base.length].entries()) {
      if (anchor === undefined || this.side[index + step]?.base !== null) continue
      // Looking back from a break leads into other blocks, which a move may have changed.
      if (step === -1 && !acrossBreaks && !this.side[index]?.text) continue
      this.matchGap(
        gap(this.base, anchor, (token) => !this.taken.has(token)),
        gap(this.side, index, (token) => token.base === null),
      )
    }
  }
}

/** Sets `base` on the side's text tokens. The breaks of paired blocks must be linked already. */
export function alignTokens(base: readonly TokenLine[], side: readonly TokenLine[]): void {
  const aligner = new Aligner(base, side)
  for (const line of side) aligner.matchItems(line)
  if (!side.some(hasUnmatched)) return setOrigins(side)
  aligner.matchRuns()
  for (const acrossBreaks of [false, true]) {
    aligner.matchGaps(1, acrossBreaks)
    aligner.matchGaps(-1, acrossBreaks)
    aligner.dropCoincidences(base, side)
  }
  aligner.matchGaps(1, false)
  matchRemnants(base, side)
  pairByText(side)
  setOrigins(side)
}
