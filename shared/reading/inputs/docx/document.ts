import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { type Layout, layoutFields, type Orientation } from '#shared/plan/blocks/layout.ts'
import {
  joinMarkedText,
  type Mark,
  type MarkedText,
  shifted,
  splitMarkedLines,
  trimMarkedText,
} from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { type MarkedHeadings, TABLE } from '../../reader/text.ts'
import { alignsByLine, type LineAligns } from '../alignBlocks.ts'
import { type LineMarks, marksByLine } from '../marked.ts'
import type { Omission, Omissions } from '../omissions.ts'
import type { LineImages } from '../placeImages.ts'
import {
  type WordBodyTree,
  type BodyBlock,
  type BodyCell,
  type BodyTable,
  isTrackedDeletion,
  type WordParagraph,
  textPieces,
} from './bodyTree.ts'
import { type ImportedCell, withShares } from './cell.ts'
import { addMarks } from './looks.ts'
import { mergedRows, type RawCell } from './mergedCells.ts'
import { type DrawnNumber, listOf, type Numbering } from './numbering.ts'
import { wordSectionsOf, wordTableShares } from './pageLayout.ts'
import type { Styles } from './styles.ts'

/**
 * A document's words: lines, with TABLE in place of a table, the tables' rows of cells, the headings that it
 * marks, and the looks of words by line. `passed` are lines that are kept and not read, by number from 0.
 */
export type DocumentText = {
  text: string
  tables: ImportedCell[][][]
  marked: MarkedHeadings
  marks?: LineMarks
  aligns?: LineAligns
  images?: LineImages
  files?: FileContents
  passed?: readonly number[]
  omitted?: readonly Omission[]
  /** Identifies the plan that an edited Word file was exported from. */
  planTag?: string | undefined
  /** Gongni wrote the file, though another program may have saved it since. */
  isExport?: boolean
}

type Line = MarkedText & Layout
/** The lines and images of a cell. */
type CellContent = { lines: Line[]; images: ImageAttrs[] }

const NOTHING: MarkedText = { words: '', marks: [] }

/** The reader takes any bullet as •, and needs a space after a number that ends in no Chinese punctuation. */
function spaced({ text, isBullet }: DrawnNumber): string {
  if (isBullet) return '• '
  return text === '' || /[、）)】\]]$/u.test(text) ? text : `${text} `
}

function reportOmissions({ paragraphs }: WordBodyTree, omissions: Omissions): void {
  for (const { pieces } of paragraphs) {
    for (const piece of pieces) {
      if (piece.kind === 'object') omissions.add(piece.omitted, piece.text)
      if (piece.kind !== 'text') continue
      const deletion = piece.changes.find(({ deletes }) => deletes)
      const omitted = deletion ? 'deleted' : piece.omitted
      if (omitted === null) omissions.separate()
      else if (!deletion?.isMove) omissions.add(omitted, piece.text)
    }
    omissions.separate()
  }
}

/** `breaks` are the offsets at which a new page starts. */
function wordsOf({ pieces }: WordParagraph): MarkedText & { breaks: Set<number> } {
  const breaks = new Set<number>()
  const marks: Mark[] = []
  let words = ''
  for (const piece of pieces) {
    if (piece.kind === 'pageBreak') words += '\n'
    if (piece.kind === 'pageBreak' && !piece.isColumn) breaks.add(words.length)
    if (piece.kind !== 'text' || piece.omitted !== null || isTrackedDeletion(piece)) continue
    const from = words.length
    words += piece.text.replaceAll(TABLE, '')
    if (!/^[\t\n]$/u.test(piece.text)) addMarks(marks, piece.looks, from, words.length)
  }
  return { words, marks, breaks }
}

/** A short label with nothing filled in after it. A month is the heading of a schedule instead. */
const BLANK_FIELD = /^[^\n月：:]{1,20}[：:]\s*(?:$|\n\s*\n)/u

/** Whether a table of one column is a form: at least half of its rows are blank fields. */
const isForm = (rows: readonly { cells: readonly RawCell[] }[]): boolean =>
  rows.filter(({ cells }) => BLANK_FIELD.test(cells[0]?.words.words ?? '')).length * 2 >=
  Math.max(rows.length, 2)

/** Turns a body into the lines and tables of an import. */
class LineWriter {
  readonly lines: Line[] = []
  readonly tables: ImportedCell[][][] = []
  readonly marked = new Map<number, HeadingLevel>()
  readonly images = new Map<number, ImageAttrs[]>()
  orientation: Orientation = 'portrait'
  /** The next line with any text starts a page. */
  startsPage = false
  hasLostFrame = false
  private readonly styles: Styles
  private readonly numbering: Numbering

  constructor(styles: Styles, numbering: Numbering) {
    this.styles = styles
    this.numbering = numbering
  }

  private addLine(line: Line): void {
    const isFirst = this.startsPage && line.words.trim() !== ''
    this.lines.push(isFirst ? { ...line, page: this.orientation } : line)
    if (isFirst) this.startsPage = false
  }

  /** Writes into `cell`, or else into the document. */
  write(blocks: readonly BodyBlock[], cell?: CellContent): void {
    for (const block of blocks) {
      if (block.kind === 'table') {
        this.writeTable(block, cell)
        continue
      }
      this.write(block.boxes, cell)
      this.writeParagraph(block, cell)
      const images = block.pieces.flatMap((piece) =>
        piece.kind === 'picture' && piece.image ? { ...piece.image, textAlign: block.align } : [],
      )
      this.addImages(images, cell)
    }
  }

  /** Outside a cell, images follow the latest line. */
  private addImages(added: readonly ImageAttrs[] = [], cell?: CellContent): void {
    const line = Math.max(0, this.lines.length - 1)
    if (cell) cell.images.push(...added)
    else if (added.length > 0) this.images.set(line, [...(this.images.get(line) ?? []), ...added])
  }

  private writeParagraph(paragraph: WordParagraph, cell?: CellContent): void {
    const { styles } = this
    const { style, align, indent } = paragraph
    const { words, marks, breaks } = wordsOf(paragraph)
    if (paragraph.startsPage && !cell) this.startsPage = true
    const omitted = textPieces(paragraph).findLast(
      (piece) => piece.omitted && !isTrackedDeletion(piece),
    )?.omitted
    const isEmpty = words.trim() === ''
    // A cell may hold nothing but its number, and Word still counts a struck paragraph.
    const isCounted = !isEmpty || cell?.lines.length === 0 || omitted === 'struck'
    const list = listOf(paragraph, styles)
    const drawn = list && isCounted ? spaced(this.numbering.next(list)) : ''
    if (isEmpty && omitted) return
    const line = { words: drawn + words, marks: shifted(marks, drawn.length) }
    const layout = layoutFields({ align: align ?? (style === null ? null : styles.alignOf(style)), indent })
    if (cell) return void cell.lines.push({ ...line, ...layout })
    const heading = style === null || isEmpty ? null : styles.headingOf(style)
    if (heading !== null) this.marked.set(this.lines.length, heading)
    let offset = -drawn.length
    for (const part of splitMarkedLines(line)) {
      this.startsPage ||= breaks.has(offset)
      this.addLine({ ...part, ...layout })
      offset += part.words.length + 1
    }
  }

  private readCell({ blocks, width: _width, ...place }: BodyCell, keepsSpace: boolean): RawCell {
    const cell: CellContent = { lines: [], images: [] }
    this.write(blocks, cell)
    const { lines, images } = cell
    const first = lines.find(({ words }) => words.trim() !== '') ?? lines[0]
    const whole = joinMarkedText(lines, '\n')
    const words = trimMarkedText(whole)
    // The empty lines below a form's label are its writing space.
    if (keepsSpace && /[：:]$/u.test(words.words))
      words.words += whole.words.slice(whole.words.trimEnd().length).replace(/[^\n]/gu, '')
    return { ...place, words, ...layoutFields(first), ...(images.length > 0 && { images }) }
  }

  private writeTable(table: BodyTable, outer?: CellContent): void {
    const rows = table.rows.map(({ before, cells }) => ({
      before,
      cells: cells.map((one) => this.readCell(one, cells.length === 1 && table.grid.length <= 1)),
    }))
    const isOneColumn = rows.every(({ cells }) => cells.length <= 1)
    if (outer === undefined && (!isOneColumn || isForm(rows))) {
      const first = table.rows[0]?.cells[0]?.blocks[0]
      this.startsPage ||= first?.kind === 'paragraph' && first.startsPage === true
      this.tables.push(withShares(mergedRows(rows), wordTableShares(table)))
      return this.addLine({ words: TABLE, marks: [] })
    }
    // A table within a cell, or any other of a single column, is a way to set words out.
    if (outer === undefined && rows.length > 1) this.hasLostFrame = true
    for (const { cells } of rows) {
      const texts = cells.map(({ words }) => words)
      if (outer) outer.lines.push(joinMarkedText(texts, ' '))
      else for (const line of splitMarkedLines(texts[0] ?? NOTHING)) this.addLine(line)
      for (const { images } of cells) this.addImages(images, outer)
    }
  }
}

/** The text that an import takes from a body. The rest is added to `omissions`. */
export function documentText(
  body: WordBodyTree,
  styles: Styles,
  numbering: Numbering,
  omissions: Omissions,
): DocumentText {
  reportOmissions(body, omissions)
  const writer = new LineWriter(styles, numbering)
  for (const { blocks, orientation, startsPage } of wordSectionsOf(body)) {
    writer.orientation = orientation
    writer.startsPage ||= startsPage
    writer.write(blocks)
  }
  const { lines, tables, marked, images } = writer
  if (writer.hasLostFrame) omissions.add('frame')
  return { ...documentOfLines(lines, tables, marked, omissions), images }
}

/** The document that a format's reader has collected. */
export const documentOfLines = (
  lines: readonly Line[],
  tables: ImportedCell[][][],
  marked: MarkedHeadings,
  omissions: Omissions,
): DocumentText => ({
  text: lines.map(({ words }) => words).join('\n'),
  tables,
  omitted: omissions.list(),
  marked: withTitle(lines, marked),
  aligns: alignsByLine(lines),
  marks: marksByLine(lines),
})

/**
 * Many give the title the style of a first heading, and their sections that of a second: then it is the title, and
 * the others are a level higher. A number makes it a section like any other.
 */
function withTitle(lines: readonly MarkedText[], marked: MarkedHeadings): MarkedHeadings {
  const first = lines.findIndex(({ words }) => words.trim() !== '')
  const isTop = [...marked].every(([line, level]) => (line === first ? level === 1 : level > 1))
  if (marked.get(first) !== 1 || !isTop || typedNumber(lines[first]?.words ?? '') !== null) return marked
  return new Map([...marked].map(([line, level]) => [line, HIGHER[level]]))
}
const HIGHER: Record<HeadingLevel, HeadingLevel> = { 0: 0, 1: 0, 2: 1, 3: 2, 4: 3 }
