/**
 * Takes a side's plan-wide replacements out of the merge, by making them in the base and in the other side as well.
 * The other side's edits then apply as if they had been made after them.
 */
import { alignVersions } from '../matching/clusters.ts'
import { addTo, at, type Node, opposite, ownText, type Side, SIDES, type Versions } from '../node.ts'
import { type Splice, spliceText } from '../splice.ts'
import {
  type TextSubstitution,
  findSubstitutions,
  isPunctuation,
  isYearNumber,
  type Substitution,
} from '../matching/substitutions.ts'
import type { TokenLine, Token } from '../tokens.ts'

/** A rewrite that removes this many more characters than the word is not about the word. */
const MIN_REWRITE = 4

type Body = readonly Node[]
type Place = { node: Node; offset: number }

const textBlocks = (nodes: Body): Node[] =>
  nodes.flatMap((node) => (node.children.length > 0 ? textBlocks(node.children) : node))

const offsetOf = (token: Token): number =>
  token.line.tokens.slice(0, token.line.tokens.indexOf(token)).reduce((sum, { text }) => sum + text.length, 0)

/** The tokens that overlap a range of a line's text. */
function tokensIn({ tokens }: TokenLine, from: number, to: number): Token[] {
  let end = 0
  return tokens.filter(({ text }) => (end += text.length) > from && end - text.length < to && text !== '')
}

const print = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join('')

/** The new text next to a kept token. */
const newTokens = (anchor: Token | undefined, step: -1 | 1): Token[] => {
  const found: Token[] = []
  const own = anchor?.line.tokens ?? []
  for (let place = anchor ? own.indexOf(anchor) + step : -1; own[place]?.base === null; place += step)
    found.push(at(own, place))
  return step < 0 ? found.reverse() : found
}

/** What the other side did with each token of the base. */
class Fates {
  private readonly lines: Map<Node, TokenLine>
  private readonly kept: Map<Token | null, Token>

  constructor(base: Body, other: Body) {
    const lines = alignVersions({ base, ours: other, theirs: base })
    this.lines = new Map(lines.base.map((line) => [line.node, line]))
    this.kept = new Map(lines.ours.flatMap(({ tokens }) => tokens.map((token) => [token.base, token])))
  }

  /** The stretch of the base around `lost` that the other side removed, and what it has there instead. */
  private rewriteOf(lost: Token): { removed: string; inserted: Token[] } {
    const { tokens } = lost.line
    const index = tokens.indexOf(lost)
    const from = tokens.findLastIndex((token, place) => place < index && this.kept.has(token))
    const to = tokens.findIndex((token, place) => place > index && this.kept.has(token))
    const following = newTokens(this.kept.get(tokens[from] ?? null), 1)
    return {
      removed: print(tokens.slice(from + 1, to < 0 ? undefined : to)),
      inserted: following.length > 0 ? following : newTokens(this.kept.get(tokens[to] ?? null), -1),
    }
  }

  /** Where the other side has the word of a change; 'gone' if it dropped it, and null if it changed the word itself. */
  locate(
    { before, removed, inserted, after }: Substitution,
    { base, offset }: TextSubstitution,
  ): Place | 'gone' | null {
    const [word, start] = [before + removed + after, offset - before.length]
    const line = this.lines.get(base)
    if (line === undefined) return null
    // A block that nobody changed has no text tokens.
    if (line.tokens.length === 1) {
      const node = this.kept.get(at(line.tokens, 0))?.line.node
      return node === undefined ? null : { node, offset }
    }
    const tokens = tokensIn(line, start, start + word.length)
    const first = at(tokens, 0)
    const copy = this.kept.get(first)
    if (copy !== undefined) {
      const place = offsetOf(copy) + start - offsetOf(first)
      const isIntact = !copy.doubtful && ownText(copy.line.node).startsWith(word, place)
      return isIntact ? { node: copy.line.node, offset: place + before.length } : null
    }
    const rewrite = this.rewriteOf(first)
    const [text, [head]] = [print(rewrite.inserted), rewrite.inserted]
    // Without the word that it followed, equal punctuation is the other side's own.
    if (isPunctuation(word)) return 'gone'
    if (head !== undefined && text.includes(word)) {
      const isCertain = [text, rewrite.removed].every((one) => one.split(word).length === 2)
      return isCertain
        ? { node: head.line.node, offset: offsetOf(head) + text.indexOf(word) + before.length }
        : null
    }
    if (tokens.some((token) => this.kept.has(token))) return null
    const isRewrite = !isYearNumber(removed) && rewrite.removed.length >= word.length + MIN_REWRITE
    return text === '' || isRewrite || text.includes(before + inserted + after) ? 'gone' : null
  }
}

function spliceAll(nodes: Body, splices: ReadonlyMap<Node, Splice[]>): Body {
  return nodes.map((node) =>
    node.children.length > 0
      ? { ...node, children: spliceAll(node.children, splices) }
      : spliceText(node, splices.get(node) ?? []),
  )
}

function rebase(bodies: Versions<Body>, side: Side): Versions<Body> {
  const other = opposite(side)
  const base = textBlocks(bodies.base)
  const substitutions = findSubstitutions(base, textBlocks(bodies[side]))
  if (substitutions.length === 0) return bodies
  const fates = new Fates(base, textBlocks(bodies[other]))
  const [inBase, inOther] = [new Map<Node, Splice[]>(), new Map<Node, Splice[]>()]
  for (const substitution of substitutions) {
    for (const change of substitution.changes) {
      const place = fates.locate(substitution, change)
      if (place === null) continue
      const { removed, inserted, sideOffset } = change
      const items = change.side.source?.text.slice(sideOffset, sideOffset + inserted.length) ?? []
      const splice = (offset: number): Splice => ({
        from: offset,
        to: offset + removed.length,
        text: inserted,
        items,
      })
      addTo(inBase, change.base, splice(change.offset))
      if (place === 'gone') continue
      addTo(inOther, place.node, splice(place.offset))
    }
  }
  return { ...bodies, base: spliceAll(bodies.base, inBase), [other]: spliceAll(bodies[other], inOther) }
}

export const rebaseSubstitutions = (bodies: Versions<Body>): Versions<Body> => SIDES.reduce(rebase, bodies)
