import { wordingEditsBetween } from '../../suggestion.ts'
import { appendRun, HARD_BREAK, type Node, ownText, type Run } from '../node.ts'
import { marksPerUnit } from '../tokens.ts'

/** Unchanged text keeps its marks; new text takes those of the character before it. */
export function nodeWithText(node: Node, text: string): Node {
  let marks = marksPerUnit(node.runs)
  for (const { from, to, insert } of wordingEditsBetween(ownText(node), text).toReversed()) {
    const inherited = marks[Math.max(0, to - 1)] ?? ''
    const added = Array<string>(insert.length).fill(inherited === HARD_BREAK ? '' : inherited)
    marks = marks.slice(0, from).concat(added, marks.slice(to))
  }
  const runs: Run[] = []
  for (const [index, unit] of text.split('').entries())
    appendRun(runs, unit, unit === '\n' ? HARD_BREAK : (marks[index] ?? ''))
  return { type: node.type, attrs: node.attrs, runs, children: node.children }
}
