/** Saves a draft in one undo step: as words in the text, or as corrections of a misreading. */
import type { Editor } from '@tiptap/core'
import type { FieldName } from '#shared/plan/fields.ts'
import { type Fix, withoutFields } from '#shared/plan/fix.ts'
import { pairBy } from '#shared/plan/pairBy.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/term.ts'
import type { FieldValues } from '#shared/reading/reader/fields/values.ts'
import type { Reading } from '#shared/reading/reader/fields/spans.ts'
import { addEntry } from '../../editor/commands/addEntry.ts'
import { editEntry, entryText, splitEntry } from '../../editor/format/entries.ts'
import { moveToMonth } from '../../editor/commands/months.ts'
import type { NewEntry } from '../../editor/readings/fixRequest.ts'
import { FIX_KEYS } from '../../editor/readings/targetWords.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import { uncorrectedReadings } from './automatic.ts'
import { type Draft, editsTo, valuesOf } from './draft.ts'
import { withCorrections } from './fieldWords.ts'
import { type MergedPart, mergeEntry } from './mergeEntry.ts'
import { newRow } from './newRow.ts'
import type { OpenedEntry } from './openEntry.ts'
import { currentFix, writeFix } from './writeFix.ts'

/** Why nothing was saved. */
export type Obstacle =
  | { reason: 'gone' | 'needsWhat' | 'manual' }
  | { reason: 'needsValue'; field: FieldName }
  | { reason: 'conflict'; theirs: string }

type SaveOptions = {
  /** Splits the paragraph, so that no other entry changes. */
  splits?: boolean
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

/** The second half's offset once a colleague's edits are in the text. */
const mapOffset = (offset: number, before: string, after: string): number =>
  editsTo(before, after).reduce(
    (at, { from, to, text }) => (to <= offset ? at + text.length - (to - from) : at),
    offset,
  )

/** Why a draft cannot be written, whatever the text is now. */
export function obstacleIn({ opened: { entry }, words, result }: Draft): Obstacle | null {
  if (words.what === '' || result.text.trim() === '' || (entry.text === '' && !words.what))
    return { reason: 'needsWhat' }
  return result.outcome === 'manual' ? { reason: 'manual' } : null
}

/** The item's new time. One that is kept as words leaves it where it is. */
function newTime({ opened, words, reading }: Draft): MonthlyItem | null {
  const isDated = words.due !== undefined && valuesOf(opened, 'due', words.due) !== null
  return isDated && reading !== undefined && 'months' in reading ? reading : null
}

/** Writes a draft inside `asOneUndo`. `merged` is needed if its entry was edited since it was opened. */
export function writeDraft(
  editor: Editor,
  draft: Draft,
  splits: boolean,
  merged?: readonly MergedPart[],
): void {
  const { opened, words, result } = draft
  if (result.outcome === 'manual') return
  const { block, fields, typed } = opened
  const keys = fields.flatMap(({ name }) => (name in words ? FIX_KEYS[name] : []))
  const isCorrected = Object.keys(currentFix(editor, block) ?? {}).length > 0
  const now = isCorrected && opened.reading?.source === 'block' ? correctionsOf(editor, opened) : null
  if (now !== null) writeFix(editor, block, withoutFields(now.fix, keys, now.said, now.at))
  if (merged === undefined) editEntry(editor, block, result.edits)
  else for (const part of merged) editEntry(editor, part.id, editsTo(part.text, part.merged))
  for (const { block: cell, text } of result.cells)
    editEntry(editor, cell, editsTo(entryText(editor, cell)?.text ?? '', text))
  if (splits && result.splitAt !== null)
    splitEntry(editor, block, mapOffset(result.splitAt, result.text, entryText(editor, block)?.text ?? ''))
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
  writeDraft(editor, row.fields, false)
}

/** Writes the draft's words, merged with what was written meanwhile. Null means saved. */
export async function saveFields(
  editor: Editor,
  draft: Draft,
  { splits = false, overrides }: SaveOptions = {},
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
  const cells = (result.outcome === 'written' ? result.cells : []).flatMap(
    ({ block: cell, before, text }) => {
      const now = entryText(editor, cell)?.text
      return now === before || now === text ? [] : [now]
    },
  )
  if (merge?.parts.length === 0 || cells.includes(undefined)) return { reason: 'gone' }
  const theirs = [...(merge?.hasConflict ? merge.parts.map(({ text }) => text) : []), ...cells].join('\n')
  if ((merge?.hasConflict || cells.length > 0) && theirs !== overrides) return { reason: 'conflict', theirs }
  asOneUndo(editor, () => writeDraft(editor, draft, splits, merge?.parts))
  return null
}

/** Stores the draft's values as corrections, and leaves the text alone. Null means saved. */
export function saveCorrections(editor: Editor, { opened, words }: Draft): Obstacle | null {
  const { block, fields, typed } = opened
  const values: FieldValues = {}
  for (const { name } of fields) {
    // A goal's budget has no correction.
    if (words[name] === undefined || (name === 'budget' && opened.kind === 'goal')) continue
    const own = valuesOf(opened, name, words[name])
    // A correction holds neither words nor a rate.
    if (own === null || (own.amount?.per ?? own.per ?? own.change) !== undefined)
      return { reason: 'needsValue', field: name }
    Object.assign(values, own)
  }
  const now = correctionsOf(editor, opened)
  if (now === null) return { reason: 'gone' }
  const fix = withCorrections(now.fix, values, now.said, now.at)
  asOneUndo(editor, () => {
    writeFix(editor, block, fix)
    if (values.months !== undefined && 'months' in fix)
      moveToMonth(editor, block, values.months, values.part ?? null, monthOrder(typed.plan))
  })
  return null
}
