/** Reads HTML as the lines and tables that a browser would show, for paste and for file import. */
import { alignField } from '#shared/plan/blocks/align.ts'
import { CELL_COLUMNS, CELL_ROWS } from '#shared/plan/blocks/block.ts'
import { joinMarkedText, type MarkType, NO_MARK_TYPES } from '#shared/plan/blocks/marks.ts'
import { TABLE } from '../../reader/text.ts'
import { type ImportedCell, withShares } from '../docx/cell.ts'
import {
  childElements,
  hasClass,
  htmlAlign,
  type HtmlElement,
  isElement,
  styleAttribute,
  textContent,
} from './element.ts'
import { HtmlMarks } from './htmlMarks.ts'
import { type HtmlLine, LineWriter, TITLE_BREAK } from './lineWriter.ts'
import { drawnMarker, itemCounter, writtenMarker } from './listMarkers.ts'
import { breaksPage, orientationOf, htmlTableShares } from './pageLayout.ts'

const BLOCK_TAGS = new Set(
  (
    'P DIV H1 H2 H3 H4 H5 H6 LI UL OL DL DT DD BLOCKQUOTE SECTION ARTICLE BR HR PRE HEADER FOOTER MAIN NAV ' +
    'ASIDE FORM FIELDSET LEGEND ADDRESS FIGURE FIGCAPTION DETAILS SUMMARY CENTER DIR MENU CAPTION TABLE'
  ).split(' '),
)

/** Where paste and import differ. */
export type WalkRules = {
  /** Whether to read an element and its content. Called once for each element that the walk reaches. */
  accept: (element: HtmlElement) => boolean
  /** Whether a table only arranges the page, so that its cells are read as lines. */
  isLayoutTable: (table: HtmlElement, rows: readonly HtmlElement[][]) => boolean
  /** The classes of landscape sections. */
  landscape: readonly string[]
}

export type SpannedCell = ImportedCell & { rows: number; columns: number }
/** Each table has a `TABLE` line at its position. */
export type HtmlContent = { lines: HtmlLine[]; tables: SpannedCell[][][] }

/** What an element inherits from its ancestors. */
type Context = {
  listDepth: number
  counter: ((item: HtmlElement) => number) | null
  isPre: boolean
  isInCell: boolean
  isInHeading: boolean
  isInTitle: boolean
  marks: readonly MarkType[]
}
const ROOT: Context = {
  listDepth: 0,
  counter: null,
  isPre: false,
  isInCell: false,
  isInHeading: false,
  isInTitle: false,
  marks: NO_MARK_TYPES,
}

class Walker {
  private readonly writer = new LineWriter()
  private readonly tables: SpannedCell[][][] = []
  private readonly rules: WalkRules
  private readonly marks: HtmlMarks

  constructor(rules: WalkRules, marks: HtmlMarks) {
    this.rules = rules
    this.marks = marks
  }

  read(root: HtmlElement, context: Context): HtmlContent {
    this.children(root, context)
    this.writer.end()
    return { lines: this.writer.lines, tables: this.tables }
  }

  private children(parent: HtmlElement, context: Context): void {
    for (const child of parent.childNodes) {
      if (!isElement(child)) this.writer.words(textContent(child), context.isPre, context.marks)
      else if (this.rules.accept(child)) this.element(child, context)
    }
  }

  private element(element: HtmlElement, outer: Context): void {
    const context = { ...outer, marks: this.marks.of(element, outer.marks) }
    const { writer } = this
    const { tagName } = element
    const style = styleAttribute(element)
    if (/mso-list\s*:\s*ignore/iu.test(style)) {
      writer.marker = { text: writtenMarker(element), isDrawn: false, depth: 0 }
      return
    }
    // A line break does not split a heading.
    if (tagName === 'BR' && context.isInHeading) {
      writer.words(context.isInTitle ? TITLE_BREAK : '\n', false, NO_MARK_TYPES)
      return
    }
    const heading = headingLevel(element, style)
    const isBlock = BLOCK_TAGS.has(tagName) || /display\s*:\s*block/iu.test(style)
    if (isBlock) writer.end()
    const { align: outerAlign, orientation } = writer
    if (isBlock) writer.orientation = orientationOf(element, this.rules.landscape) ?? orientation
    writer.startsPage ||= isBlock && breaksPage(style, 'before')
    if (isBlock) writer.align = htmlAlign(element)
    if (heading !== null) writer.heading = heading
    if (tagName === 'LI') {
      const text = drawnMarker(element, context.counter?.(element) ?? 1)
      if (text !== '') writer.marker = { text, isDrawn: true, depth: Math.max(0, context.listDepth - 1) }
    }
    if (tagName === 'TABLE') this.table(element, context)
    else this.children(element, childContext(element, style, context))
    if (isBlock) writer.end()
    writer.align = outerAlign
    writer.orientation = orientation
    writer.startsPage ||= isBlock && breaksPage(style, 'after')
    if (tagName === 'LI') writer.marker = null
    else if (isBlock) writer.forget()
    if (heading !== null) writer.heading = null
    if (tagName === 'TD' || tagName === 'TH') writer.space()
  }

  private accepted(parent: HtmlElement, tag: RegExp): HtmlElement[] {
    return childElements(parent).filter((child) => tag.test(child.tagName) && this.rules.accept(child))
  }

  private table(table: HtmlElement, context: Context): void {
    for (const caption of this.accepted(table, /^CAPTION$/u)) this.element(caption, context)
    // Parsers put every row in a row group.
    const rows = this.accepted(table, /^T(?:HEAD|BODY|FOOT)$/u)
      .flatMap((group) => this.accepted(group, /^TR$/u))
      .map((row) => this.accepted(row, /^T[DH]$/u))
    if (!context.isInCell && !this.rules.isLayoutTable(table, rows)) {
      const cells = rows.map((row) => row.map((cell) => this.cell(cell, context)))
      this.tables.push(withShares(cells, htmlTableShares(table, rows)))
      this.writer.addLine({ words: TABLE, marks: [], heading: null })
      return
    }
    // A table in a cell gives one line per row, a layout table one per cell.
    for (const cells of context.isInCell ? rows : rows.flat().map((cell) => [cell])) {
      for (const cell of cells) this.element(cell, context)
      this.writer.end()
    }
  }

  private cell(cell: HtmlElement, { marks, isInHeading }: Context): SpannedCell {
    const context = { ...ROOT, isInCell: true, isInHeading, marks: this.marks.of(cell, marks) }
    const { lines } = new Walker(this.rules, this.marks).read(cell, context)
    return {
      ...joinMarkedText(lines, '\n'),
      ...alignField(lines[0]?.align ?? htmlAlign(cell)),
      rows: spanOf(cell, 'rowspan', CELL_ROWS),
      columns: spanOf(cell, 'colspan', CELL_COLUMNS),
    }
  }
}

function childContext(element: HtmlElement, style: string, context: Context): Context {
  const { tagName } = element
  const space = /white-space(?:-collapse)?\s*:\s*([a-z-]+)/iu.exec(style)?.[1]
  const isList = tagName === 'UL' || tagName === 'OL'
  return {
    ...context,
    isPre: space === undefined ? context.isPre || tagName === 'PRE' : /^(?:pre|break)/iu.test(space),
    isInHeading: context.isInHeading || /^H[1-6]$/u.test(tagName),
    isInTitle: context.isInTitle || (tagName === 'H1' && !context.isInCell),
    ...(isList && { listDepth: context.listDepth + 1, counter: itemCounter(element) }),
  }
}

function headingLevel(element: HtmlElement, style: string): number | null {
  if (hasClass(element, 'MsoTitle')) return 0
  const level =
    /^H([1-6])$/u.exec(element.tagName)?.[1] ?? /mso-outline-level\s*:\s*([1-6])/iu.exec(style)?.[1]
  return level === undefined ? null : Number(level)
}

function spanOf(cell: HtmlElement, name: string, max: number): number {
  const span = Number(cell.getAttribute(name) ?? 1)
  return Number.isInteger(span) && span >= 1 ? Math.min(span, max) : 1
}

export const walkHtml = (root: HtmlElement, rules: WalkRules): HtmlContent =>
  new Walker(rules, new HtmlMarks()).read(root, ROOT)
