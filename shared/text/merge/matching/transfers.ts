/**
 * Checks text that was matched across blocks. It is a split, a join or a cut and paste, or else a new block
 * that merely resembles a deleted one, and then a colleague's edit must not follow it.
 */
import { addTo, at } from '../node.ts'
import { isHeading } from '../outline.ts'
import { baseLineOf, isBoundary, type TokenLine, type Token, tokenWeight } from '../tokens.ts'
import { areValues, isValue } from './values.ts'

type Evidence = {
  tokens: readonly Token[]
  /** The source has other words in their place, and the target cites the old ones or happens to have them too. */
  quoted: boolean
  /** The target has them only as its values. */
  onlyValues: boolean
  /** Tokens of the source and the target that matched nothing. */
  lost: number
  added: number
  /** The blocks are where a split or join would leave them. */
  adjacent: boolean
  /** A whole block was deleted and a wholly new one appeared. */
  replaced: boolean
}

function classify({
  tokens,
  quoted,
  onlyValues,
  lost,
  added,
  adjacent,
  replaced,
}: Evidence): 'certain' | 'doubtful' | 'coincidence' {
  if (quoted || onlyValues) return 'coincidence'
  const length = tokenWeight(tokens)
  const [fewer, more] = [Math.min(lost, added), Math.max(lost, added)]
  if (tokens.every(isBoundary)) return adjacent && fewer === 0 ? 'certain' : 'coincidence'
  if (more === 0 || (adjacent && length >= fewer)) return 'certain'
  if (length >= 5 && (lost === 0 || ((!replaced || added === 0) && length >= 2 * more))) return 'certain'
  const isEdgeOfSource = tokens.some(({ base }) =>
    [1, -1].some((edge) => base === base?.line.tokens.at(edge)),
  )
  if (adjacent && isEdgeOfSource && length >= 3) return 'doubtful'
  return length >= 8 || 2 * length >= more || length >= 2 * fewer ? 'doubtful' : 'coincidence'
}

export function survivorsOf(side: readonly TokenLine[]): Set<Token | null> {
  const survivors = new Set<Token | null>()
  for (const { tokens } of side) for (const { base } of tokens) survivors.add(base)
  return survivors
}

/** Whether a line has a token that matches none of the base. Most have not, and then nothing more can match. */
export const hasUnmatched = ({ tokens }: TokenLine): boolean => tokens.some(({ base }) => base === null)

const hasTransfer = (line: TokenLine): boolean =>
  line.tokens.some(({ base }) => base !== null && base.line !== baseLineOf(line))

const firstMatch = (line: TokenLine): Token | undefined =>
  line.tokens.slice(1).find(({ base }) => base !== null)

export const SHORT_BLOCK = 8

/**
 * A block that was joined to another and then edited can leave too little for a match. If one of its words is in
 * new text at the end of the block above (of any block, for a short one), that word is matched as doubtful.
 */
export function matchRemnants(base: readonly TokenLine[], side: readonly TokenLine[]): void {
  const survivors = survivorsOf(side)
  const endings = side.flatMap(({ tokens }) => {
    const last = tokens.findLastIndex(
      (token, index) => token.base !== null && (index === 0 || !isBoundary(token)),
    )
    return last < 0 || last + 2 >= tokens.length
      ? []
      : { above: tokens[last]?.base?.line, tokens: tokens.slice(last + 1) }
  })
  let above: TokenLine | undefined
  for (const line of base) {
    if (line.tokens.some((token) => survivors.has(token))) above = line
    else
      endings.some(
        (ending) =>
          (ending.above === above || line.tokens.length <= SHORT_BLOCK) &&
          linkWord(line.tokens, ending.tokens),
      )
  }
}

/** Links the first two consecutive tokens that both lists have. */
function linkWord(source: readonly Token[], target: readonly Token[]): boolean {
  for (let index = 0; index + 2 <= target.length; index++) {
    const word = target.slice(index, index + 2)
    if (word.some((token) => token.base !== null || isBoundary(token) || token.text === ' ')) continue
    const start = source.findIndex((_, from) =>
      word.every(({ text }, step) => text === source[from + step]?.text),
    )
    if (start < 0 || isValue(word)) continue
    for (const [step, token] of word.entries()) {
      token.base = at(source, start + step)
      token.doubtful = true
    }
    return true
  }
  return false
}

/** Whether there is new text at the break between two lines, which could come from either of their sources. */
const isResplit = (above: TokenLine, line: TokenLine, source: TokenLine): boolean =>
  above.tokens.length > 1 &&
  'id' in source.node.attrs &&
  above.tokens.findLast(({ base }) => base !== null)?.base?.line.index === source.index - 1 &&
  (above.tokens.at(-1)?.base === null || line.tokens[1]?.base === null)

/** A block is the one whose text it starts with, even if Enter or a paste gave it another id. */
export function pairByText(side: readonly TokenLine[]): void {
  if (side.every(baseLineOf)) return
  const owners = new Map(side.map((line) => [baseLineOf(line), line]))
  const heads = new Map<TokenLine, number>()
  for (const { base } of side.flatMap(({ tokens }) => tokens.slice(1)))
    if (base !== null && heads.get(base.line) !== 1)
      heads.set(base.line, Math.min(heads.get(base.line) ?? Infinity, base.line.tokens.indexOf(base)))
  for (const line of side) {
    const first = baseLineOf(line) === undefined ? firstMatch(line) : undefined
    if (!first?.base) continue
    const source = first.base.line
    const owner = owners.get(source)
    if (source.tokens[heads.get(source) ?? 0] !== first.base || (owner && firstMatch(owner))) continue
    const above = side[line.index - 1]
    if (owner === undefined && heads.get(source) !== 1 && above && isResplit(above, line, source)) {
      line.mergedWith = above
      continue
    }
    if (first.doubtful) continue
    if (owner !== undefined) {
      if (heads.get(source) !== 1 && owner.tokens.length > 1) continue
      at(owner.tokens, 0).base = null
    }
    at(line.tokens, 0).base = at(source.tokens, 0)
  }
}

/** A new block right behind one that lost its ending is that ending, split off and rewritten. A heading behind other text is not. */
export function setOrigins(side: readonly TokenLine[]): void {
  const survivors = survivorsOf(side)
  let lostEnding: Token | undefined
  for (const line of side) {
    const matched = line.tokens.map(({ base }) => base).filter((base) => base !== null)
    const isNewSection = isHeading(line.node) && lostEnding?.line.node.type !== line.node.type
    line.origin = matched[0] ?? (line.tokens.length > 1 && !isNewSection ? lostEnding : undefined)
    const last = matched.length > 1 ? matched.at(-1) : undefined
    const rest = last?.line.tokens.slice(last.line.tokens.indexOf(last) + 1) ?? []
    lostEnding = rest.some((token) => survivors.has(token)) ? undefined : rest.at(-1)
  }
}

/** The tokens that a side typed other words over, in a block that is still there. */
export function overtypedTokens(side: readonly TokenLine[]): Set<Token | null> {
  const replaced = new Set<Token | null>()
  for (const line of side) {
    const source = baseLineOf(line)
    if (source === undefined || line.tokens.length === 1) continue
    let [from, isTyped] = [0, false]
    for (const token of [...line.tokens, undefined]) {
      if (token !== undefined && token.base?.line !== source) isTyped ||= !isBoundary(token)
      else {
        const to = token?.base ? source.tokens.indexOf(token.base) : source.tokens.length
        if (isTyped) for (const lost of source.tokens.slice(from, to)) replaced.add(lost)
        ;[from, isTyped] = [to + 1, false]
      }
    }
  }
  return replaced
}

/** Whether a copy is amid the words that stayed around its original. A move would have taken them along. */
function repeatsContext(tokens: readonly Token[], survivors: ReadonlySet<Token | null>): boolean {
  return [-1, 1].some((step) => {
    const edge = at(tokens, step < 0 ? 0 : tokens.length - 1)
    const near = (token: Token | null, distance: number): Token | undefined =>
      token?.line.tokens[token.line.tokens.indexOf(token) + step * distance]
    return [1, 2, 3].every((distance) => {
      const [copy, original] = [near(edge, distance), near(edge.base, distance)]
      return (
        original !== undefined &&
        copy?.text === original.text &&
        copy.base !== original &&
        survivors.has(original)
      )
    })
  })
}

/** Marks doubtful matches, and returns the tokens whose match is a coincidence. */
export function checkTransfers(base: readonly TokenLine[], side: readonly TokenLine[]): Token[] {
  if (!side.some(hasTransfer)) return []
  const coincidences: Token[] = []
  const survivors = survivorsOf(side)
  const previousSurvivor = ({ index }: TokenLine): TokenLine | undefined =>
    base.slice(0, index).findLast(({ tokens }) => tokens.some((token) => survivors.has(token)))
  const replaced = overtypedTokens(side)
  let previous = new Map<TokenLine | undefined, Token[]>()
  for (const line of side) {
    const sources = new Map<TokenLine | undefined, Token[]>()
    for (const token of line.tokens) if (token.base !== null) addTo(sources, token.base.line, token)
    const added = line.tokens.slice(1).filter((token) => token.base === null).length
    const isNew = baseLineOf(line) === undefined
    for (const [source, tokens] of sources) {
      if (source === undefined || source === baseLineOf(line)) continue
      const isGone = !survivors.has(at(source.tokens, 0))
      const lost = source.tokens.slice(1).filter((token) => !survivors.has(token)).length
      const adjacent = (isNew && previous.has(source)) || (isGone && sources.has(previousSurvivor(source)))
      // A split can leave only fields in a block, and a join can bring a whole line of them.
      const isSplitOrJoin = adjacent && (!isGone || lost === 0)
      const verdict = classify({
        tokens,
        onlyValues: !isSplitOrJoin && areValues(tokens, lost > 0 && added > 0),
        quoted:
          tokens.every(({ base }) => replaced.has(base)) &&
          (added > tokens.length ||
            (!isNew && tokens.length < SHORT_BLOCK) ||
            repeatsContext(tokens, survivors)),
        lost,
        added,
        adjacent,
        // An imported list item loses its id when it is lifted out of the list.
        replaced: isNew && isGone && 'id' in source.node.attrs,
      })
      for (const token of tokens) {
        if (verdict === 'coincidence') coincidences.push(token)
        token.doubtful = verdict === 'doubtful'
      }
    }
    if (sources.size > 0) previous = sources
  }
  return coincidences
}
