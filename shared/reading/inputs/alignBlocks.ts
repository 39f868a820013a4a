import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { type Layout, layoutFields, pageField } from '#shared/plan/blocks/layout.ts'
import { sourceOfEachBlock } from '#shared/plan/blocks/sourceOf.ts'
import { signatureIndexes } from '../reader/frontMatter.ts'
import { withSigners } from '../render/signatures.ts'

/** Alignment, indent and page starts by line number, from 0. */
export type LineAligns = ReadonlyMap<number, Layout>

export const alignsByLine = (lines: readonly Layout[]): LineAligns =>
  new Map(
    lines.flatMap((line, index) =>
      (line.align ?? line.indent ?? line.page) === undefined ? [] : [[index, layoutFields(line)] as const],
    ),
  )

const countBreaks = (text: string): number => text.split('\n').length - 1

/** The source line on which each block's text starts. */
export function startLines(front: Front, blocks: readonly Block[]): number[] {
  const parts = sourceOfEachBlock(front, blocks)
  let lastLine = 0
  return blocks.map(({ text, tail }, index) => {
    lastLine += countBreaks(parts[index] ?? '')
    return lastLine - countBreaks(text + (tail ?? ''))
  })
}

/** Gives each imported block the layout of the source line on which its text starts. */
export function alignBlocks(front: Front, blocks: readonly Block[], aligns: LineAligns): Block[] {
  if (aligns.size === 0) return [...blocks]
  const starts = startLines(front, blocks)
  const signature = withSigners(blocks, signatureIndexes(blocks))
  let unseen = 0
  return blocks.map((read, index) => {
    const line = starts[index] ?? 0
    const { align, indent } = aligns.get(line) ?? {}
    // A page may start at a month heading, or within the block before.
    let page: Layout['page']
    for (; unseen <= line; unseen++) page = aligns.get(unseen)?.page ?? page
    const block = index === 0 && page === 'portrait' ? read : { ...read, ...pageField(page) }
    // Titles and signatures are often moved into place with spaces or indents, which an import drops.
    const isPadded = indent !== undefined || /[^\S\r\n]$/u.test(block.lead ?? '')
    if (block.level === 0 && (align === 'center' || align === 'justify' || isPadded)) return block
    if (signature.has(index) && align !== 'right' && (align !== 'center' || isPadded)) return block
    return { ...block, ...layoutFields({ align, indent }) }
  })
}
