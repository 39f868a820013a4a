import { isOffice, textOfFile } from '#shared/reading/inputs/docx/docx.ts'
import { type FileText, textOfString } from '#shared/reading/inputs/textToBlocks.ts'

/** Reads a text, a UTF-8 file or a .docx. Unlike `readInput`, it is synchronous. */
export function fileText(file: string | Uint8Array): FileText {
  if (typeof file === 'string') return textOfString(file)
  return isOffice(file) ? textOfFile(file, TextDecoder) : textOfString(new TextDecoder().decode(file))
}
