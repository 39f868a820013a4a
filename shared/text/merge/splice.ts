import { spliced } from './arrays.ts'
import { compactRuns, HARD_BREAK, type Node, ownText } from './node.ts'
import { marksPerUnit } from './tokens.ts'

/** Replaces the UTF-16 range [from, to). `items` are the Yjs ids of the new text, if it has any. */
export type Splice = { from: number; to: number; text: string; items?: readonly number[] }

/** Applies disjoint splices to a text block. New text takes the marks of what it replaces, as in the editor. */
export function spliceText(node: Node, splices: readonly Splice[]): Node {
  if (splices.length === 0) return node
  const marks = marksPerUnit(node.runs)
  let units = ownText(node)
    .split('')
    .map((text, index) => ({ text, marks: marks[index] ?? '', item: node.source?.text[index] ?? NaN }))
  for (const { from, to, text, items } of splices.toSorted((a, b) => b.from - a.from || b.to - a.to)) {
    const inherited =
      [marks[from], marks[from - 1]].find((one) => one !== undefined && one !== HARD_BREAK) ?? ''
    const added = text
      .split('')
      .map((unit, index) => ({ text: unit, marks: inherited, item: items?.[index] ?? NaN }))
    units = spliced(units, from, to - from, added)
  }
  const source = node.source && { source: { ...node.source, text: units.map(({ item }) => item) } }
  return { ...node, runs: compactRuns(units), ...source }
}
