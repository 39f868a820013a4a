/** Page setup, page numbers and letterhead of GB/T 9704-2012. */
import {
  convertMillimetersToTwip as mm,
  Footer,
  type ISectionOptions,
  PageNumber,
  Paragraph,
  TextRun,
} from 'docx'
import type { Masthead } from '#shared/plan/blocks/masthead.ts'
import { textWidth } from '../characters.ts'
import { A4, LINE, PAGE_NUMBER_INSET, RED, SIZE, TEXT_WIDTH } from './officialStyles.ts'
import { textRuns } from './runs.ts'

/** The page number is on the outer edge, and `note` on the same line at the inner one. */
function pageFooter(alignment: 'left' | 'right', note: string, width: number, prefix: string): Footer {
  const number = [`— ${prefix}`, PageNumber.CURRENT, ' —'].map((part) => new TextRun({ children: [part] }))
  if (note === '')
    return new Footer({ children: [new Paragraph({ style: 'Footer', alignment, children: number })] })
  const [small, tab] = [textRuns(note, { size: SIZE.footer, color: '595959' }), textRuns('\t')]
  const paragraph = new Paragraph({
    style: 'Footer',
    alignment: 'left',
    tabStops: [{ type: 'right', position: width - PAGE_NUMBER_INSET }],
    children: alignment === 'left' ? [...number, ...tab, ...small] : [...small, ...tab, ...number],
  })
  return new Footer({ children: [paragraph] })
}

export const textWidthOf = (landscape: boolean): number => (landscape ? 12_756 : TEXT_WIDTH)

/** A4 with a text area of 156 × 225 mm. `prefix` precedes the page number. */
export const officialPage = (
  landscape: boolean,
  note: string,
  prefix: string,
): Omit<ISectionOptions, 'children'> => ({
  properties: {
    page: {
      size: { ...A4, orientation: landscape ? 'landscape' : 'portrait' },
      margin: landscape
        ? { top: 1587, bottom: 1474, left: 1984, right: 2098, footer: mm(16) }
        : { top: 2098, bottom: 1984, left: 1587, right: 1474, footer: mm(25.5) },
    },
  },
  footers: {
    default: pageFooter('right', note, textWidthOf(landscape), prefix),
    even: pageFooter('left', note, textWidthOf(landscape), prefix),
  },
})

/** A long name is condensed to stay on one line, as on printed letterheads, and then made smaller. */
function redHead(text: string, isCompact: boolean): Paragraph {
  const pointsEach = (0.94 * TEXT_WIDTH) / 20 / textWidth(text)
  const points = Math.floor(Math.min(48, pointsEach / 0.6))
  const scale = Math.min(100, Math.floor((100 * pointsEach) / points))
  return new Paragraph({
    style: 'RedHead',
    spacing: { ...(!isCompact && { before: mm(35), after: 2 * LINE }), line: 2 * LINE, lineRule: 'exact' },
    children: textRuns(text, { size: 2 * points, scale, color: RED }),
  })
}

/** The red head, the 文号 and the red rule; nothing if both lines are empty. */
export function letterheadParagraphs(
  { letterhead = '', documentNumber = '' }: Masthead,
  isCompact: boolean,
): Paragraph[] {
  if (letterhead === '' && documentNumber === '') return []
  const spacing = isCompact
    ? ({ after: Math.round(LINE / 2), line: LINE, lineRule: 'exact' } as const)
    : undefined
  const rule = new Paragraph({ style: 'DocumentNumber', spacing, children: textRuns(documentNumber) })
  return letterhead === '' ? [rule] : [redHead(letterhead, isCompact), rule]
}
