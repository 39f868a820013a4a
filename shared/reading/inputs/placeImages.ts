import type { Block, Front, PlacedImage } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { startLines } from './alignBlocks.ts'

/** The images that follow each source line, by line number from 0. */
export type LineImages = ReadonlyMap<number, readonly ImageAttrs[]>

export const withImages = (block: Block, images: readonly PlacedImage[]): Block =>
  images.length === 0 ? block : { ...block, images: [...(block.images ?? []), ...images] }

/** Puts each image after the last block that starts on or before its line. */
export function placeImages(
  front: Front,
  blocks: Block[],
  images: LineImages,
  makeId: () => BlockId,
): Block[] {
  if (images.size === 0) return blocks
  const starts = startLines(front, blocks)
  const placed = [...blocks]
  for (const [line, own] of images) {
    const previous = starts.findLastIndex((start) => start <= line)
    const place = previous < 0 ? 'before' : 'after'
    const index = Math.max(0, previous)
    const block = placed[index]
    if (block)
      placed[index] = withImages(
        block,
        own.map((image) => ({ ...image, id: makeId(), place })),
      )
  }
  return placed
}
