import type { Block } from '#shared/plan/blocks/block.ts'
import { signatureIndexes } from '../reader/frontMatter.ts'

/** Enough for joint issuers, their date and a few empty lines. */
const LINES_BEFORE = 10

/** The indexes of the issuer and the date, also where they precede a table that is not marked as an appendix. */
export function issuerLines(blocks: readonly Block[]): Set<number> {
  const found = signatureIndexes(blocks)
  for (const [index, { cell }] of blocks.entries()) {
    if (cell === undefined || blocks[index - 1]?.cell !== undefined) continue
    // The table may have a caption.
    for (const end of [index, index - 1]) {
      const start = Math.max(0, end - LINES_BEFORE)
      const lines = signatureIndexes(blocks.slice(start, Math.max(0, end)))
      if (lines.size > 1) for (const line of lines) found.add(start + line)
    }
  }
  return found
}
