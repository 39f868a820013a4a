import { fromBase64, toBase64 } from 'lib0/buffer'
import { z } from 'zod'
import { detectType } from './detectType.ts'
import { type FileContent, type FileContents, FileHash, MAX_FILE_BYTES } from './file.ts'
import { hashFile } from './prepareFile.ts'

/** A file inside a JSON export or a bundle. */
export const EmbeddedFile = z.strictObject({ hash: FileHash, base64: z.string() })
export type EmbeddedFile = z.infer<typeof EmbeddedFile>

export const embedFiles = (files: FileContents = new Map()): EmbeddedFile[] =>
  [...files].map(([hash, { bytes }]) => ({ hash, base64: toBase64(bytes) }))

/** Null unless the content matches its hash and could be stored. */
export function extractFile({ hash, base64 }: EmbeddedFile): FileContent | null {
  if (base64.length % 4 !== 0 || /[^A-Za-z0-9+/=]|=[^=]|===/.test(base64)) return null
  const bytes = new Uint8Array(fromBase64(base64))
  const type = bytes.length > MAX_FILE_BYTES ? null : detectType(bytes)
  return type !== null && hashFile(bytes) === hash ? { type, bytes } : null
}
