import type { Editor } from '@tiptap/core'
import { useCallback, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { NODES } from '#shared/text/schema.ts'
import { refOf, shownReadings } from '../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'

/** The last entry of the block that starts before the cursor, or else its first. A table shows its own fields. */
function entryAtCursor(editor: Editor): EntryRef | null {
  const { $from, empty } = editor.state.selection
  const plan = planStoreOf(editor).get()?.plan
  if (!empty || $from.depth === 0 || plan === undefined) return null
  const node = $from.node(-1).type.name === NODES.listItem ? $from.node(-1) : $from.parent
  const block = node.attrs['id'] as BlockId
  const readings = shownReadings(plan, block)
  const starts = readings.map(({ start }) => start).toSorted((a, b) => a - b)
  const nearest = starts.findLast((start) => start <= $from.parentOffset) ?? starts[0]
  const reading = readings.find(({ start }) => start === nearest)
  if (reading !== undefined) return refOf(reading, readings)
  const kind = (['goal', 'monthlyItem'] as const).find((one) => node.type.name === NODES[one])
  return kind === undefined ? null : { block, kind, index: 0 }
}

export function useEntryAtCursor(editor: Editor): EntryRef | null {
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
  // A string, so that typing renders nothing until the entry changes.
  return JSON.parse(
    useSyncExternalStore(subscribe, () => JSON.stringify(entryAtCursor(editor))),
  ) as EntryRef | null
}
