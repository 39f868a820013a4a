/** Compares texts by their words and phrases, for checks that must not depend on an alignment. */
import { at, type Node, textOf } from '../node.ts'
import { isFigure, splitTokens, wordRuns } from '../tokens.ts'

/** In Chinese characters, two to a word. Shorter phrases recur by chance. Long ones seldom do, even in a plan's formulas. */
export const PHRASE = 4
export const LONG_PHRASE = 6

/** A line for each block, with one width of punctuation. */
export const normalizedLines = (nodes: readonly Node[]): string =>
  nodes.map((node) => `${textOf(node).normalize('NFKC')}\n`).join('')

const tokensOf = (text: string): string[] => splitTokens(text).filter((token) => token !== ' ')
const spaceOut = (tokens: readonly string[]): string =>
  tokens.map((token) => ` ${token.replaceAll(' ', '')} `).join('')
const lengthOf = (token: string): number =>
  token.length > 2 && !isFigure({ text: token }) ? 2 : token.length

/** The text with spaces around each token, so that a search finds whole tokens only. Words and phrases have this form. */
export const spaced = (text: string): string => spaceOut(tokensOf(text))

export const wordsInText = (text: string): string[] =>
  wordRuns(splitTokens(text).map((token) => ({ text: token }))).map((word) =>
    spaceOut(word.map((token) => token.text)),
  )

/** From each token, the shortest run that has this length. */
function runsOf(line: string, length: number): string[] {
  const tokens = tokensOf(line)
  return tokens.flatMap((_, start) => {
    let [end, reached] = [start, 0]
    while (reached < length && end < tokens.length) reached += lengthOf(at(tokens, end++))
    return reached < length ? [] : spaceOut(tokens.slice(start, end))
  })
}

/** Every run of tokens of this length within a line, or a shorter line whole, unless it has no word in it. */
export const phrasesOf = (text: string, length: number): string[] =>
  text
    .split(/[\n\t]/u)
    .flatMap((line) => {
      const runs = runsOf(line, length)
      return runs.length === 0 && line.length > 1 ? spaced(line) : runs
    })
    .filter((phrase) => /\p{L}/u.test(phrase))

/** The phrases of `text` that `other` does not have. */
export function phrasesNotIn(text: string, other: string, length = PHRASE): string[] {
  const known = spaced(other)
  return phrasesOf(text, length).filter((phrase) => !known.includes(phrase))
}
