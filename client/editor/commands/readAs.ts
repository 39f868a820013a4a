import type { Editor } from '@tiptap/core'
import type { EditorState, Transaction } from '@tiptap/pm/state'
import type { Block } from '#shared/plan/block.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { isMarked, READ_AS, type ReadAs } from '#shared/plan/readAs.ts'
import type { Gap, Passage } from '#shared/reading/reader/gaps/gap.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { linesByBlock, rangeIn } from './fixPlaces.ts'

type Range = { from: number; to: number }

function mark(tr: Transaction, { from, to }: Range, as: ReadAs['as'], months: readonly number[]): void {
  const key = tr.doc.resolve(from).parentOffset
  tr.addMark(from, to, tr.doc.type.schema.mark(READ_AS, { as, months: months.join(), key }))
}

/** Marks passages of these blocks as one undo step, except those whose words were edited meanwhile. */
export function markPassages(
  editor: Editor,
  blocks: readonly Block[],
  passages: readonly Passage[],
  as: ReadAs['as'],
): void {
  const { tr, doc } = editor.state
  const lines = linesByBlock(doc)
  const texts = new Map(blocks.map(({ id, text }) => [id, text]))
  for (const { block, start, end, months } of passages) {
    const range = rangeIn(lines.get(block) ?? [], {
      block,
      start,
      text: texts.get(block)?.slice(start, end) ?? '',
    })
    if (range !== null) mark(tr, range, as, as === 'item' ? months : [])
  }
  asOneUndo(editor, () => editor.view.dispatch(tr))
}

/** Stores column roles in a table's header cells, as one undo step. */
export function setRoles(editor: Editor, roles: Extract<Gap, { kind: 'column' }>['roles']): void {
  const { tr, doc } = editor.state
  const wanted = new Map<unknown, string>(roles.map(({ cell, role }) => [cell, role]))
  doc.descendants((node, position) => {
    const role = wanted.get(node.attrs['id'])
    if (role !== undefined && 'columnRole' in node.attrs) tr.setNodeAttribute(position, 'columnRole', role)
    return !node.isTextblock
  })
  asOneUndo(editor, () => editor.view.dispatch(tr))
}

/** The selected words of each paragraph. Selected table cells are separate ranges. */
function selectedRanges({ selection, doc }: EditorState): Range[] {
  const ranges: Range[] = []
  for (const { $from, $to } of selection.ranges)
    doc.nodesBetween($from.pos, $to.pos, (node, position) => {
      if (!node.isTextblock) return true
      const [from, to] = [Math.max($from.pos, position + 1), Math.min($to.pos, position + node.nodeSize - 1)]
      if (doc.textBetween(from, Math.max(from, to)).trim() !== '') ranges.push({ from, to })
      return false
    })
  return ranges
}

/** Makes the selected words of each paragraph a goal or an item. The text stays as it is. */
export function markSelection(editor: Editor, as: 'goal' | 'item', months: readonly number[] = []): void {
  const { tr } = editor.state
  for (const range of selectedRanges(editor.state)) mark(tr, range, as, months)
  asOneUndo(editor, () => editor.view.dispatch(tr))
}

/** The items that the marked words of the selection give. */
export function selectedItems(state: EditorState): MonthlyItem[] {
  const selected = selectedRanges(state).map(({ from, to }) => {
    const $from = state.doc.resolve(from)
    const holders = Array.from({ length: $from.depth }, (_, up) => $from.node($from.depth - up))
    return {
      ids: holders.map(({ attrs }): unknown => attrs['id']),
      words: state.doc.textBetween(from, to, '', '\n'),
    }
  })
  return (typedPlanOf(state)?.plan.monthly ?? []).filter(
    (item) =>
      isMarked(item) &&
      selected.some(
        ({ ids, words }) =>
          ids.includes(item.block) && (words.includes(item.quote) || item.quote.includes(words)),
      ),
  )
}
