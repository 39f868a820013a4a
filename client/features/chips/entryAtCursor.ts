import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { type Reading, valueSpans } from '#shared/reading/reader/entries.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from '../../editor/commands/replaceText.ts'
import { entryRefOf, shownReadings } from '../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'

/** The last entry of the block that starts before the cursor, or else its first. */
export function entryAtCursor({ state }: Editor): EntryRef | null {
  const { $from, $to } = state.selection
  const plan = typedPlanOf(state)?.plan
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
