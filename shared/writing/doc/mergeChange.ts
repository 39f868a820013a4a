/** Brings a change that was made for an earlier text into today's, by the three-way merge. */
import type * as Y from 'yjs'
import { FIELD_NAMES } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { hasSameCells } from '#shared/reading/table/matchRows.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { editsBetween } from '#shared/text/suggestion.ts'
import { applyChange, type Change, type Step, type Text } from '../change.ts'
import { sumsIn } from '../costs/sums.ts'
import { followTotals } from '../costs/totals.ts'
import { type AnyRow, followRows, rowsOf, valueOf } from '../rowValues.ts'
import { renumberRows } from '../serials.ts'
import { type ReadText, WorkingCopy } from '../workingCopy.ts'
import { readText } from '../write.ts'
import { applyToDoc } from './applyToDoc.ts'

export type Clash = {
  block: BlockId | null
  field: string | null
  original: string
  current: string
  wanted: string
}

/** The edits of the blocks that both texts have, each block's from its last. */
function wordEdits(before: Text, after: Text): Step[] {
  const old = new Map(before.blocks.map(({ id, text }) => [id, text]))
  return after.blocks.flatMap(({ id: block, text }) =>
    (old.get(block) ?? text) === text
      ? []
      : editsBetween(old.get(block) ?? '', text)
          .map(({ from, to, insert }): Step => ({ type: 'edit', block, from, to, text: insert }))
          .reverse(),
  )
}

/** The steps after which the totals and row numbers that were right in `theirs` are right in `merged`. */
function derivedSteps(
  theirs: ReadText,
  merged: Text,
  ours: ReadText,
  { steps }: Change,
  newId: () => BlockId,
): Step[] {
  const copy = new WorkingCopy({ ...theirs, front: merged.front }, newId)
  const known = new Set(theirs.blocks.map(({ id }) => id))
  // The copy is set to the merged text, with the steps that tell it where words and rows have gone.
  copy.blocks = merged.blocks
  copy.steps.push(
    ...wordEdits(theirs, merged),
    ...steps.filter((step) => step.type !== 'edit' && step.type !== 'copy'),
  )
  for (const { words, role } of sumsIn(ours))
    if (role === 'cost' && !known.has(words.block)) copy.expectSum({ words, role })
  const { length } = copy.steps
  followTotals(copy)
  renumberRows(copy)
  return copy.steps.slice(length)
}

const describe = (row: AnyRow | undefined): string =>
  row ? [row.cells.title, ...FIELD_NAMES.map((field) => valueOf(row, field))].filter(Boolean).join(' | ') : ''

/**
 * The merge compares words, so edits of different words can still set one field twice, or hand a value to the row
 * beside it. Each field must therefore read as the side that changed it left it.
 */
function rowClashes(
  base: ReadText,
  ...versions: [ours: ReadText, theirs: ReadText, merged: ReadText]
): Clash[] {
  const rows = rowsOf(base)
  const followed = versions.map((text) => followRows(rows, rowsOf(text)))
  return rows.flatMap((row): Clash[] => {
    const { block } = row
    const [ours, theirs, merged] = followed.map((one) => one.get(row))
    if (ours === undefined || theirs === undefined || merged === undefined) {
      const left = ours ?? theirs
      const isRemoved = (ours === undefined || theirs === undefined) && merged === undefined
      if (isRemoved && (left === undefined || hasSameCells(left.cells, row.cells))) return []
      return [
        { block, field: null, original: describe(row), current: describe(theirs), wanted: describe(ours) },
      ]
    }
    return FIELD_NAMES.flatMap((field) => {
      const [original = '', wanted = '', current = '', result] = [row, ours, theirs, merged].map((one) =>
        valueOf(one, field),
      )
      const isKept =
        wanted === original ? result === current : result === wanted && [original, wanted].includes(current)
      return isKept ? [] : { block, field, original, current, wanted }
    })
  })
}

/**
 * `change` was made for `base`. It is written to `current`, unless it clashes with what colleagues did meanwhile.
 * Both documents are used up: after a clash, `current` must be discarded.
 */
export function mergeChange(base: Y.Doc, current: Y.Doc, change: Change, newId: () => BlockId): Clash[] {
  const [before, theirs] = [readText(blocksOfDoc(base)), readText(blocksOfDoc(current))]
  const ours = readText(applyChange(before, change))
  const tree = readTree(base)
  // Totals and row numbers follow from both sides' edits, so they are worked out after the merge.
  applyToDoc(base, { ...change, steps: change.steps.slice(0, change.firstDerived) }, newId)
  const { tree: merged, conflicts } = mergeTrees(tree, readTree(base), readTree(current))
  if (conflicts.length > 0)
    return conflicts.map((one) => ({
      block: one.block,
      field: one.field,
      original: one.base,
      current: one.theirs,
      wanted: one.ours,
    }))
  writeTree(current, merged)
  const text = blocksOfDoc(current)
  const derived = { steps: derivedSteps(theirs, text, ours, change, newId), verdicts: {} }
  if (derived.steps.length > 0) applyToDoc(current, derived, newId)
  return rowClashes(before, ours, theirs, readText(applyChange(text, derived)))
}
