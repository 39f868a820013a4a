import { type WordingEdit, wordingEditsBetween } from '../../suggestion.ts'
import { HARD_BREAK, type Node, ownText } from '../node.ts'
import { marksPerUnit, runsOfUnits } from '../tokens.ts'

/** The diff may replace "a disco " by "new branches ". That last space is unchanged, and says nothing about the words' marks. */
const withoutLastSpace = (old: string, { from, to, insert }: WordingEdit): WordingEdit =>
  to > from + 1 && old[to - 1] === ' ' && insert.endsWith(' ')
    ? { from, to: to - 1, insert: insert.slice(0, -1) }
    : { from, to, insert }

/** Unchanged text keeps its marks; new text takes those of the character before it. */
export function nodeWithText(node: Node, text: string): Node {
  let marks = marksPerUnit(node.runs)
  const old = ownText(node)
  for (const edit of wordingEditsBetween(old, text).toReversed()) {
    const { from, to, insert } = withoutLastSpace(old, edit)
    const inherited = marks[Math.max(0, to - 1)] ?? ''
    const added = Array<string>(insert.length).fill(inherited === HARD_BREAK ? '' : inherited)
    marks = marks.slice(0, from).concat(added, marks.slice(to))
  }
  return { type: node.type, attrs: node.attrs, runs: runsOfUnits(text, marks), children: node.children }
}
