/** Compares texts by their phrases, for checks that must not depend on an alignment. */
import { type Node, textOf } from './node.ts'

/** Shorter phrases recur by chance. Long ones seldom do, even in a plan's formulas. */
export const PHRASE = 4
export const LONG_PHRASE = 6

/** A line for each block, with one width of punctuation. */
export const plainText = (nodes: readonly Node[]): string =>
  nodes.map((node) => `${textOf(node).normalize('NFKC')}\n`).join('')

/** Every run of a few characters within a line, or a shorter line whole, unless it has no word in it. */
export const phrasesOf = (text: string, length: number): string[] =>
  text
    .split(/[\n\t]/u)
    .flatMap((line) =>
      Array.from({ length: Math.max(1, line.length - length + 1) }, (_, start) =>
        line.slice(start, start + length),
      ),
    )
    .filter((phrase) => phrase.length > 1 && /\p{L}/u.test(phrase))

/** The phrases of `text` that `other` does not have. */
export const phrasesNotIn = (text: string, other: string, length = PHRASE): string[] =>
  phrasesOf(text, length).filter((phrase) => !other.includes(phrase))
