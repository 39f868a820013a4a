/** From a click on a chip, or the key of the line menu, to what opens and where. */
import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { sumsOfBlock } from '#shared/writing/costs/sums.ts'
import { blockAtCursor, selectedPassages } from '../../editor/commands/passages.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { blocksOfLine } from '../answers/giveAnswer.ts'
import { type AnswerSubject, lineSubject, selectionSubject } from '../answers/lines.ts'
import type { ChipAction } from './chip.ts'

/** On the sheet. A chip's own element is no anchor, because an edit redraws it. */
export type SheetPlace = { top: number; left: number; width: number; height: number }

export type ChipRequest = { place: SheetPlace; typed: TypedPlanState } & (
  | Extract<ChipAction, { type: 'cell' | 'sum' }>
  | { type: 'line'; subject: AnswerSubject }
)

type Box = Pick<DOMRect, 'top' | 'bottom' | 'left' | 'right'>

export function placeOnSheet({ view }: Editor, { top, bottom, left, right }: Box): SheetPlace {
  const sheet = view.dom.closest('.sheet')?.getBoundingClientRect() ?? new DOMRect()
  return { top: top - sheet.top, left: left - sheet.left, width: right - left, height: bottom - top }
}

export const blockOfAction = (action: ChipAction): BlockId =>
  action.type === 'line' ? action.block : action.type === 'sum' ? action.sum.block : action.row.block

/** The cursor goes to the end of a chip's line, unless it is in that line. */
export function moveCursorTo(editor: Editor, typed: TypedPlanState, block: BlockId): void {
  const { state } = editor
  const [position, cursor] = [positionOf(editor, block), blockAtCursor(state)]
  const node = position === null ? null : state.doc.nodeAt(position)
  const isThere = state.selection.empty && blocksOfLine(typed, block).some(({ id }) => id === cursor)
  if (position === null || node === null || isThere) return
  const end = node.isTextblock ? node.nodeSize - 1 : (node.firstChild?.nodeSize ?? 1)
  editor.commands.setTextSelection(position + end)
}

/** Chips are drawn in a pause, so words may have been typed before their sum since. */
function currentSum(typed: TypedPlanState, sum: Sum): Sum {
  const same = sumsOfBlock(typed, sum.block).filter((one) => one.sum.quote === sum.quote)
  return same.length === 1 && same[0] ? same[0].sum : sum
}

export function requestOf(
  editor: Editor,
  typed: TypedPlanState,
  action: Extract<ChipAction, { type: ChipRequest['type'] }>,
  place: SheetPlace,
): ChipRequest {
  if (action.type === 'cell') return { ...action, typed, place }
  if (action.type === 'sum') return { type: 'sum', sum: currentSum(typed, action.sum), typed, place }
  const subject = action.words
    ? selectionSubject(typed, [action.words])
    : lineSubject(typed, blockAtCursor(editor.state) ?? action.block)
  return { type: 'line', subject, typed, place }
}

/** The line menu of the selected words, or else of the cursor's line. */
export function selectionRequest(editor: Editor): ChipRequest | null {
  const { state, view } = editor
  const [typed, passages, block] = [typedPlanOf(state), selectedPassages(state), blockAtCursor(state)]
  if (typed === undefined) return null
  const subject = passages.length > 0 ? selectionSubject(typed, passages) : block && lineSubject(typed, block)
  if (!subject || subject.lines.length === 0) return null
  editor.commands.scrollIntoView()
  const [{ top, bottom }, { left, right }] = [
    view.coordsAtPos(state.selection.head),
    view.dom.getBoundingClientRect(),
  ]
  return { type: 'line', typed, subject, place: placeOnSheet(editor, { top, bottom, left, right }) }
}
