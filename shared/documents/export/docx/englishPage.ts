/** Page setup, page numbers and letterhead of an English document. */
import { Footer, type ISectionOptions, PageNumber, Paragraph, TextRun } from 'docx'
import type { Masthead } from '#shared/plan/blocks/masthead.ts'
import { LETTERHEAD_RED } from './englishStyles.ts'
import { A4 } from './officialStyles.ts'
import { textRuns } from './runs.ts'

/** One inch. */
const MARGIN_TWIPS = 1440

export const englishWidthOf = (landscape: boolean): number =>
  (landscape ? A4.height : A4.width) - 2 * MARGIN_TWIPS

/** `note` is at the left of every page's foot, and the number at the right. */
export function englishPage(
  landscape: boolean,
  note: string,
  prefix: string,
): Omit<ISectionOptions, 'children'> {
  const footer = new Paragraph({
    style: 'Footer',
    tabStops: [{ type: 'right', position: englishWidthOf(landscape) }],
    children: [
      ...textRuns(note, { color: '595959' }),
      ...textRuns(`\t${prefix}`),
      new TextRun({ children: [PageNumber.CURRENT] }),
    ],
  })
  return {
    properties: {
      page: {
        size: { ...A4, orientation: landscape ? 'landscape' : 'portrait' },
        margin: { top: MARGIN_TWIPS, bottom: MARGIN_TWIPS, left: MARGIN_TWIPS, right: MARGIN_TWIPS },
      },
    },
    footers: { default: new Footer({ children: [footer] }) },
  }
}

export function englishLetterhead({ letterhead = '', documentNumber = '' }: Masthead): Paragraph[] {
  if (letterhead === '' && documentNumber === '') return []
  const rule = new Paragraph({ style: 'DocumentNumber', children: textRuns(documentNumber) })
  const name = new Paragraph({ style: 'RedHead', children: textRuns(letterhead, { color: LETTERHEAD_RED }) })
  return letterhead === '' ? [rule] : [name, rule]
}
