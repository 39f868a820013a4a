/** From places in the editor to the blocks and words that the writer's operations name. */
import type { EditorState } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import { namesItsText } from '#shared/text/passages.ts'
import type { BlockSpan } from '#shared/writing/operations.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { linesByBlock } from './fixPlaces.ts'

type Range = { from: number; to: number }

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

/** The words of these ranges, as offsets in their blocks. */
export function passagesIn(state: EditorState, ranges: readonly Range[]): BlockSpan[] {
  const lines = linesByBlock(state.doc)
  return (labelledTextOf(state)?.blocks ?? []).flatMap(({ id: block, kind }) => {
    let offset = 0
    return (lines.get(block) ?? []).flatMap(({ start, text }): BlockSpan[] => {
      const shift = offset - start
      // A cell's text leaves out its empty lines.
      if (text !== '' || kind !== 'cell') offset += text.length + 1
      return ranges
        .filter(({ from }) => start <= from && from < start + text.length)
        .map(({ from, to }) => ({ block, start: from + shift, end: to + shift }))
    })
  })
}

export const selectedPassages = (state: EditorState): BlockSpan[] => passagesIn(state, selectedRanges(state))

/** The depth of the cursor's block: its cell or list item, or else its paragraph. 0 beside an image. */
export function depthOfBlock({ selection: { $from } }: EditorState): number {
  for (let { depth } = $from; depth > 0; depth--) if (namesItsText($from.node(depth).type.name)) return depth
  return $from.depth
}

export function blockAtCursor(state: EditorState): BlockId | null {
  const { attrs } = state.selection.$from.node(depthOfBlock(state))
  return (attrs['id'] as BlockId | null | undefined) ?? null
}
