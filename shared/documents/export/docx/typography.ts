/** How a Word file is set in each language. Lengths are in twips, font sizes in half-points. */
import type { ISectionOptions, ISpacingProperties, IStylesOptions, Paragraph } from 'docx'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import type { Masthead } from '#shared/plan/blocks/masthead.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { englishLetterhead, englishPage, englishWidthOf } from './englishPage.ts'
import { ENGLISH_LINE, ENGLISH_SIZE, englishStyles } from './englishStyles.ts'
import { letterheadParagraphs, officialPage, textWidthOf } from './officialPage.ts'
import { exactly, FONT_TABLE, LINE, officialStyles, SIZE } from './officialStyles.ts'

export type Typography = {
  /** `locale` is the proofing language of English. */
  styles: (locale: string | undefined) => IStylesOptions
  /** Margins and footers. `note` stands beside the page number, and `prefix` before it. */
  page: (landscape: boolean, note: string, prefix: string) => Omit<ISectionOptions, 'children'>
  textWidth: (landscape: boolean) => number
  letterhead: (masthead: Masthead, isCompact: boolean) => Paragraph[]
  /** The height of a line of body text. */
  line: number
  /** The spacing of a paragraph that asks for lines of this height. */
  leading: (line: number) => ISpacingProperties
  /** The size for one that a form asks for. Forms give their sizes in points, beside a body of 16. */
  sizeOf: (points: number) => number
  bodySize: number
  tableSize: number
  /** How far an item's text stands from its number; 0 if the number runs into the text. */
  hanging: number
  /** The numbers of heading levels that the document does not number itself. */
  headingNumbers: readonly string[]
  widowControl: boolean
  /** Characters between a signature's date and the right edge; null if its lines simply end there. */
  signatureInset: number | null
  hasFacingPages: boolean
  isEastAsian: boolean
  fontTable?: string
}

/** GB/T 9704-2012. */
const official = (lang: 'zh-Hans' | 'zh-Hant'): Typography => ({
  styles: () => officialStyles(lang),
  page: officialPage,
  textWidth: textWidthOf,
  letterhead: letterheadParagraphs,
  line: LINE,
  leading: exactly,
  sizeOf: (points) => 2 * points,
  bodySize: SIZE.body,
  tableSize: SIZE.table,
  hanging: 0,
  headingNumbers: DEFAULT_NUMBERING,
  // It would leave pages short of their 22 lines.
  widowControl: false,
  signatureInset: 4,
  hasFacingPages: true,
  isEastAsian: true,
  fontTable: FONT_TABLE,
})

export const TYPOGRAPHY: Record<Plan['lang'], Typography> = {
  'zh-Hans': official('zh-Hans'),
  'zh-Hant': official('zh-Hant'),
  en: {
    styles: englishStyles,
    page: englishPage,
    textWidth: englishWidthOf,
    letterhead: englishLetterhead,
    line: ENGLISH_LINE,
    leading: () => ({}),
    // 16 pt becomes 11, and 10.5 becomes 9.5. Smaller print stays, and a cover's title shrinks by a quarter.
    sizeOf: (points) => Math.round(points > 16 ? 1.5 * points : Math.min(2 * points, 14 + points / 2)),
    bodySize: ENGLISH_SIZE.body,
    tableSize: ENGLISH_SIZE.table,
    hanging: 425,
    headingNumbers: [],
    widowControl: true,
    signatureInset: null,
    hasFacingPages: false,
    isEastAsian: false,
  },
}
