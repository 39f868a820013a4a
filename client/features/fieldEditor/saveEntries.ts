/** Changes the fields of several entries in one undo step. */
import type { Editor } from '@tiptap/core'
import { namesIn } from '#shared/reading/reader/values.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import { runOperations } from '../../editor/commands/write.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { type FormChanges, entryDraftOf } from './draft.ts'
import { formatField } from './fieldWords.ts'
import { replaceName } from './offers.ts'
import { type OpenedEntry, openEntry } from './openEntry.ts'
import { operationOf } from './saveFields.ts'

/** An entry is unwritten if it is gone. Both lists have the given objects, in their order. */
export function saveEntries(
  editor: Editor,
  refs: readonly EntryRef[],
  changesFor: (opened: OpenedEntry) => FormChanges,
): { written: EntryRef[]; unwritten: EntryRef[] } {
  const typed = typedPlanOf(editor.state)
  const drafts = refs.flatMap((ref) => {
    const opened = typed && openEntry(typed, ref)
    return opened ? { ref, operation: operationOf(entryDraftOf(opened, changesFor(opened))) } : []
  })
  const refused = runOperations(
    editor,
    drafts.map(({ operation }) => operation),
  )
  const written = new Set(drafts.flatMap(({ ref }, index) => (refused.has(index) ? [] : ref)))
  return { written: [...written], unwritten: refs.filter((ref) => !written.has(ref)) }
}

/** Renames one of an entry's owners. The other names and the separators stay as they were typed. */
export function renamedOwner(
  { fields, sentence, typed }: OpenedEntry,
  from: string,
  to: string,
): FormChanges {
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
