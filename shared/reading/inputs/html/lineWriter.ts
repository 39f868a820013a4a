import { type Align, alignField } from '#shared/plan/blocks/align.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import type { MarkType, MarkedText } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { marksFromChars } from './charMarks.ts'
import { visibleText } from './visible.ts'

/** Stands for a newline in the HTML source. It becomes a space, or nothing between Chinese characters. */
const SOFT = '\uE000'
const SOFT_BREAK = new RegExp(
  `(?<=[\\p{Script=Han}，。；：、！？）】》”])\\s*${SOFT}[\\s${SOFT}]*(?=[\\p{Script=Han}，。；：、！？）】》”（【《“])`,
  'gu',
)
const SPACES = new RegExp(`[ ${SOFT}]+`, 'gu')
const BLANK = new RegExp(`[\\s${SOFT}]+`, 'gu')

/** A line break in a title, which must reach the reader as one line. */
export const TITLE_BREAK = '\u2028'

/** Indented by two spaces per nesting level. */
export const BULLET_MARKER = '• '

/** A list marker. `isDrawn` if the browser generates it; Word writes its markers out as text. */
export type HtmlListMarker = { text: string; isDrawn: boolean; depth: number }

/** `heading` is the level in the HTML, or null for plain text. */
export type HtmlLine = MarkedText & { heading: number | null; align?: Align; page?: Orientation }

/** Collects text into the lines that a browser would show. */
export class LineWriter {
  readonly lines: HtmlLine[] = []
  /** The alignment of the open line. */
  align: Align | null = null
  /** The orientation of the open line, and whether a break precedes it. */
  orientation: Orientation = 'portrait'
  startsPage = false
  /** The next line's marker. */
  marker: HtmlListMarker | null = null
  /** The heading level of the next lines. */
  heading: number | null = null
  private lastOrientation: Orientation = 'portrait'
  private open = ''
  private charMarks: (readonly MarkType[])[] = []

  /** Adds text with these marks. With `isPre`, a newline ends the line. */
  words(words: string, isPre: boolean, marks: readonly MarkType[]): void {
    const seen = visibleText(words.replaceAll(SOFT, ''))
    if (!isPre) {
      this.add(
        seen.replaceAll('\u00a0', ' ').replace(/[\t\n ]+/gu, (run) => (run.includes('\n') ? SOFT : ' ')),
        marks,
      )
      return
    }
    for (const [index, line] of seen.split('\n').entries()) {
      if (index > 0) this.end()
      this.add(line, marks)
    }
  }

  private add(words: string, marks: readonly MarkType[]): void {
    this.open += words
    const { length } = words.replace(BLANK, '')
    for (let count = 0; count < length; count++) this.charMarks.push(marks)
  }

  space(): void {
    this.open += ' '
  }

  /** Drops a written-out marker, which belongs to its own paragraph even if that is empty. */
  forget(): void {
    if (this.marker?.isDrawn === false) this.marker = null
  }

  addLine(line: HtmlLine): void {
    const { orientation } = this
    this.lines.push(
      this.startsPage || orientation !== this.lastOrientation ? { ...line, page: orientation } : line,
    )
    this.startsPage = false
    this.lastOrientation = orientation
  }

  /** Ends the line. An empty one is dropped. */
  end(): void {
    const words = this.open
      .replace(SOFT_BREAK, '')
      .replace(SPACES, ' ')
      .replace(/ ?\u2028 ?/gu, TITLE_BREAK)
      .trim()
    const { charMarks } = this
    this.open = ''
    this.charMarks = []
    if (words === '') return
    const { marker } = this
    this.marker = null
    const isDrawn = marker !== null && !(marker.isDrawn && typedNumber(words) !== null)
    const before = isDrawn ? `${'  '.repeat(marker.depth)}${marker.text}` : ''
    const line = `${before}${words}`
    this.addLine({
      words: line,
      marks: marksFromChars(line, charMarks),
      heading: this.heading,
      ...alignField(this.align),
    })
  }
}
