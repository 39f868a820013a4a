import { use } from 'react'
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { type ImageAttrs, printedSize } from '#shared/plan/blocks/image.ts'
import { FilesContext } from './filesContext.ts'
import { StoredImage } from './StoredImage.tsx'

const THUMBNAIL_WIDTH = 160

const imagesOf = (change: BlockDifference) => ({
  before: change.kind === 'added' ? [] : (change.before.images ?? []),
  after: change.kind === 'removed' ? [] : (change.after.images ?? []),
})
const includes = (images: readonly ImageAttrs[], { file }: ImageAttrs): boolean =>
  images.some((image) => image.file === file)

export const hasImages = (change: BlockDifference): boolean =>
  Object.values(imagesOf(change)).flat().length > 0

/** Thumbnails of a block's images, marked as removed or added. */
export function ChangedImages({ change }: { change: BlockDifference }) {
  const files = use(FilesContext)
  if (files === null) return null
  const { before, after } = imagesOf(change)
  return [...before.filter((image) => !includes(after, image)), ...after].map((image, index) => {
    const Tag = !includes(after, image) ? 'del' : includes(before, image) ? 'span' : 'ins'
    return (
      <Tag key={index} className="changed-image" style={{ width: printedSize(image, THUMBNAIL_WIDTH).width }}>
        <StoredImage files={files} image={image} />
      </Tag>
    )
  })
}
