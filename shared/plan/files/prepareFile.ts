import { toHexString } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import { detectType } from './detectType.ts'
import { swapsSides } from './exif.ts'
import {
  type Bytes,
  FileError,
  FileHash,
  type FileInfo,
  isImageType,
  MAX_FILE_BYTES,
  MAX_IMAGE_SIDE,
} from './file.ts'
import { parseImage } from './imageFormats.ts'

/** Fits a 108-megapixel photo. A small file could otherwise exhaust every reader's memory. */
const MAX_PIXELS = 120_000_000

export type PreparedFile = FileInfo & { bytes: Bytes }

/** In JavaScript, because pages served over plain HTTP have no WebCrypto. */
export const hashFile = (bytes: Uint8Array): FileHash => FileHash.parse(toHexString(digest(bytes)))

/**
 * Checks a file's size and type, removes an image's metadata and hashes the result. It is idempotent, so the device
 * and the server arrive at the same hash. Throws FileError.
 */
export function prepareFile(source: Uint8Array, hash = hashFile): PreparedFile {
  const file = cleanFile(source)
  return { ...file, hash: hash(file.bytes) }
}

function cleanFile(source: Uint8Array): Omit<PreparedFile, 'hash'> {
  if (source.length > MAX_FILE_BYTES) throw new FileError('too-large')
  const type = detectType(source)
  if (type === null) throw new FileError('unsupported')
  const describe = (bytes: Bytes) => ({ type, size: bytes.length, bytes })
  if (!isImageType(type)) return describe(new Uint8Array(source))
  const { width, height, orientation, write } = parseImage(type, source)
  if (width * height === 0) throw new FileError('damaged')
  if (width * height > MAX_PIXELS || Math.max(width, height) > MAX_IMAGE_SIDE)
    throw new FileError('too-many-pixels')
  const sides = swapsSides(orientation) ? { width: height, height: width } : { width, height }
  return { ...describe(write(orientation)), ...sides }
}

/** Whether a file can be stored as it is. */
export function isClean(bytes: Uint8Array): boolean {
  try {
    return cleanFile(bytes).size === bytes.length
  } catch (cause) {
    if (cause instanceof FileError) return false
    throw cause
  }
}
