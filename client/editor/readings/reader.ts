import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import { DecorationSet } from '@tiptap/pm/view'
import { check, type Finding } from '#shared/plan/check/check.ts'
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
import { type AnnexNoteRanges, noteDecorations, notesOf } from './annexNotes.ts'
import { type BlockChips, chipWidget } from './chipDecorations.ts'
import { cursorLine } from './cursorLine.ts'
import { shownReadings } from './entryRefs.ts'
import { foldDecorations } from './foldedLabels.ts'
import { nestedMarks } from './nestedMarks.ts'
import { periodStorer } from './periodStorer.ts'
import { readingDecorations, tailDecorations } from './readingMarks.ts'
import { keyOfSums, sumDecorations, type SumMark, sumMarksOf } from './sumMarks.ts'
import { type PlanReader, readerKey, type TypedPlanState } from './typedPlan.ts'

export const findingsOf = memoizeWeak(({ plan, front, blocks }: TypedPlanState): Finding[] =>
  check(plan, front, blocks),
)

const cached = cacheByInputs<DecorationSet>()

/** A top-level paragraph's decorations, at positions in its content. `notes` is null in a plan without an annex. */
function decorateLine(
  node: Node,
  readings: readonly Reading[],
  notes: AnnexNoteRanges | null,
  sums: readonly SumMark[],
  chips: BlockChips | undefined,
): DecorationSet {
  return cached(node, [currentLanguage(), notes, keyOfSums(sums), chips, ...readings], () => {
    const text = node.textBetween(0, node.content.size, '', '\n')
    const decorations = [...readingDecorations(node, text, readings), ...sumDecorations(sums, text.length)]
    if (notes) decorations.push(...noteDecorations(text, notes))
    else if (readings.length > 0) decorations.push(...tailDecorations(text))
    if (chips) decorations.push(chipWidget(chips), ...(readings.length > 0 ? foldDecorations(text) : []))
    return DecorationSet.create(node, decorations)
  })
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
        const typed = reader.read(text)
        const [{ plan }, planChips] = [typed, reader.chips?.(typed)]
        const hasAnnex = text.front.fields === 'annex'
        return (node, block) => {
          if (!node.isTextblock) return { inside: nestedMarks(node, plan, hasAnnex, planChips) }
          const [own, sums] = [shownReadings(plan, block.id), sumMarksOf(plan).get(block.id) ?? []]
          const [notes, chips] = [hasAnnex ? notesOf(plan, block) : null, planChips?.ofBlock(block)]
          const subtotal = planChips?.subtotals.get(block.id)
          return {
            inside:
              chips || own.length + sums.length > 0 ? decorateLine(node, own, notes, sums, chips) : undefined,
            // On the block below the heading, which would be drawn anew for each change of its own.
            attributes: subtotal ? { ...chips?.attributes, 'data-subtotal': subtotal } : chips?.attributes,
          }
        }
      },
      storePeriod: periodStorer(read, (text) => reader.read(text)),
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
      cursorLine(),
    ]
  },
})
