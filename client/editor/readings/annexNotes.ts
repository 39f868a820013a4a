/** The words that the paper prints in its annex. They stay text, and only look like notes. */
import { Decoration } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { annexedRanges, entriesByBlock } from '#shared/reading/render/printedFields.ts'
import type { TypedPlanState } from './typedPlan.ts'

export type AnnexNoteRanges = readonly { from: number; to: number }[]

export const NO_NOTES: AnnexNoteRanges = []
const entriesOf = memoizeWeak(entriesByBlock)
const cached = cacheByInputs<AnnexNoteRanges>()

/** A block's ranges that an annex would take. Returns the same array while the block and its entries are unchanged. */
export function notesOf(plan: Plan, block: Block): AnnexNoteRanges {
  const entries = entriesOf(plan).get(block.id)
  return entries === undefined ? NO_NOTES : cached(block, entries, () => annexedRanges(block, entries))
}

type ReadBlocks = Pick<TypedPlanState, 'plan' | 'blocks'>

export const hasEntries = ({ plan }: ReadBlocks): boolean => entriesOf(plan).size > 0

export const hasAnnexFields = memoizeWeak(({ plan, blocks }: ReadBlocks): boolean =>
  blocks.some((block) => notesOf(plan, block).length > 0),
)

/** The notes of a paragraph whose `text` begins at `start` in its block. Other marks split a note, so its ends are marked. */
export const noteDecorations = (text: string, notes: AnnexNoteRanges, start = 0): Decoration[] =>
  notes.flatMap((note) => {
    const [left, to] = [Math.max(0, note.from - start), Math.min(text.length, note.to - start)]
    const from = to - text.slice(left, Math.max(left, to)).trimStart().length
    if (from === to) return []
    const lastLength = Array.from(text.slice(from, to)).at(-1)?.length ?? 1
    return [
      Decoration.inline(from, to, { class: 'annex-note' }),
      Decoration.inline(from, from + 1, { class: 'annex-note-start' }),
      Decoration.inline(to - lastLength, to, { class: 'annex-note-end' }),
    ]
  })
