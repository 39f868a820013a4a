import { type Decoder, strictly } from './decode.ts'
import { readDocx } from './docx/docx.ts'
import { exceedsImportLimit } from './docx/parts.ts'
import { withoutExportMarks } from './exportMarks.ts'
import type { FileText } from './textToBlocks.ts'

/** Reads a .docx. Never throws for what a file holds. */
export function textOfFile(bytes: Uint8Array, TextDecoder: Decoder): FileText {
  if (exceedsImportLimit(bytes)) return { ok: false, why: 'too-large' }
  const read = readDocx(bytes, strictly(TextDecoder))
  return read.ok ? { ...read, document: withoutExportMarks(read.document) } : read
}
