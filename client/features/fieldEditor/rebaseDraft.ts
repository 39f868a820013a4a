/** Finds a draft's entry in a text that colleagues have edited since it was opened, and what they changed in it. */
import type { Block } from '#shared/plan/block.ts'
import { isFieldLine } from '#shared/plan/fields.ts'
import { kindOf } from '#shared/reading/reader/fields/spans.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { spanAfter } from '#shared/writing/fields/blockText.ts'
import { placedOf } from '#shared/writing/fields/entry.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import { bestMatch } from '#shared/writing/workingCopy.ts'
import { readingsIn } from '../../editor/readings/entryRefs.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Engine } from '../../sync/merge/loadEngine.ts'
import { type Changes, type Draft, editsTo } from './draft.ts'
import { type OpenedEntry, openEntry } from './openEntry.ts'

/** `theirs` is what colleagues wrote, if they changed a field or words that the author changed too. */
type Rebased = { entry: EntryRef; changes: Changes; theirs: string | null }

export const isRewritten = ({ block, entry }: OpenedEntry, now: TypedPlanState | undefined): boolean =>
  now?.text.blocks.find(({ id }) => id === block)?.text !== entry.block.text

/** The entry's block as it is now, with the new blocks around it, which may have been split from it. */
function partsOf({ block, typed }: OpenedEntry, { text: { blocks } }: TypedPlanState): Block[] {
  const known = new Set(typed.blocks.map(({ id }) => id))
  const at = blocks.findIndex(({ id }) => id === block)
  if (at < 0) return []
  const from = blocks.findLastIndex(({ id }, index) => index < at && known.has(id)) + 1
  const to = blocks.findIndex(({ id }, index) => index > at && known.has(id))
  return blocks
    .slice(from, to < 0 ? undefined : to)
    .filter(({ id, text }) => id === block || !isFieldLine(text))
}

/** The entry that has most of the opened one's words now. */
function locate(opened: OpenedEntry, now: TypedPlanState): EntryRef | null {
  const { block, kind, index, span, entry } = opened
  const own = span ?? placedOf(entry)
  const countIn = ({ plan }: TypedPlanState): number => readingsIn(plan, block).length
  if (own === undefined || (!isRewritten(opened, now) && (span || countIn(now) === countIn(opened.typed))))
    return { block, kind, index, ...(span && { span }) }
  const parts = partsOf(opened, now)
  const words = editsTo(entry.block.text, parts.map(({ text }) => text).join('\n')).reduce(spanAfter, own)
  let offset = 0
  const candidates = parts.flatMap(({ id, text }) => {
    const shift = offset
    offset += text.length + 1
    const readings = readingsIn(now.plan, id).filter((one) => kindOf(one) === kind)
    return { id, shift, text, readings: readings.map((one) => ({ ...one, start: one.start + shift })) }
  })
  const all = candidates.flatMap(({ readings }) => readings)
  // A new entry with like words can be taken for a part of this one, so its unchanged words count first.
  const same = all.filter(({ quote }) => quote === opened.reading?.quote)
  const best = same[bestMatch(same, words, index)] ?? all[bestMatch(all, words, index)]
  const part = candidates.findLast(({ id, shift }) => (best ? id === best.block : shift <= words.start))
  if (part === undefined) return null
  if (best !== undefined) return { block: part.id, kind, index: part.readings.indexOf(best) }
  const [start, end] = [words.start - part.shift, Math.min(words.end - part.shift, part.text.length)]
  return span ? { block: part.id, kind, index, span: { start, end } } : null
}

const treeOf = (text: string): Tree => ({
  front: {},
  body: [
    {
      type: NODES.paragraph,
      attrs: { id: 'sentence' },
      runs: text === '' ? [] : [{ text, marks: '' }],
      children: [],
    },
  ],
})

/** Null if the entry is gone. `engine` is needed if both sides reworded it; in a conflict, the author's words win. */
export function rebaseDraft(
  { opened, words }: Draft,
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
  const merged = words.what
    ? engine?.mergeTrees(treeOf(opened.sentence), treeOf(now.sentence), treeOf(words.what))
    : undefined
  const what = merged?.tree.body.flatMap(({ runs }) => runs.map(({ text }) => text)).join('')
  const hasConflict = clashes.length > 0 || (merged?.conflicts.length ?? 0) > 0
  const isSameText = now.entry.text === opened.entry.text
  const theirs = isSameText ? clashes.map(({ shown }) => shown).join('\n') : now.entry.text
  return {
    entry,
    changes: what === undefined ? words : { ...words, what },
    theirs: hasConflict ? theirs : null,
  }
}
