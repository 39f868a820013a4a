import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { wordsAfter } from './anchors.ts'
import { type Anchor, MAX_OTHERS, OTHER_SIDE_LENGTH } from './anchorSchema.ts'
import { blocksOfDoc } from './fromDoc.ts'
import { firstUnits, type Passage, passagesOfDoc } from './passages.ts'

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

export type SectionSource = { passages: readonly Passage[]; blocks: readonly Block[] }

export const sectionSourceOf = (doc: Y.Doc): SectionSource => ({
  passages: passagesOfDoc(doc).passages,
  blocks: blocksOfDoc(doc).blocks,
})

/** An anchor on a whole section, with what tells later whether the section has changed, and where it has moved. */
export function withDigest(anchor: Anchor, doc: Y.Doc, source?: SectionSource): Anchor {
  if (anchor.from !== null) return anchor
  const { passages, blocks } = source ?? sectionSourceOf(doc)
  const heading = passages.findIndex(({ block }) => block === anchor.block)
  const others = passages.flatMap(({ block, text }, index) =>
    text !== '' && text === anchor.quote && block !== anchor.block
      ? { block, before: '', after: firstUnits(wordsAfter(passages, index), OTHER_SIDE_LENGTH) }
      : [],
  )
  return {
    ...anchor,
    ...(others.length > 0 && { others: others.slice(0, MAX_OTHERS) }),
    after: heading < 0 ? '' : wordsAfter(passages, heading),
    digest: shortHashOf(sectionText(blocks, anchor.block)),
  }
}
