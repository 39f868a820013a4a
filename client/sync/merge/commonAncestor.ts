/**
 * The text that a device and a restored server last had in common, which neither kept. It is what both have
 * received, less what both have deleted.
 */
import * as Y from 'yjs'
import { appendRun, type Node, ownText, type Run } from '#shared/text/merge/node.ts'
import { marksPerUnit } from '#shared/text/merge/tokens.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { deletedByBoth } from '../yjs/deletedByBoth.ts'
import { docOf } from '../yjs/updates.ts'

/** The union of two parts of one sequence. */
function interleave<T>(
  a: readonly T[],
  b: readonly T[],
  idOf: (one: T) => unknown,
  both: (a: T, b: T) => T,
): T[] {
  const positions = new Map(b.map((one, index) => [idOf(one), index]))
  const union: T[] = []
  let next = 0
  for (const one of a) {
    const position = positions.get(idOf(one)) ?? -1
    const twin = position < next ? undefined : b[position]
    if (twin !== undefined) for (const other of b.slice(next, position)) union.push(other)
    union.push(twin === undefined ? one : both(one, twin))
    if (twin !== undefined) next = position + 1
  }
  return [...union, ...b.slice(next)]
}

type Unit = { text: string; marks: string; item: number }

function unitsOf(node: Node): Unit[] {
  const text = ownText(node)
  return marksPerUnit(node.runs).map((marks, index) => ({
    text: text.charAt(index),
    marks,
    item: node.source?.text[index] ?? NaN,
  }))
}

const uniteAll = (a: readonly Node[], b: readonly Node[]): Node[] =>
  interleave(a, b, ({ source }) => source?.element, unite)

function unite(a: Node, b: Node): Node {
  // A mark that one of them lacks was removed since.
  const units = interleave(
    unitsOf(a),
    unitsOf(b),
    ({ item }) => item,
    (x, y) => (x.marks.length > y.marks.length ? x : y),
  )
  const runs: Run[] = []
  for (const { text, marks } of units) appendRun(runs, text, marks)
  const source = { element: b.source?.element ?? NaN, text: units.map(({ item }) => item) }
  return {
    type: b.type,
    attrs: { ...a.attrs, ...b.attrs },
    runs,
    children: uniteAll(a.children, b.children),
    source,
  }
}

/** `ours` must keep its deleted content, as far as the device has received it. The rest comes from `current`. */
export function commonAncestor(ours: Y.Doc, current: Y.Doc): Tree {
  const theirs = docOf(Y.encodeStateAsUpdate(current), { gc: false })
  const [own, other] = [Y.snapshot(ours), Y.snapshot(theirs)]
  const clocks = new Map(
    [...own.sv].map(([client, clock]) => [client, Math.min(clock, other.sv.get(client) ?? 0)]),
  )
  const part = (doc: Y.Doc, deleted: Y.Snapshot['ds']): Tree =>
    readTree(Y.createDocFromSnapshot(doc, Y.createSnapshot(deleted, clocks), docOf()))
  const [a, b] = [part(ours, deletedByBoth(ours, theirs, clocks)), part(theirs, other.ds)]
  return { front: { ...a.front, ...b.front }, body: uniteAll(a.body, b.body) }
}
