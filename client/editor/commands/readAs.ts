import type { Editor } from '@tiptap/core'
import type { EditorState } from '@tiptap/pm/state'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/readAs.ts'
import type { ChangeKind } from '#shared/writing/operations.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { linesByBlock } from './fixPlaces.ts'
import { runOperations } from './write.ts'

type Range = { from: number; to: number }

const KINDS = { goal: 'goal', item: 'monthlyItem' } as const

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
  const ranges = selectedRanges(editor.state)
  const lines = linesByBlock(editor.state.doc)
  const operations = (typedPlanOf(editor.state)?.blocks ?? []).flatMap(({ id: block, kind }) => {
    let offset = 0
    return (lines.get(block) ?? []).flatMap(({ start, text }): ChangeKind[] => {
      const shift = offset - start
      // A cell's text leaves out its empty lines.
      if (text !== '' || kind !== 'cell') offset += text.length + 1
      return ranges
        .filter(({ from }) => start <= from && from < start + text.length)
        .map(({ from, to }) => ({
          type: 'kind',
          of: { block, start: from + shift, end: to + shift },
          kind: KINDS[as],
          months,
        }))
    })
  })
  runOperations(editor, operations)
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
