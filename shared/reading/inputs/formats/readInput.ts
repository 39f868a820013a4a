/** Picks the reader for an import. Kept apart from textToBlocks.ts, so that the editor does not load these libraries. */
import { hasAsciiAt } from '#shared/plan/files/bytes.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { type Decoder, refusalOf, strictly } from '../decode.ts'
import { decodeText } from '../decodeText.ts'
import type { DocumentText } from '../docx/document.ts'
import { hasStream, isOffice, textOfFile } from '../docx/docx.ts'
import { hasPart, exceedsImportLimit, OfficePackage } from '../docx/parts.ts'
import { withoutExportMarks } from '../exportMarks.ts'
import { JSON_HEADER } from '../planJson.ts'
import { type FileText, textOfString } from '../textToBlocks.ts'
import { readStream } from './compoundFile.ts'
import { readCsv, textWithTables } from './delimited.ts'
import { readDoc } from './doc.ts'
import { looksLikeHtml, documentOfWebPage } from './html.ts'
import { mended } from './mended.ts'
import { withTabTables } from './tabTables.ts'
import { readXls } from './xls.ts'
import { readXlsx, WORKBOOK } from './xlsx.ts'

const accept = (document: DocumentText): FileText => ({
  ok: true,
  document: mended(withTabTables(withoutExportMarks(document))),
})

function readText(text: string, name: string): FileText {
  if (looksLikeHtml(text) || /\.html?$/iu.test(name)) return accept(documentOfWebPage(text))
  if (/\.[ct]sv$/iu.test(name)) return accept(readCsv(text))
  return textWithTables(text)
}

async function readOffice(bytes: Uint8Array, TextDecoder: Decoder): Promise<FileText> {
  // Trying it as a .docx first would unpack a workbook twice.
  if (hasAsciiAt(bytes, 'PK') && !exceedsImportLimit(bytes) && hasPart(bytes, WORKBOOK))
    return accept(await readXlsx(new OfficePackage(bytes, strictly(TextDecoder))))
  const read = textOfFile(bytes, TextDecoder)
  if (read.ok) return { ...read, document: mended(withTabTables(read.document)) }
  // Either kind of file can embed the other, so the top-level stream decides.
  const workbook = read.why === 'old-word' ? await readStream(bytes, /^(?:work)?book$/iu) : null
  if (workbook?.length) return accept(readXls(workbook))
  if (read.why === 'old-word' && hasStream(bytes, 'WordDocument')) return accept(await readDoc(bytes))
  return read.why === 'not-text' && hasPart(bytes, 'OFD.xml') ? { ok: false, why: 'ofd' } : read
}

/** Reads a file of any supported format. Its content decides; the name only marks CSV and HTML fragments. */
export async function readInput(bytes: Uint8Array, name: string, TextDecoder: Decoder): Promise<FileText> {
  try {
    if (isOffice(bytes)) return await readOffice(bytes, TextDecoder)
    // Images can take a JSON export past the limit, which its reader applies to the rest.
    const isLargeExport =
      bytes.length > MAX_IMPORT_BYTES && hasAsciiAt(bytes, `{"format":"${JSON_HEADER.format}"`)
    const json = isLargeExport ? strictly(TextDecoder)('utf-8', bytes) : null
    if (json !== null) return textOfString(json)
    const decoded = await decodeText(bytes, TextDecoder)
    return decoded.ok ? readText(decoded.text, name) : decoded
  } catch (cause) {
    return refusalOf(cause)
  }
}
