import type { Block } from '#shared/plan/blocks/block.ts'
import { type NoticeLine, noticeParts, signatureIndexes } from '../reader/frontMatter.ts'
import { withSigners } from './signatures.ts'

/** The block that follows the body: the signature, or the list of attachments above it. Undefined if it is unsigned. */
export function endOfBody(blocks: readonly Block[]): Block | undefined {
  const signature = withSigners(blocks, signatureIndexes(blocks))
  // A cover letter above the title has its own signature.
  const title = blocks.findLastIndex(({ level }) => level === 0)
  let end = blocks.findIndex((_, index) => index > title && signature.has(index))
  if (end < 0) return undefined
  const parts = noticeParts(
    blocks.map(({ kind, text }, index): NoticeLine => {
      const own = kind === 'paragraph' || kind === 'heading' ? 'text' : 'other'
      return { kind: signature.has(index) ? 'signature' : own, text, startsPage: false }
    }),
  )
  for (let index = end - 1; index >= 0; index--) {
    const part = parts.get(index)
    if (part === 'note' || part === 'numberedNote' || part === 'noteItem') end = index
    else if (blocks[index]?.text.trim() !== '') break
  }
  return blocks[end]
}
