import { ImageRun, Paragraph } from 'docx'
import { EXIF_ORIENTATIONS, swapsSides, UPRIGHT } from '#shared/plan/files/exif.ts'
import { type FileContent, type FileHash, isImageType } from '#shared/plan/files/file.ts'
import { parseImage } from '#shared/plan/files/imageFormats.ts'
import { imageLabel, printedSize } from '#shared/plan/blocks/image.ts'
import type { ImageBlock } from '#shared/reading/render/tree.ts'
import { printable } from '../characters.ts'
import { type DeferredImage, placeholder } from './deferredImages.ts'
import { NO_INDENT } from './officialStyles.ts'
import { textRuns } from './runs.ts'

const TWIPS_PER_PIXEL = 15

type ImageFile = FileContent | DeferredImage
export type ImageFiles = ReadonlyMap<FileHash, ImageFile>

function imageRun(image: ImageBlock, file: ImageFile | undefined, maxWidth: number): ImageRun | null {
  if (file === undefined || !isImageType(file.type)) return null
  // Word processors disagree on Exif orientation, so it becomes a rotation of the picture.
  const { orientation, write } =
    'bytes' in file
      ? parseImage(file.type, file.bytes)
      : { ...file, write: () => placeholder({ plan: file.plan, hash: image.file }) }
  const { flip, rotation } = EXIF_ORIENTATIONS[orientation - 1] ?? {}
  const { width, height } = printedSize(image, maxWidth / TWIPS_PER_PIXEL)
  const sides = swapsSides(orientation) ? { width: height, height: width } : { width, height }
  return new ImageRun({
    type: file.type,
    data: write(UPRIGHT),
    transformation: { ...sides, rotation, flip: { horizontal: flip } },
    altText: { name: 'Picture', description: printable(image.alt) },
  })
}

export function imageParagraph(image: ImageBlock, file: ImageFile | undefined, maxWidth: number): Paragraph {
  const run = imageRun(image, file, maxWidth)
  return new Paragraph({
    alignment: image.align === 'justify' ? 'left' : image.align,
    indent: NO_INDENT,
    // The body's exact line height would clip the picture to one line.
    spacing: { line: 240, lineRule: 'auto', before: 120, after: 120 },
    children: run === null ? textRuns(imageLabel(image.alt)) : [run],
  })
}
