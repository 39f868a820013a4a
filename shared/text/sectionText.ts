import type * as Y from 'yjs'
import type { Block } from '#shared/plan/block.ts'
import { hashOf } from '#shared/plan/hash.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { wordsAfter } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import { blocksOfDoc } from './fromDoc.ts'
import { passagesOfDoc } from './passages.ts'

/** What a comment on a block as a whole is about: a heading's section, the block itself, or for the first, everything. */
export function sectionText(blocks: readonly Block[], id: BlockId): string {
  const start = blocks.findIndex((block) => block.id === id)
  const level = start === 0 ? -1 : blocks[start]?.level
  const end = blocks.findIndex(
    (block, index) => index > start && (level === undefined || (block.level ?? Infinity) <= level),
  )
  return blocks
    .slice(start, end < 0 ? undefined : end)
    .map(({ text, months = [] }) => `${months.join()} ${text}`)
    .join('\n')
}

export const digestOf = (text: string): string => hashOf(text).toString(36)

/** An anchor on a whole section, with what tells later whether the section has changed, and where it has moved. */
export function withDigest(anchor: Anchor, doc: Y.Doc): Anchor {
  if (anchor.from !== null) return anchor
  const { passages } = passagesOfDoc(doc)
  const heading = passages.findIndex(({ block }) => block === anchor.block)
  return {
    ...anchor,
    after: heading < 0 ? '' : wordsAfter(passages, heading),
    digest: digestOf(sectionText(blocksOfDoc(doc).blocks, anchor.block)),
  }
}
