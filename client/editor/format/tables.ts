import type { Command, Editor } from '@tiptap/core'
import { cellAround, CellSelection, nextCell } from '@tiptap/pm/tables'
import { NODES } from '#shared/text/schema.ts'
import { newBlockId } from '../schema/ids.ts'
import { commands } from '../slash/commands.ts'

/** Inserts a table below the current block, so that no text is split or replaced. */
export function insertTableBelow(editor: Editor): void {
  const { $to, empty } = editor.state.selection
  const isBlank =
    empty && $to.depth === 1 && $to.parent.type.name === NODES.paragraph && $to.parent.childCount === 0
  if (!isBlank) editor.commands.insertContentAt($to.after(1), { type: NODES.paragraph })
  commands()
    .find(({ id }) => id === 'table')
    ?.run(editor)
}

/** Cells are often merged because they say the same, which should then stand once. */
const clearRepeatedCells: Command = ({ tr, can, dispatch }) => {
  const { selection } = tr
  if (!(selection instanceof CellSelection) || dispatch === undefined || !can().mergeCells()) return true
  const seen = new Set<string>()
  selection.forEachCell((cell, position) => {
    const text = cell.textContent.replaceAll(/\s/gu, '')
    const line = cell.firstChild
    if (text !== '' && seen.has(text) && line && cell.children.every(({ isTextblock }) => isTextblock))
      tr.replaceWith(tr.mapping.map(position + 1), tr.mapping.map(position + cell.nodeSize - 1), line.copy())
    seen.add(text)
  })
  return true
}

/** Merges the selected cells and leaves the cursor in the result, where typing would otherwise replace its text. */
export const mergeSelectedCells: Command = ({ chain }) =>
  chain()
    .command(clearRepeatedCells)
    .mergeCells()
    .command(({ commands: run, tr }) => run.setTextSelection(tr.selection.$to.pos - 1))
    .run()

/** Merges the current cell with its neighbour. A touch screen cannot drag across cells. */
export const mergeWithNext =
  (axis: 'horiz' | 'vert'): Command =>
  ({ tr, chain }) => {
    const { selection } = tr
    const cell = cellAround(selection.$from)
    const next = cell && nextCell(cell, axis, 1)
    if (cell === null || next === null) return false
    const span = axis === 'horiz' ? 'rowspan' : 'colspan'
    if (cell.nodeAfter?.attrs[span] !== next.nodeAfter?.attrs[span]) return false
    tr.setSelection(new CellSelection(cell, next))
    return chain().command(mergeSelectedCells).run()
  }

/** Splits a merged cell. ProseMirror copies its attributes to the new cells, which need their own ids. */
export const splitMergedCell: Command = ({ tr, commands: run }) => {
  const cell = cellAround(tr.selection.$from)
  if (cell === null || !run.splitCell()) return false
  if (tr.doc.nodeAt(cell.pos)?.attrs['widths']) tr.setNodeAttribute(cell.pos, 'widths', null)
  const start = cell.start(-1)
  tr.doc.nodeAt(start - 1)?.descendants((node, offset) => {
    const pos = start + offset
    if (pos > cell.pos && node.childCount === 0 && node.attrs['id'] === cell.nodeAfter?.attrs['id'])
      tr.setNodeAttribute(pos, 'id', newBlockId())
        .setNodeAttribute(pos, 'columnRole', null)
        .setNodeAttribute(pos, 'widths', null)
    return node.type.name === NODES.tableRow
  })
  return true
}
