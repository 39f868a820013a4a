import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'

/** Something in a document that a text format may be unable to express. */
export type FormatLoss = 'alignment' | 'merged-cells' | 'nested-blocks'

export type WrittenText = { text: string; losses: FormatLoss[] }

const cellsOf = (block: RenderedBlock) => (block.type === 'table' ? block.rows.flat() : [])

const USES: Record<FormatLoss, (block: RenderedBlock) => boolean> = {
  alignment: (block) => 'align' in block && ((block.align ?? 'left') !== 'left' || 'indent' in block),
  'merged-cells': (block) => cellsOf(block).some((cell) => cell.rowSpan > 1 || cell.columnSpan > 1),
  'nested-blocks': (block) =>
    cellsOf(block).some((cell) =>
      cell.blocks.some((inner) => inner.type === 'list' || inner.type === 'table'),
    ),
}

/** Those of a format's `unsupported` features that the blocks use. */
export function formatLosses(
  blocks: readonly RenderedBlock[],
  unsupported: readonly FormatLoss[],
): FormatLoss[] {
  const all = [...walk(blocks)]
  return unsupported.filter((feature) => all.some(USES[feature]))
}
