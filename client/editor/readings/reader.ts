import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import type { DecorationSet } from '@tiptap/pm/view'
import { check, type Finding } from '#shared/plan/check/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { monthlessHeadings } from '#shared/reading/paper/monthlessHeadings.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import type { Reading } from '#shared/reading/reader/entries.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { lastReading } from '../../sync/merge/lastReading.ts'
import { bindingOf } from '../yjs/binding.ts'
import { undoRepairKey } from '../yjs/safeUndo.ts'
import { repairTails } from '../yjs/undoTails.ts'
import { type AnnexNoteRanges, notesOf } from './annexNotes.ts'
import { shownReadings } from './entryRefs.ts'
import { barOf, keyOfSums, type SumMark, sumMarksOf } from './lineMarks.ts'
import { nestedMarks } from './nestedMarks.ts'
import { periodStorer } from './periodStorer.ts'
import { decorateReadings } from './readingMarks.ts'
import { type PlanReader, readerKey, type TypedPlanState } from './typedPlan.ts'

export const findingsOf = memoizeWeak(({ plan, front, blocks }: TypedPlanState): Finding[] =>
  check(plan, front, blocks),
)

const cached = cacheByInputs<DecorationSet>()

/** `decorateReadings`, memoized by node, readings, notes, sums and language. */
function readingsOf(
  node: Node,
  id: BlockId,
  readings: readonly Reading[],
  notes: AnnexNoteRanges | null,
  marks: readonly SumMark[],
): DecorationSet {
  const inputs = [currentLanguage(), notes, keyOfSums(marks), ...readings]
  return cached(node, inputs, () => decorateReadings(node, id, readings, notes, marks))
}

/** Gives `TypedPlanExtension` the reader, which loads after the editor. */
export const ReaderExtension = Extension.create({
  name: 'reader',
  addProseMirrorPlugins() {
    const read = makeReader()
    let last: TypedPlanState | undefined
    const reader: PlanReader = {
      read: memoizeWeak((text) => (last = { ...text, ...read(text.front, text.blocks) })),
      decorator: (text) => {
        const { plan } = reader.read(text)
        const hasAnnex = text.front.fields === 'annex'
        return (node, block) => {
          if (!node.isTextblock) return { inside: nestedMarks(node, plan, hasAnnex) }
          const [own, sums] = [shownReadings(plan, block.id), sumMarksOf(plan).get(block.id) ?? []]
          const notes = hasAnnex ? notesOf(plan, block) : null
          const inside =
            own.length + sums.length > 0 ? readingsOf(node, block.id, own, notes, sums) : undefined
          // A summary has no rows, and its goal blocks keep their look.
          return { inside, bar: text.front.summary ? null : barOf(plan, node) }
        }
      },
      storePeriod: periodStorer(read),
      signatureLines,
      monthlessHeadings: (text) => monthlessHeadings(text.front, text.blocks, reader.read(text).plan),
    }
    return [
      new Plugin({
        key: readerKey,
        reader,
        view: ({ state }) => {
          const doc = bindingOf(state)?.doc
          if (doc) lastReading.set(doc, () => last)
          return {}
        },
      }),
      new Plugin({ key: undoRepairKey, repair: repairTails }),
    ]
  },
})
