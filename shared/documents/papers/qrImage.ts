import { zlibSync } from 'fflate'
import { toHexString } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import { encode } from 'uqr'
import { type FileContents, FileHash } from '#shared/plan/files/file.ts'
import { writePng } from '#shared/plan/files/imageFormats.ts'
import type { ImageBlock } from '#shared/reading/render/tree.ts'

/** Pixels per module, so that a word processor's smoothing leaves the edges sharp. */
const SCALE = 8
/** In percent of the text width: 45 mm. */
const SIZE = 29

/** A QR code as a picture, because WPS and older Word cannot show SVG. */
export function qrImage(text: string, alt: string): { image: ImageBlock; files: FileContents } {
  const { data, size } = encode(text, { ecc: 'M', border: 4 })
  // At one bit a pixel a module is one byte. Each row starts with its filter type.
  const rows = data.flatMap((row) =>
    Array.from({ length: SCALE }, () => [0, ...row.map((dark) => (dark ? 0 : 255))]),
  )
  const side = size * SCALE
  const bytes = writePng(side, zlibSync(Uint8Array.from(rows.flat())))
  const file = FileHash.parse(toHexString(digest(bytes)))
  return {
    image: { type: 'image', id: null, file, width: side, height: side, size: SIZE, alt, align: 'center' },
    files: new Map([[file, { type: 'png', bytes }]]),
  }
}
