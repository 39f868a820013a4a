/** Owners and sums recur throughout a plan, so one that turns up in another block is no sign that text moved there. */
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { at, ownText } from '../node.ts'
import { baseLineOf, isBoundary, isFigure, type TokenLine, type Token } from '../tokens.ts'

function labelledTokens({ node, tokens }: TokenLine): Token[] {
  const tails = tokens.length > 1 ? tailsIn(ownText(node)) : []
  let offset = 0
  return tokens.filter(({ text }) => {
    offset += text.length
    return text !== '' && tails.some(({ start, end }) => start < offset && offset <= end)
  })
}

function isOneFigure(tokens: readonly Token[]): boolean {
  const words = tokens.filter((token) => !isBoundary(token))
  return words.length === 1 && words.every(isFigure)
}

/** The figures that stand where their block had another one. */
function changedFigures(line: TokenLine): Token[] {
  const source = baseLineOf(line)
  if (source === undefined) return []
  const figures: Token[] = []
  let typed: Token[] = []
  let from = 0
  for (const token of [...line.tokens, undefined]) {
    if (token !== undefined && token.base?.line !== source) typed.push(token)
    else {
      const to = token?.base ? source.tokens.indexOf(token.base, from) : source.tokens.length
      if (to < 0) continue
      if (isOneFigure(typed) && isOneFigure(source.tokens.slice(from, to))) figures.push(...typed)
      ;[from, typed] = [to + 1, []]
    }
  }
  return figures
}

/** The tokens of a side's line that are values: its labelled fields, and each figure that was typed over another. */
export const valueTokens = (line: TokenLine): Set<Token> =>
  new Set([...labelledTokens(line), ...changedFigures(line)])

/** Whether a word, which lies in one line, is a value there. */
export function isValue(word: readonly Token[]): boolean {
  const values = valueTokens(at(word, 0).line)
  return word.every((token) => values.has(token))
}

/** Different titles often end alike, as 篮球赛 and 排球赛 do. */
const MAX_SHARED_ENDING = 2

/** Whether matched tokens of one line are only values. If the two blocks' other words differ, a short ending is ignored. */
export function areValues(tokens: readonly Token[], differ: boolean): boolean {
  const values = valueTokens(at(tokens, 0).line)
  const words = tokens.filter((token) => !isBoundary(token))
  const others = words.filter((token) => !values.has(token)).length
  return others < words.length && others <= (differ ? MAX_SHARED_ENDING : 0)
}
