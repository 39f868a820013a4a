import type { Transaction } from '@tiptap/pm/state'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { keepNumbers, type WantedLabel } from '#shared/plan/numbering/keepNumbers.ts'
import { type BlockLabel, blockLabels } from '#shared/plan/numbering/numbering.ts'
import { isNamed } from '#shared/text/fromDoc.ts'
import { blocksOfEditor } from '../readings/blocks.ts'
import type { TypedPlanState } from '../readings/typedPlan.ts'

/** Labels by block id, skipping positional and duplicate ids. */
function labelsById(front: Front, blocks: readonly Block[]): Map<BlockId, BlockLabel> {
  const labels = blockLabels(front, blocks)
  const counts = new Map<BlockId, number>()
  for (const { id } of blocks) counts.set(id, (counts.get(id) ?? 0) + 1)
  return new Map(
    blocks.flatMap((block, at) => {
      const label = labels[at]
      return label === undefined || !isNamed(block) || counts.get(block.id) !== 1 ? [] : [[block.id, label]]
    }),
  )
}

/**
 * After `read` is inserted into `before`, stores the labels that would otherwise change: numbers and month headings of
 * the inserted blocks, and numbers of those after them.
 */
export function preserveLabels(
  tr: Transaction,
  read: { front: Front; blocks: readonly Block[] },
  before: Pick<TypedPlanState, 'front' | 'blocks'>,
): void {
  const blocks = blocksOfEditor(tr.doc)
  const inserted = labelsById(read.front, read.blocks)
  const old = labelsById(before.front, before.blocks)
  let isAfterInsertion = false
  const wanted = blocks.map(({ id }): WantedLabel => {
    const label = inserted.get(id)
    isAfterInsertion ||= label !== undefined
    if (label !== undefined) return label
    const number = isAfterInsertion ? old.get(id)?.number : undefined
    return number === undefined ? undefined : { number }
  })
  const preserved = keepNumbers(before.front, blocks, wanted)
  const changed = new Map(preserved.flatMap((block, at) => (block === blocks[at] ? [] : [[block.id, block]])))
  tr.doc.forEach((node, position) => {
    const block = changed.get(node.attrs['id'] as BlockId)
    if (block === undefined) return
    if (block.number !== undefined) tr.setNodeAttribute(position, 'number', block.number)
    if (block.monthHeading !== undefined) tr.setNodeAttribute(position, 'monthHeading', block.monthHeading)
  })
}
