import type { Editor } from '@tiptap/core'
import { useCallback, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { type Reading, valueSpans } from '#shared/reading/reader/entries.ts'
import { NODES } from '#shared/text/schema.ts'
import { blockAtCursor } from '../../editor/commands/passages.ts'
import { inlineText } from '../../editor/commands/replaceText.ts'
import { entryRefOf, shownReadings } from '../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'

/** The last entry of the block that starts before the cursor, or else its first. A table shows its own fields. */
function entryAtCursor(editor: Editor): EntryRef | null {
  const { $from, $to } = editor.state.selection
  const plan = planStoreOf(editor).get()?.plan
  if (!$from.sameParent($to) || $from.depth === 0 || plan === undefined) return null
  const node = $from.node(-1).type.name === NODES.listItem ? $from.node(-1) : $from.parent
  const block = node.attrs['id'] as BlockId
  const readings = shownReadings(plan, block)
  const starts = readings.map(({ start }) => start).toSorted((a, b) => a - b)
  const nearest = starts.findLast((start) => start <= $from.parentOffset) ?? starts[0]
  const candidates = readings.filter(({ start }) => start === nearest)
  const hasCursor = (one: Reading): boolean => {
    const { target } = valueSpans(inlineText($from.parent), one)
    return target !== undefined && target.start <= $from.parentOffset && $from.parentOffset <= target.end
  }
  // The goals of one clause start together, so the figure at the cursor tells them apart.
  const reading = (candidates.length > 1 && candidates.find(hasCursor)) || candidates[0]
  if (reading !== undefined) return entryRefOf(reading, readings)
  const kind = (['goal', 'monthlyItem'] as const).find((one) => node.type.name === NODES[one])
  return kind === undefined ? null : { block, kind, index: 0 }
}

type CursorLine = { block: BlockId | null; entry: EntryRef | null }

/** The cursor rests in the title until she puts it somewhere, so a title counts only if it gives an entry. */
function lineAtCursor(editor: Editor): CursorLine {
  const entry = entryAtCursor(editor)
  const isTitle = editor.state.selection.$from.parent.attrs['level'] === 0
  return { block: isTitle && entry === null ? null : blockAtCursor(editor.state), entry }
}

export function useLineAtCursor(editor: Editor): CursorLine {
  const subscribe = useCallback(
    (listener: () => void) => {
      const unsubscribe = planStoreOf(editor).subscribe(listener)
      editor.on('transaction', listener)
      return () => {
        unsubscribe()
        editor.off('transaction', listener)
      }
    },
    [editor],
  )
  // A string, so that typing renders nothing until the line or its entry changes.
  return JSON.parse(useSyncExternalStore(subscribe, () => JSON.stringify(lineAtCursor(editor)))) as CursorLine
}
