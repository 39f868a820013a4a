import type { Block, Front } from './block.ts'
import { blockLabels } from '../numbering/numbering.ts'

/** The source text of blocks: what was imported, or what would be printed for what was written here. */
export function sourceOf(front: Front, blocks: readonly Block[]): string {
  return sourceOfEachBlock(front, blocks).join('')
}

/** The source characters of each block. */
export function sourceOfEachBlock(front: Front, blocks: readonly Block[]): string[] {
  const labels = blockLabels(front, blocks)
  return blocks.map(
    (block, index) => `${headOf(block, index, labels[index])}${block.text}${block.tail ?? ''}`,
  )
}

/** The source characters before a block's words. */
export const headOf = (
  block: Block,
  index: number,
  label: { number: string; monthHeading: string } | undefined,
): string => `${block.lead ?? (index === 0 ? '' : '\n')}${label?.monthHeading ?? ''}${label?.number ?? ''}`
