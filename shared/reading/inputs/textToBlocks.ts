/** Turns text into blocks. Pasting needs only this, without the file readers of formats/readInput.ts. */
import type { Block, PlacedImage } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { layoutFields } from '#shared/plan/blocks/layout.ts'
import { placeCells } from '#shared/text/placeCells.ts'
import { type MarkedHeadings, splitLines, TABLE } from '../reader/text.ts'
import { type DecideRows, joinTitleLines } from '../reader/lines.ts'
import { alignBlocks } from './alignBlocks.ts'
import type { Unreadable } from './decode.ts'
import type { DocumentText } from './docx/document.ts'
import { withoutExportMarks } from './exportMarks.ts'
import { TITLE_BREAK } from './html/lineWriter.ts'
import { hasTooManyLines } from './importLimit.ts'
import { isMarkdown, markdownText } from './markdown.ts'
import { markBlocks, withMarks } from './marked.ts'
import { placeImages, withImages } from './placeImages.ts'
import { looksLikeJson, type PlanContent, readPlanJson } from './planJson.ts'
import { readAroundLines } from './readAroundLines.ts'
import { takeMasthead } from './takeMasthead.ts'

const SEARCH_LINES = 8
/** The end of a red head or of a 文号, and the label of an annex. */
const ABOVE_TITLE = /(?:文件|[号號])$|^附[件表]|[—―─━_]{3}/u

/** The document's headings, with a title that was typed as several centred paragraphs marked on each of them. */
function withCentredTitle({ text, marked, aligns, marks, isExport }: DocumentText): MarkedHeadings {
  const lines = text.split('\n', SEARCH_LINES).map((line) => line.trim())
  const isPart = (line: string, at: number): boolean =>
    (marked.has(at) ? marked.get(at) === 0 : aligns?.get(at)?.align === 'center') &&
    !ABOVE_TITLE.test(line) &&
    !marks?.get(at)?.some(({ name }) => name === 'red')
  const centred = new Map(lines.flatMap((line, at) => (isPart(line, at) ? [[at, 0] as const] : [])))
  // Gongni writes a title as one paragraph.
  if (isExport || centred.size < 2) return marked
  const title = joinTitleLines(splitLines(lines.join('\n')).lines, centred).find((line) =>
    line.text.includes('\n'),
  )
  if (title === undefined) return marked
  const parts = title.text.split('\n').map((_, index) => [title.sourceLine + index, 0] as const)
  return new Map([...marked, ...parts.filter(([at]) => centred.has(at))])
}

/** A JSON export has no text to interpret: it comes as finished `content`. */
export type ImportedSource = DocumentText & { content?: PlanContent }

/** A file's words: a text, or a document's lines and tables. */
export type FileText = { ok: true; document: ImportedSource } | { ok: false; why: Unreadable; at?: string }

/** How else a line ends: in Word's own texts, within a paragraph and after it, and on old Macs. */
const OTHER_ENDS = /\r(?!\n)|[\v\u0085\u2028\u2029]/gu

/** A text as a document: Markdown by its headings and tables, any other without tables and styles. */
export function documentOf(source: string): DocumentText {
  // One character for one: what a reading says of its place holds in the source.
  const text = source.replace(OTHER_ENDS, '\n')
  return isMarkdown(text) ? markdownText(text) : { text, tables: [], marked: new Map() }
}

/** Reads plain text, Markdown or a JSON export. */
export function textOfString(text: string): FileText {
  if (!looksLikeJson(text))
    return hasTooManyLines(text)
      ? { ok: false, why: 'too-long' }
      : { ok: true, document: withoutExportMarks(documentOf(text)) }
  const read = readPlanJson(text)
  return read.ok ? { ok: true, document: { ...documentOf(''), content: read.content } } : read
}

/** More formatted ranges than any plan has. Each costs a DOM element (RULES P7). */
const MAX_MARKS = 5_000

/** Drops all formatting from a document that has too much. */
function bounded(document: DocumentText): DocumentText {
  const { tables, marks = new Map() } = document
  const cells = tables.flat(2)
  const all = [...marks.values(), ...cells.map((cell) => cell.marks ?? [])]
  if (all.reduce((sum, own) => sum + own.length, 0) <= MAX_MARKS) return document
  const plain = tables.map((rows) => rows.map((row) => row.map((cell) => ({ ...cell, marks: [] }))))
  return { ...document, tables: plain, marks: new Map() }
}

const withTitleBreaks = (block: Block): Block =>
  block.text.includes(TITLE_BREAK) ? { ...block, text: block.text.replaceAll(TITLE_BREAK, '\n') } : block

function widthsOf(
  shares: readonly number[] = [],
  { column, columns = 1 }: { column: number; columns?: number },
): { widths?: number[] } {
  const widths = shares.slice(column, column + columns)
  return widths.length === columns ? { widths } : {}
}

/** A document's words as blocks: lines are read as a plan's, tables stay tables. */
export function blocksOfText(
  document: DocumentText,
  makeId: () => BlockId,
  decide?: DecideRows,
): PlanContent {
  const { text, tables, marks = new Map(), aligns = new Map(), passed = [] } = bounded(document)
  const read = readAroundLines(text, passed, makeId, withCentredTitle(document), decide)
  const { front } = read
  const { images = new Map(), files } = document
  const aligned = alignBlocks(front, markBlocks(front, read.blocks, text, marks), aligns)
  const blocks = placeImages(front, aligned, images, makeId).map(withTitleBreaks)
  if (tables.length === 0) return { front, blocks, files }
  let table = 0
  return {
    front,
    files,
    blocks: blocks.flatMap((block): Block[] => {
      const rows = block.text === TABLE ? tables[table] : undefined
      if (rows === undefined) return [block]
      const shares = rows.find((row) => row.length > 0)?.[0]?.tableShares
      const cells = placeCells(rows.filter((row) => row.length > 0)).map((cell, index): Block => {
        const { words, marks: looks = [], align, indent, images: own = [], tableShares: _, ...place } = cell
        const plain: Block = {
          id: makeId(),
          kind: 'cell',
          text: words,
          ...layoutFields({ align, indent, page: index === 0 && block.page }),
          cell: { table, header: place.row === 0, ...place, ...widthsOf(shares, place) },
        }
        const inside = own.map((image): PlacedImage => ({ ...image, id: makeId(), place: 'inside' }))
        // The images around the table's placeholder go to its first cell, where they stand for the whole table.
        const around = index === 0 ? (block.images ?? []) : []
        return withImages(withMarks(plain, looks), [...inside, ...around])
      })
      table += 1
      return cells
    }),
  }
}

/** A whole document as a plan, with its red head. */
export const blocksOfDocument = (
  document: ImportedSource,
  makeId: () => BlockId,
  decide?: DecideRows,
): PlanContent => document.content ?? takeMasthead(blocksOfText(document, makeId, decide))
