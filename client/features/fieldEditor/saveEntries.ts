/** Changes the fields of several entries in one undo step. */
import type { Editor } from '@tiptap/core'
import { namesIn } from '#shared/reading/reader/values/people.ts'
import { entryText } from '../../editor/format/entries.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { type Changes, draftOf } from './draft.ts'
import { formatField } from './fieldWords.ts'
import { replaceName } from './offers.ts'
import { langFor, type OpenedEntry, openEntry } from './openEntry.ts'
import { obstacleIn, writeDraft } from './saveFields.ts'

/** An unwritten entry stays as it was. Both lists have the given objects, in their order. */
export function saveEntries(
  editor: Editor,
  refs: readonly EntryRef[],
  changesFor: (opened: OpenedEntry) => Changes,
): { written: EntryRef[]; unwritten: EntryRef[] } {
  const written = new Set<EntryRef>()
  const first = typedPlanOf(editor.state)
  const startOf = (ref: EntryRef): number =>
    ref.span?.start ?? (first && readingAt(first.plan, ref)?.start) ?? 0
  const byBlock = Map.groupBy(refs, ({ block }) => block)
  const standalone = new Set(
    first?.blocks.flatMap(({ id, kind }) => (kind === 'goal' || kind === 'monthlyItem' ? id : [])),
  )
  const write = (ref: EntryRef): boolean => {
    // The fields of other blocks do not bear on a goal or item block, so the plan need not be read again for it.
    const typed = standalone.delete(ref.block) ? first : typedPlanOf(editor.state)
    const opened = typed && openEntry(typed, ref)
    if (!opened || entryText(editor, ref.block)?.text !== opened.entry.text) return false
    const draft = draftOf(opened, changesFor(opened))
    if (obstacleIn(draft) !== null) return false
    writeDraft(editor, draft)
    return true
  }
  asOneUndo(editor, () => {
    for (const own of byBlock.values())
      // From the last, so that a new tail or a new item moves none of those still to be written.
      for (const ref of own.toSorted((a, b) => startOf(b) - startOf(a))) if (write(ref)) written.add(ref)
  })
  return {
    written: refs.filter((ref) => written.has(ref)),
    unwritten: refs.filter((ref) => !written.has(ref)),
  }
}

/** Renames one of an entry's owners. The other names and the separators stay as they were typed. */
export function renamedOwner({ fields, sentence, typed }: OpenedEntry, from: string, to: string): Changes {
  const shown = fields.find(({ name }) => name === 'owners')?.shown ?? ''
  const names = namesIn(shown)
  if (from === to || !names.includes(from)) return {}
  const wanted = [...new Set(names.map((name) => (name === from ? to : name)))]
  const words = replaceName(shown, from, names.includes(to) ? null : to)
  // A padded name (王 芳), or one that stands twice, is not found as it was read.
  const isRight = namesIn(words).toSorted().join() === wanted.toSorted().join()
  return {
    owners: isRight ? words : formatField('owners', { owners: wanted }, langFor(sentence, typed.plan)),
  }
}
