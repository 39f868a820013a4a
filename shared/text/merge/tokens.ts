import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { NUMERALS, splitTokens } from '#shared/plan/compare/splitTokens.ts'
import { pushAll } from './arrays.ts'
import { compactRuns, HARD_BREAK, type Node, ownText, type Run } from './node.ts'

export { splitTokens }

/** A block of one version. Blocks that are the same in several versions share a key. */
export type TokenLine = {
  node: Node
  key: string
  index: number
  tokens: Token[]
  /** On a side's line: where it starts in the base. Unset for a wholly new block. */
  origin?: Token | undefined
  /** On a side's line: another line from which its new text may come. The two are merged together. */
  mergedWith?: TokenLine
}

export type Token = {
  /** '' for the break that starts a block. */
  text: string
  /** Per UTF-16 unit. */
  marks: readonly string[]
  items: readonly number[]
  line: TokenLine
  /** On a side's token: the base token that it is. */
  base: Token | null
  /** The match with `base` may be a coincidence. */
  doubtful: boolean
}

export const isBreak = (token: Token): boolean => token.text === ''

/** Whether a phrase ends here: punctuation, a break, or the end of the text. */
export const isBoundary = (token: Token | undefined): boolean =>
  token === undefined || /^[\p{P}\n]?$/u.test(token.text)

export const isHan = (token: Pick<Token, 'text'> | undefined): boolean =>
  /^\p{Script=Han}$/u.test(token?.text ?? '')

/** The shortest runs that can be a word: a longer token, or two Chinese characters. */
export const wordRuns = <T extends Pick<Token, 'text'>>(tokens: readonly T[]): T[][] =>
  tokens.flatMap((token, index) => {
    if (token.text.length > 1) return [[token]]
    return isHan(token) && isHan(tokens[index + 1]) ? [tokens.slice(index, index + 2)] : []
  })

// A lone numeral is usually part of a word, as in 统一.
const HAS_NUMBER = new RegExp(`\\p{Nd}|[${NUMERALS}].|.[${NUMERALS}]`, 'u')
export const isFigure = (token: Pick<Token, 'text'>): boolean => HAS_NUMBER.test(token.text)
export const hasFigure = (text: string): boolean =>
  splitTokens(text).some((token) => isFigure({ text: token }))

/** How distinctive a run of tokens is: a figure counts double. */
export const tokenWeight = (tokens: readonly Token[]): number =>
  tokens.length + tokens.filter(isFigure).length

export const textOfTokens = (tokens: readonly Token[]): string =>
  tokens.map(({ text }) => text || '\n').join('')

export const sameText = (a: Token, b: Token): boolean => a.text === b.text

export const marksPerUnit = (runs: readonly Run[]): string[] =>
  runs.flatMap(({ text, marks }) => Array<string>(text.length).fill(marks))

/** The inverse of `marksPerUnit`. */
export const runsOfUnits = (text: string, marks: readonly string[]): Run[] =>
  compactRuns(
    text.split('').map((unit, at) => ({ text: unit, marks: unit === '\n' ? HARD_BREAK : (marks[at] ?? '') })),
  )

/** A line with only its break; `tokenize` adds the text of those that somebody changed. */
export function createLine(node: Node, key: string, index: number): TokenLine {
  const line: TokenLine = { node, key, index, tokens: [] }
  line.tokens.push({ text: '', marks: [], items: [], line, base: null, doubtful: false })
  return line
}

/** The versions of a merge share their unchanged nodes. */
export const splitNode = memoizeWeak((node: Node): readonly string[] => splitTokens(ownText(node)))

export function tokenize(line: TokenLine): void {
  const marks = marksPerUnit(line.node.runs)
  let from = 0
  for (const text of splitNode(line.node)) {
    const to = from + text.length
    const items = line.node.source?.text.slice(from, to) ?? []
    line.tokens.push({ text, marks: marks.slice(from, to), items, line, base: null, doubtful: false })
    from = to
  }
}

/** The base line that a side's line is, if any. */
export const baseLineOf = (line: TokenLine): TokenLine | undefined => line.tokens[0]?.base?.line

/** Several times faster than `flatMap`. */
export function tokensOf(lines: readonly TokenLine[]): Token[] {
  const all: Token[] = []
  for (const { tokens } of lines) pushAll(all, tokens)
  return all
}
