/** Saves a draft in one undo step. */
import type { Editor } from '@tiptap/core'
import { type Fix, withoutFields } from '#shared/plan/fix.ts'
import { pairBy } from '#shared/plan/pairBy.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/term.ts'
import type { Reading } from '#shared/reading/reader/fields/spans.ts'
import { addEntry } from '../../editor/commands/addEntry.ts'
import { editEntry, entryText } from '../../editor/format/entries.ts'
import { moveToMonth } from '../../editor/commands/months.ts'
import type { NewEntry } from '../../editor/readings/fixRequest.ts'
import { FIX_KEYS } from '../../editor/readings/targetWords.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import { uncorrectedReadings } from './automatic.ts'
import { type Draft, editsTo, valuesOf } from './draft.ts'
import { type MergedPart, mergeEntry } from './mergeEntry.ts'
import { newRow } from './newRow.ts'
import type { OpenedEntry } from './openEntry.ts'
import { currentFix, writeFix } from './writeFix.ts'

/** Why nothing was saved. */
export type Obstacle = { reason: 'gone' | 'needsWhat' } | { reason: 'conflict'; theirs: string }

type SaveOptions = {
  /** The `theirs` of a conflict that the author has seen and decided for her own words. */
  overrides?: string | undefined
}

/** The block's corrections and uncorrected readings now, with the opened entry's index. Null if that is gone. */
function correctionsOf(
  editor: Editor,
  { block, typed, index }: OpenedEntry,
): { fix: Fix; said: readonly Reading[]; at: number } | null {
  const fix = currentFix(editor, block)
  const said = uncorrectedReadings(typedPlanOf(editor.state) ?? typed, block)
  const at = pairBy(said, uncorrectedReadings(typed, block), [
    ({ quote }) => [quote],
    (one) => ['metric' in one ? one.metric : ''],
  ])[index]
  return fix === null || at === undefined || at < 0 ? null : { fix, said, at }
}

/** Why a draft cannot be written, whatever the text is now. */
export function obstacleIn({ opened: { entry }, words, result }: Draft): Obstacle | null {
  if (words.what === '' || result.text.trim() === '' || (entry.text === '' && !words.what))
    return { reason: 'needsWhat' }
  return null
}

/** The item's new time. One that is kept as words leaves it where it is. */
function newTime({ opened, words, reading }: Draft): MonthlyItem | null {
  const isDated = words.due !== undefined && valuesOf(opened, 'due', words.due) !== null
  return isDated && reading !== undefined && 'months' in reading ? reading : null
}

/** Writes a draft inside `asOneUndo`. `merged` is needed if its entry was edited since it was opened. */
export function writeDraft(editor: Editor, draft: Draft, merged?: readonly MergedPart[]): void {
  const { opened, words, result } = draft
  const { block, fields, typed } = opened
  const keys = fields.flatMap(({ name }) => (name in words ? FIX_KEYS[name] : []))
  const isCorrected = Object.keys(currentFix(editor, block) ?? {}).length > 0
  const now = isCorrected && opened.reading?.source === 'block' ? correctionsOf(editor, opened) : null
  if (now !== null) writeFix(editor, block, withoutFields(now.fix, keys, now.said, now.at))
  if (merged === undefined) editEntry(editor, block, result.edits)
  else for (const part of merged) editEntry(editor, part.id, editsTo(part.text, part.merged))
  for (const { block: cell, text } of result.cells)
    editEntry(editor, cell, editsTo(entryText(editor, cell)?.text ?? '', text))
  const dated = newTime(draft)
  if (dated !== null && opened.entry.block.kind === 'monthlyItem')
    moveToMonth(editor, block, dated.months, dated.part, monthOrder(typed.plan), true)
}

function addDraft(editor: Editor, draft: Draft, { after, ...adding }: NewEntry): void {
  const { opened, result, lang } = draft
  const kind = opened.typed.blocks.find(({ id }) => id === after)?.kind
  // A month's last row may be prose, but the month's new items belong in the schedule.
  const follows = after && (adding.months.length === 0 || kind === 'monthlyItem' || kind === 'cell')
  const entry = { ...adding, months: (newTime(draft) ?? adding).months, ...(follows && { after }) }
  const row = newRow(editor.state, draft, entry)
  if (row === null) return addEntry(editor, opened.block, entry, result.text, lang)
  editor.view.dispatch(row.transaction)
  writeDraft(editor, row.fields)
}

/** Writes the draft's words, merged with what was written meanwhile. Null means saved. */
export async function saveFields(
  editor: Editor,
  draft: Draft,
  { overrides }: SaveOptions = {},
): Promise<Obstacle | null> {
  const { opened, result } = draft
  const { block, adding, entry } = opened
  const obstacle = obstacleIn(draft)
  if (obstacle !== null) return obstacle
  if (adding) {
    asOneUndo(editor, () => addDraft(editor, draft, adding))
    return null
  }
  const isUntouched = entryText(editor, block)?.text === entry.text
  const merge = isUntouched ? null : mergeEntry(await loadEngine(), editor, opened, result.text)
  // A cell holds one value, so two changes of it cannot be merged.
  const cells = result.cells.flatMap(({ block: cell, before, text }) => {
    const now = entryText(editor, cell)?.text
    return now === before || now === text ? [] : [now]
  })
  if (merge?.parts.length === 0 || cells.includes(undefined)) return { reason: 'gone' }
  const theirs = [...(merge?.hasConflict ? merge.parts.map(({ text }) => text) : []), ...cells].join('\n')
  if ((merge?.hasConflict || cells.length > 0) && theirs !== overrides) return { reason: 'conflict', theirs }
  asOneUndo(editor, () => writeDraft(editor, draft, merge?.parts))
  return null
}
