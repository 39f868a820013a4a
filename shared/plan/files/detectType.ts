import { hasAsciiAt, dataViewOf } from './bytes.ts'
import type { FileType } from './file.ts'

type Signatures = readonly (readonly [string, FileType])[]

const utf16 = (name: string): string => `${name}\0`.replace(/./gu, '$&\0')

const MAGIC: Signatures = [
  ['\xff\xd8\xff', 'jpg'],
  ['\x89PNG\r\n\x1a\n', 'png'],
  ['GIF87a', 'gif'],
  ['GIF89a', 'gif'],
  ['%PDF-', 'pdf'],
]
const ZIP_ENTRIES: Signatures = [
  ['word/document', 'docx'],
  ['xl/workbook', 'xlsx'],
  ['ppt/presentation', 'pptx'],
]
/** WPS's .wps, .et and .dps files have the same streams. */
const OLE_STREAMS: Signatures = [
  [utf16('WordDocument'), 'doc'],
  [utf16('Workbook'), 'xls'],
  [utf16('PowerPoint Document'), 'ppt'],
]
const OLE_ENTRY_BYTES = 128
const ZIP_NAME_OFFSET = 46

const match = (signatures: Signatures, bytes: Uint8Array, at: number): FileType | null =>
  signatures.find(([text]) => hasAsciiAt(bytes, text, at))?.[1] ?? null

/** Searches from the end, where the archive's own directory follows those of embedded files. */
function zipType(bytes: Uint8Array): FileType | null {
  for (let at = bytes.length - ZIP_NAME_OFFSET; at > 0; at--) {
    const type = hasAsciiAt(bytes, 'PK\x01\x02', at) ? match(ZIP_ENTRIES, bytes, at + ZIP_NAME_OFFSET) : null
    if (type !== null) return type
  }
  return null
}

/** Searches from the first directory sector, wrapping around. */
function oleType(bytes: Uint8Array): FileType | null {
  if (bytes.length < OLE_ENTRY_BYTES) return null
  const view = dataViewOf(bytes)
  const directory = (view.getUint32(48, true) + 1) * 2 ** view.getUint8(30)
  for (let at = 0; at < bytes.length; at += OLE_ENTRY_BYTES) {
    const type = match(OLE_STREAMS, bytes, (directory + at) % bytes.length)
    if (type !== null) return type
  }
  return null
}

/** A file's type by its content, or null if it is not one that can be stored. */
export function detectType(bytes: Uint8Array): FileType | null {
  if (hasAsciiAt(bytes, 'PK\x03\x04')) return zipType(bytes)
  if (hasAsciiAt(bytes, '\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1')) return oleType(bytes)
  return match(MAGIC, bytes, 0)
}
