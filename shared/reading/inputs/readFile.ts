import { decodeText, type Decoder, strictly } from './decode.ts'
import { isOffice, readDocx } from './docx/docx.ts'
import { isTooLarge } from './docx/parts.ts'
import { withoutExportMarks } from './exportMarks.ts'
import { type FileText, textOfString } from './textToBlocks.ts'

/** Reads a text file or a .docx, identified by its bytes. Never throws for what a file holds. */
export function textOfFile(bytes: Uint8Array, TextDecoder: Decoder): FileText {
  if (isTooLarge(bytes)) return { ok: false, why: 'too-large' }
  if (isOffice(bytes)) {
    const read = readDocx(bytes, strictly(TextDecoder))
    return read.ok ? { ...read, document: withoutExportMarks(read.document) } : read
  }
  const decoded = decodeText(bytes, TextDecoder)
  return decoded.ok ? textOfString(decoded.text) : decoded
}
