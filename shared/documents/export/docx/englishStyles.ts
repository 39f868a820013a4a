/** The styles of an ordinary English document, under the same names as the official ones. */
import type { IStylesOptions } from 'docx'
import { DEFAULT_LOCALE } from '#shared/plan/calendar/locale.ts'
import { OUTLINE_LIST, style } from './officialStyles.ts'

/** In half-points. */
export const ENGLISH_SIZE = { title: 36, body: 22, table: 20, footer: 18 } as const
/** A line of 11 pt with its leading, in twips. */
export const ENGLISH_LINE = 290

/** A dark red, because an import knows a letterhead by its colour. */
export const LETTERHEAD_RED = 'C00000'

const heading = (level: number, size: number, before: number) => ({
  next: 'BodyText',
  run: { size, bold: true, italics: level === 3 },
  paragraph: {
    keepNext: true,
    spacing: { before, after: 100 },
    outlineLevel: level,
    numbering: { reference: OUTLINE_LIST, level, custom: true },
  },
})

export function englishStyles(locale: string = DEFAULT_LOCALE): IStylesOptions {
  const { title, body, table, footer } = ENGLISH_SIZE
  const single = { line: 240, lineRule: 'auto' } as const
  const cell = { spacing: { ...single, before: 20, after: 20 } }
  return {
    default: {
      document: {
        run: {
          font: { ascii: 'Arial', hAnsi: 'Arial', cs: 'Arial' },
          size: body,
          language: { value: locale },
        },
      },
      title: {
        next: 'BodyText',
        run: { size: title, bold: true },
        paragraph: {
          alignment: 'center',
          keepNext: true,
          contextualSpacing: true,
          spacing: { ...single, after: 200 },
        },
      },
      heading1: heading(0, 28, 320),
      heading2: heading(1, 24, 240),
      heading3: heading(2, body, 200),
      heading4: heading(3, body, 200),
    },
    paragraphStyles: [
      {
        id: 'Normal',
        name: 'Normal',
        quickFormat: true,
        paragraph: { spacing: { line: 276, lineRule: 'auto' } },
      },
      style('Body Text', { spacing: { after: 120 } }),
      style('Month Heading', { keepNext: true, spacing: { before: 200, after: 80 } }, { bold: true }),
      style('Attachment Label', { keepNext: true }, { bold: true }),
      style(
        'Attachment Title',
        { alignment: 'center', keepNext: true, spacing: { before: 200, after: 200 } },
        { size: 28, bold: true },
      ),
      style('Signature', { alignment: 'right' }),
      style('Table Text', cell, { size: table }),
      style('Table Heading', cell, { size: table, bold: true }),
      style('Comment Text', { spacing: single }, { size: table }),
      style('Footer', { spacing: single }, { size: footer }),
      style('Red Head', { alignment: 'center' }, { size: 32, bold: true }),
      style('Document Number', {
        alignment: 'center',
        spacing: { after: 360 },
        border: { bottom: { style: 'single', color: LETTERHEAD_RED, size: 6, space: 4 } },
      }),
    ],
  }
}
