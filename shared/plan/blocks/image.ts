import { z } from 'zod'
import { ALIGNMENTS } from './align.ts'
import { FileHash, type FileInfo, Pixels } from '../files/file.ts'
import { BlockId } from '../ids.ts'

/** The 156 mm text area of a page, and a height that leaves room for a heading and a caption, in CSS pixels. */
export const PAGE_WIDTH = 589
const MAX_HEIGHT = 740

export const MIN_IMAGE_SIZE = 1
export const ImageSize = z.int().min(MIN_IMAGE_SIZE).max(100)

/** An image node's attributes. Any client can store any value, so all but `file` have fallbacks. */
export const ImageAttrs = z.object({
  id: BlockId.nullable().catch(null),
  file: FileHash,
  /** The file's own pixels, which give the aspect ratio before it loads. */
  width: Pixels.catch(1),
  height: Pixels.catch(1),
  /** The displayed width, in percent of the text width. */
  size: ImageSize.catch(100),
  alt: z.string().catch(''),
  /** Null is centred. */
  textAlign: z.enum(ALIGNMENTS).nullable().catch(null),
})
export type ImageAttrs = z.infer<typeof ImageAttrs>

type Sides = Pick<ImageAttrs, 'width' | 'height'>

/** The largest size at which an image fits on a page. */
export const maxImageSize = ({ width, height }: Sides): number =>
  Math.max(MIN_IMAGE_SIZE, Math.min(100, Math.floor((100 * MAX_HEIGHT * width) / height / PAGE_WIDTH)))

/** The attributes for a new image, by default at its natural size. */
export function imageAttrs(
  file: FileInfo,
  id: BlockId | null,
  shownWidth = file.width ?? PAGE_WIDTH,
): ImageAttrs {
  const image = ImageAttrs.parse({ id, file: file.hash, width: file.width, height: file.height })
  const size = Math.max(MIN_IMAGE_SIZE, Math.round((100 * shownWidth) / PAGE_WIDTH))
  return { ...image, size: Math.min(size, maxImageSize(image)) }
}

/** The size on paper, in CSS pixels. */
export function printedSize(image: Sides & { size: number }, maxWidth = PAGE_WIDTH): Sides {
  const ratio = image.width / image.height
  const width = Math.min((image.size * PAGE_WIDTH) / 100, maxWidth, MAX_HEIGHT * ratio)
  return { width: Math.max(1, Math.round(width)), height: Math.max(1, Math.round(width / ratio)) }
}

/** Stands for an image where only text can be shown. */
export const imageLabel = (alt: string): string => `[${alt || '🖼'}]`
