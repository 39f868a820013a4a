/** Finds a draft's entry in a text that colleagues have edited since it was opened, and what they changed in it. */
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { matchRowsWithEvidence } from '#shared/reading/reader/matchRows.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { isWholeBlock } from '#shared/writing/fields/entry.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import { readingsIn } from '../../editor/readings/entryRefs.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Engine } from '../../sync/merge/loadEngine.ts'
import type { FormChanges, EntryDraft } from './draft.ts'
import { type OpenedEntry, openEntry } from './openEntry.ts'

/** `theirs` is what colleagues wrote, if they changed a field or words that the author changed too. */
type Rebased = { entry: EntryRef; changes: FormChanges; theirs: string | null }

export const isRewritten = ({ block, entry }: OpenedEntry, now: TypedPlanState | undefined): boolean =>
  now?.text.blocks.find(({ id }) => id === block)?.text !== entry.block.text

/** An entry in a review of past work can be opened too, although the table leaves it out. */
const rowsOf = ({ plan, blocks }: TypedPlanState): TaskRow[] =>
  taskTableOf({ ...plan, review: [] }, withoutStruck(blocks)).rows

function locate(opened: OpenedEntry, now: TypedPlanState): EntryRef | null {
  const { block, kind, index, entry, reading, typed } = opened
  const countIn = ({ plan }: TypedPlanState): number => readingsIn(plan, block).length
  if (reading === undefined || (!isRewritten(opened, now) && countIn(now) === countIn(typed)))
    return { block, kind, index }
  for (const [row, { old, by }] of matchRowsWithEvidence(rowsOf(typed), rowsOf(now)))
    // A block that is one entry stays that entry, however it is reworded.
    if (old.entry === reading && row.kind === kind && (by !== 'elimination' || isWholeBlock(entry)))
      return { block: row.block, kind, index: row.index }
  return null
}

/** Null if the entry is gone. `engine` is needed if both sides reworded it; in a conflict, the author's words win. */
export function rebaseDraft(
  { opened, words }: EntryDraft,
  typed: TypedPlanState,
  engine: Engine | null,
): Rebased | null {
  const entry = locate(opened, typed)
  const now = entry && (typed === opened.typed ? opened : openEntry(typed, entry))
  if (!entry || !now) return null
  const clashes = now.fields.filter(
    ({ name, shown }, at) =>
      words[name] !== undefined && shown !== words[name] && shown !== opened.fields[at]?.shown,
  )
  const merged = words.what ? engine?.mergeSentence(opened.sentence, now.sentence, words.what) : undefined
  const what = merged?.text
  const hasConflict = clashes.length > 0 || merged?.hasConflict === true
  const isSameText = now.entry.text === opened.entry.text
  const theirs = isSameText ? clashes.map(({ shown }) => shown).join('\n') : now.entry.text
  return {
    entry,
    changes: what === undefined ? words : { ...words, what },
    theirs: hasConflict ? theirs : null,
  }
}
