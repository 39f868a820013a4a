/** Goals and monthly items as words in the editor: finding and editing them. */
import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { fieldLinesBelow, MAX_FIELD_LINES } from '#shared/reading/reader/fields/readFields.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { positionOf } from '../navigation/goToBlock.ts'
import { type NewEntry, openFields } from '../readings/fixRequest.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { type Line, linesByBlock } from '../commands/fixPlaces.ts'

function linesOf(editor: Editor, block: BlockId): Line[] {
  const { doc } = editor.state
  const position = positionOf(editor, block)
  const node = position === null ? null : doc.nodeAt(position)
  return (position === null || node === null ? undefined : linesByBlock(node, position).get(block)) ?? []
}

/**
 * A block's text with the field lines below it, without struck words; null if it was deleted. `positions` has the place
 * in the document of each UTF-16 unit of the text, and of its end.
 */
export function entryText(editor: Editor, block: BlockId): { text: string; positions: number[] } | null {
  const all = labelledTextOf(editor.state)?.blocks ?? []
  const at = all.findIndex(({ id }) => id === block)
  const blocks = withoutStruck(at < 0 ? [] : all.slice(at, at + 1 + MAX_FIELD_LINES))
  const [own] = blocks
  if (own === undefined) return null
  const parts: typeof blocks = [own, ...fieldLinesBelow(blocks, 0)]
  const positions = parts.flatMap(({ id, text, offsets }) => {
    const lines = linesOf(editor, id)
    const written = lines
      .filter((line) => line.text !== '')
      .flatMap((line) => Array.from({ length: line.text.length + 1 }, (_, unit) => line.start + unit))
    const units = Array.from({ length: text.length }, (_, unit) => written[offsets?.[unit] ?? unit] ?? 0)
    return [...units, (units.at(-1) ?? (lines[0]?.start ?? 0) - 1) + 1]
  })
  return { text: parts.map(({ text }) => text).join('\n'), positions }
}

/** Applies edits of an entry's text one after another, each in its own transaction (see `replaceText`). */
export function editEntry(editor: Editor, block: BlockId, edits: readonly TextEdit[]): void {
  for (const { from, to, text } of edits) {
    const positions = entryText(editor, block)?.positions ?? []
    const [start, end] = [positions[from], positions[to]]
    if (start === undefined || end === undefined) return
    editor.view.dispatch(editor.state.tr.insertText(text, start, end).setMeta('preventAutolink', true))
  }
}

/** Opens the fields of a new goal or item next to `anchor`. */
export function requestEntry(
  anchor: HTMLElement,
  kind: NewEntry['kind'],
  { months = [], atCursor = false }: Partial<NewEntry> = {},
): void {
  const adding = { kind, months, atCursor }
  openFields({ block: newBlockId(), kind, index: 0, field: null, anchor, keepsCursor: false, adding })
}

/** The top-level block that the cursor is in. */
export function cursorElement({ view, state }: Editor): HTMLElement {
  const { $from } = state.selection
  const element = view.nodeDOM($from.posAtIndex($from.index(0), 0))
  return element instanceof HTMLElement ? element : view.dom
}
