import { markerLength } from '../../reader/entries.ts'
import { UnreadableFile } from '../decode.ts'
import type { DocumentText } from '../docx/document.ts'
import { hasStream } from '../docx/docx.ts'
import { PAGE_NUMBER } from '../exportMarks.ts'
import { DocumentBuilder, gridOf } from './builder.ts'
import { compoundReader } from './compoundFile.ts'
import { DocExtractor } from './docExtractor.ts'

const AS_WRITTEN = { filterUnicode: false, includeFooters: false }
/** The library ends a cell with a tab, and a row with a line end after that. */
const ROW_END = '\t\n'
/** A first cell of several lines that is longer is the text between two tables. */
const MAX_WRAPPED_CELL = 8

/** A line with a tab is the start of the first row, unless it is a list item. */
const isAboveTable = (line: string): boolean => !/\p{L}\t/u.test(line) || markerLength(line.trim()) > 0

/** Rebuilds tables from the library's plain text. */
function addBody(builder: DocumentBuilder, body: string): void {
  const chunks = body.split(ROW_END)
  const tail = chunks.pop() ?? ''
  let rows: string[][] = []
  const endTable = (): void => {
    if (rows.length > 1) builder.addGrid(gridOf(rows))
    else builder.addText(rows.flat().join('\t'))
    rows = []
  }
  for (const chunk of chunks) {
    const cells = chunk.split('\t')
    const [first = ''] = cells
    if (rows.length > 0 && (!first.includes('\n') || first.length <= MAX_WRAPPED_CELL)) rows.push(cells)
    else {
      endTable()
      const lines = chunk.split('\n')
      const start = lines.slice(0, -1).findLastIndex(isAboveTable) + 1
      builder.addText(lines.slice(0, start).join('\n'))
      rows.push(lines.slice(start).join('\n').split('\t'))
    }
  }
  endTable()
  builder.addText(tail)
}

/** Reads the text and tables of a Word 97–2003 file. Throws UnreadableFile. */
export async function readDoc(bytes: Uint8Array): Promise<DocumentText> {
  const builder = new DocumentBuilder()
  const extractor = new DocExtractor(builder.omissions)
  const file = await extractor.extract(compoundReader(bytes)).catch(() => {
    throw new UnreadableFile('old-word')
  })
  const body = file.getBody(AS_WRITTEN)
  if (body.trim() === '' && extractor.hasPictures()) throw new UnreadableFile('picture')
  addBody(builder, body.replaceAll('\u001E', '-'))
  builder.omissions.add('legacy')
  for (const [kind, text] of [
    ['header', file.getHeaders(AS_WRITTEN)],
    ['footer', file.getFooters(AS_WRITTEN)],
    ['footnotes', file.getFootnotes(AS_WRITTEN)],
    ['endnotes', file.getEndnotes(AS_WRITTEN)],
    ['comments', file.getAnnotations(AS_WRITTEN)],
    ['textbox', file.getTextboxes(AS_WRITTEN)],
  ] as const)
    if (!PAGE_NUMBER.test(text)) builder.omissions.add(kind, text)
  return { ...builder.build(), isExport: hasStream(bytes, 'Gongni') }
}
