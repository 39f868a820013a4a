// Removes metadata without re-encoding. Only the parts needed for display are kept, because a location can be in
// Exif, XMP, IPTC, a comment, a thumbnail or a video appended to the image.
import { concat, hasAsciiAt, latin1, dataViewOf } from './bytes.ts'
import { orientationExif, readOrientation, UPRIGHT } from './exif.ts'
import { type Bytes, FileError, type ImageType } from './file.ts'

/** `width` and `height` are as stored, before the orientation is applied. */
export type ParsedImage = {
  width: number
  height: number
  orientation: number
  /** The image with this orientation and no other metadata. GIF has no orientation. */
  write: (orientation: number) => Bytes
}

/** Bounds the work for a file made of empty segments. */
const MAX_SEGMENTS = 50_000

const JPEG = { scan: 0xda, end: 0xd9, app0: 0xe0, app1: 0xe1 }
const JPEG_FRAMES = new Set([0xc0, 0xc1, 0xc2])
const JPEG_COLOUR_SEGMENTS = new Map([
  [0xe2, 'ICC_PROFILE\0'],
  [0xee, 'Adobe'],
])
const JFIF_HEADER = '\xff\xe0\0\x10JFIF\0\x01\x01\0\0\x01\0\x01\0\0'

/** The next marker, skipping stuffed bytes, fill bytes and restart markers. */
function nextJpegMarker(bytes: Uint8Array, from: number): number {
  for (let at = from; at < bytes.length; at++) {
    if (bytes[at] !== 0xff) continue
    const next = bytes[at + 1] ?? 0
    if (next !== 0 && next !== 0xff && (next < 0xd0 || next > 0xd7)) return at
  }
  throw new FileError('damaged')
}

function parseJpeg(bytes: Uint8Array): ParsedImage {
  const view = dataViewOf(bytes)
  const image = { width: 0, height: 0, orientation: UPRIGHT }
  const kept: Uint8Array[] = []
  let header = ''
  const write = (orientation: number): Bytes => {
    const exif = orientation === UPRIGHT ? '' : `\xff\xe1\0\x22Exif\0\0${orientationExif(orientation)}`
    return concat([latin1(`\xff\xd8${header}${exif}`), ...kept, latin1('\xff\xd9')])
  }
  for (let end = 2, count = 0; count < MAX_SEGMENTS; count++) {
    const at = nextJpegMarker(bytes, end)
    const marker = view.getUint8(at + 1)
    if (marker === JPEG.end) return { ...image, write }
    const length = view.getUint16(at + 2)
    if (length < 2) break
    end = at + 2 + length
    const data = bytes.subarray(at + 4, end)
    if (marker === JPEG.scan) end = nextJpegMarker(bytes, end)
    else if (marker === JPEG.app0 && hasAsciiAt(data, 'JFIF\0')) header = JFIF_HEADER
    else if (marker === JPEG.app1 && hasAsciiAt(data, 'Exif\0'))
      image.orientation = readOrientation(data.subarray(6))
    else if (JPEG_FRAMES.has(marker)) {
      image.height = dataViewOf(data).getUint16(1)
      image.width = dataViewOf(data).getUint16(3)
    }
    const colour = JPEG_COLOUR_SEGMENTS.get(marker)
    if (marker < JPEG.app0 || (colour !== undefined && hasAsciiAt(data, colour)))
      kept.push(bytes.subarray(at, end))
  }
  throw new FileError('damaged')
}

const PNG_CHUNKS = new Set('PLTE IDAT IEND tRNS gAMA cHRM sRGB iCCP cICP sBIT acTL fcTL fdAT'.split(' '))
/** The signature and the IHDR chunk. */
const PNG_HEADER_BYTES = 33

function pngChunk(type: string, data: string): Bytes {
  const chunk = latin1(`\0\0\0\0${type}${data}\0\0\0\0`)
  let crc = ~0
  for (const byte of chunk.subarray(4, -4)) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0)
  }
  dataViewOf(chunk).setUint32(0, data.length)
  dataViewOf(chunk).setInt32(chunk.length - 4, ~crc)
  return chunk
}

/** A square black-and-white PNG, from its compressed rows of one bit a pixel. */
export function writePng(side: number, rows: Uint8Array): Bytes {
  const length = String.fromCharCode(0, 0, side >> 8, side & 0xff)
  const data = Array.from(rows, (byte) => String.fromCharCode(byte)).join('')
  const header = pngChunk('IHDR', `${length}${length}\x01\0\0\0\0`)
  return concat([latin1('\x89PNG\r\n\x1a\n'), header, pngChunk('IDAT', data), pngChunk('IEND', '')])
}

function parsePng(bytes: Uint8Array): ParsedImage {
  if (!hasAsciiAt(bytes, '\0\0\0\rIHDR', 8)) throw new FileError('damaged')
  const view = dataViewOf(bytes)
  const image = { width: view.getUint32(16), height: view.getUint32(20), orientation: UPRIGHT }
  const kept: Uint8Array[] = []
  const write = (orientation: number): Bytes => {
    const exif = orientation === UPRIGHT ? [] : [pngChunk('eXIf', orientationExif(orientation))]
    return concat([bytes.subarray(0, PNG_HEADER_BYTES), ...exif, ...kept])
  }
  for (let at = PNG_HEADER_BYTES, count = 0; count < MAX_SEGMENTS; count++) {
    const end = at + 12 + view.getUint32(at)
    if (end > bytes.length) break
    const type = String.fromCharCode(...bytes.subarray(at + 4, at + 8))
    if (PNG_CHUNKS.has(type)) kept.push(bytes.subarray(at, end))
    if (type === 'eXIf') image.orientation = readOrientation(bytes.subarray(at + 8, end - 4))
    if (type === 'IEND') return { ...image, write }
    at = end
  }
  throw new FileError('damaged')
}

const GIF = { frame: 0x2c, extension: 0x21, end: 0x3b }
/** Frame timing and transparency, and looping. */
const GIF_EXTENSIONS = ['!\xf9', '!\xff\x0bNETSCAPE2.0']

const paletteBytes = (flags: number): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0)

function parseGif(bytes: Uint8Array): ParsedImage {
  const view = dataViewOf(bytes)
  const image = { width: view.getUint16(6, true), height: view.getUint16(8, true), orientation: UPRIGHT }
  let at = 13 + paletteBytes(view.getUint8(10))
  const kept = [bytes.subarray(0, at)]
  for (let count = 0; count < MAX_SEGMENTS; count++) {
    const start = at
    const kind = view.getUint8(at)
    if (kind === GIF.end) return { ...image, write: () => concat([...kept, Uint8Array.of(GIF.end)]) }
    if (kind !== GIF.frame && kind !== GIF.extension) break
    at += kind === GIF.frame ? 11 + paletteBytes(view.getUint8(at + 9)) : 2
    while (view.getUint8(at) > 0) at += view.getUint8(at) + 1
    at += 1
    if (kind === GIF.frame || GIF_EXTENSIONS.some((name) => hasAsciiAt(bytes, name, start)))
      kept.push(bytes.subarray(start, at))
  }
  throw new FileError('damaged')
}

/** Throws FileError. */
export function parseImage(type: ImageType, bytes: Uint8Array): ParsedImage {
  try {
    return { jpg: parseJpeg, png: parsePng, gif: parseGif }[type](bytes)
  } catch (cause) {
    throw cause instanceof RangeError ? new FileError('damaged') : cause
  }
}
