import { hasAsciiAt, dataViewOf } from './bytes.ts'

const ORIENTATION_TAG = 0x0112
export const UPRIGHT = 1

/** Orientations 5 to 8 turn the image by a quarter. */
export const swapsSides = (orientation: number): boolean => orientation >= 5

/** The orientation (1 to 8) in an Exif block. A damaged block means upright, as in browsers. */
export function readOrientation(tiff: Uint8Array): number {
  if (tiff.length < 8) return UPRIGHT
  const view = dataViewOf(tiff)
  const littleEndian = hasAsciiAt(tiff, 'II')
  const first = view.getUint32(4, littleEndian) + 2
  if (first > tiff.length) return UPRIGHT
  const end = Math.min(tiff.length, first + 12 * view.getUint16(first - 2, littleEndian))
  for (let at = first; at + 12 <= end; at += 12) {
    const value = view.getUint16(at + 8, littleEndian)
    if (view.getUint16(at, littleEndian) === ORIENTATION_TAG && value >= 1 && value <= 8) return value
  }
  return UPRIGHT
}

/** An Exif block that holds only an orientation, one character per byte. */
export function orientationExif(orientation: number): string {
  const header = 'MM\0*\0\0\0\x08'
  const entry = `\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0`
  return `${header}\0\x01${entry}\0\0\0\0`
}

/** Orientations 1 to 8, as a horizontal flip followed by a clockwise rotation. */
export const EXIF_ORIENTATIONS: readonly { flip: boolean; rotation: number }[] = [
  { flip: false, rotation: 0 },
  { flip: true, rotation: 0 },
  { flip: false, rotation: 180 },
  { flip: true, rotation: 180 },
  { flip: true, rotation: 270 },
  { flip: false, rotation: 90 },
  { flip: true, rotation: 90 },
  { flip: false, rotation: 270 },
]
