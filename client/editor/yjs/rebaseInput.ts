import type { Node } from '@tiptap/pm/model'
import { type EditorState, Selection, TextSelection, type Transaction } from '@tiptap/pm/state'
import { PositionMap } from './positionMap.ts'
import { changedRange } from './changeMapping.ts'

/** Applies what was typed between `base` and `typed` to `now`, which is `base` with colleagues' edits. */
export function rebaseInput(base: Node, typed: EditorState, now: EditorState): Transaction {
  const { tr } = now
  const map = new PositionMap(base, now.doc)
  const locate = (position: number): number =>
    map.find(position) ?? Selection.near(now.doc.resolve(map.nearest(position))).from
  const select = (position: number): Transaction =>
    tr.setSelection(TextSelection.near(tr.doc.resolve(position)))
  const { head } = typed.selection
  const range = changedRange(base, typed.doc)
  if (range === null) return select(locate(head))
  const { from, oldEnd, newEnd } = range

  // One character at a time: a colleague may have typed or split between them.
  const replaced = new Set<number>()
  for (let position = from; position < oldEnd; position++) {
    const found = map.findCharacter(position)
    if (found !== null) replaced.add(found)
  }
  const previous = base.resolve(from).parentOffset > 0 ? map.findCharacter(from - 1) : null
  const [at = previous === null ? locate(from) : previous + 1] = replaced
  for (const position of [...replaced].toSorted((a, b) => b - a)) tr.delete(position, position + 1)
  const start = tr.mapping.map(at)
  tr.replace(start, start, typed.doc.slice(from, newEnd))

  if (head >= from && head <= newEnd) return select(Math.min(start + head - from, tr.doc.content.size))
  return select(tr.mapping.map(locate(head < from ? head : head - newEnd + oldEnd), -1))
}
