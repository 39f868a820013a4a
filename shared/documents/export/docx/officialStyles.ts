/** Fonts and paragraph styles of GB/T 9704-2012. Lengths are in twips, font sizes in half-points. */
import type { IFontAttributesProperties, IParagraphStyleOptions, IStylesOptions } from 'docx'

/**
 * The text area is 22 lines of 28 characters, set by line height and character spacing. A document grid would do
 * that in Word, but LibreOffice 7 then gives each character two cells.
 */
export const LINE = 579
/** Not 315, which fits best: LibreOffice 7 then drops the punctuation that hangs from a justified line of 28. */
export const CHARACTER = 314
export const A4 = { width: 11_906, height: 16_838 }
export const TEXT_WIDTH = 8845
export const PAGE_NUMBER_INSET = 280

/** 二号, 三号, 四号, 小四, 五号 and 小五. */
export const SIZE = { title: 44, body: 32, pageNumber: 28, table: 24, comment: 21, footer: 18 } as const

export const HEADING_STYLES = ['Title', 'Heading1', 'Heading2', 'Heading3', 'Heading4'] as const
/** The multilevel list that the heading styles are linked to. */
export const OUTLINE_LIST = 'outline'

export const RED = 'FF0000'

const OFFICIAL_FONTS = { body: '仿宋_GB2312', kai: '楷体_GB2312', title: '方正小标宋简体' }
/** These ship with Windows and, unlike the official ones, include traditional characters. */
const SYSTEM_FONTS = { body: '仿宋', kai: '楷体', title: '宋体' }

/** word/fontTable.xml: names a substitute for each official font, as many PCs lack them. */
export const FONT_TABLE = [
  '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>',
  '<w:fonts xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">',
  ...(['body', 'kai', 'title'] as const).map(
    (role) =>
      `<w:font w:name="${OFFICIAL_FONTS[role]}"><w:altName w:val="${SYSTEM_FONTS[role]}"/>` +
      '<w:charset w:val="86"/><w:family w:val="roman"/></w:font>',
  ),
  '</w:fonts>',
].join('')

export const NO_INDENT = { left: 0, firstLine: 0, firstLineChars: 0 }
export const BODY_INDENT = { left: 0, firstLine: 2 * CHARACTER, firstLineChars: 200 }

export const exactly = (line: number) => ({ line, lineRule: 'exact' }) as const

export const style = (
  name: string,
  paragraph: IParagraphStyleOptions['paragraph'],
  run?: IParagraphStyleOptions['run'],
): IParagraphStyleOptions => ({
  id: name.replaceAll(' ', ''),
  name,
  basedOn: 'Normal',
  quickFormat: true,
  paragraph,
  run,
})

// The hint sets quotation marks and dashes in the Chinese font.
const font = (eastAsia: string): IFontAttributesProperties => ({
  ascii: 'Times New Roman',
  hAnsi: 'Times New Roman',
  eastAsia,
  hint: 'eastAsia',
})

export function officialStyles(lang: 'zh-Hans' | 'zh-Hant'): IStylesOptions {
  const fonts = lang === 'zh-Hans' ? OFFICIAL_FONTS : SYSTEM_FONTS
  const indent = BODY_INDENT
  const heading = (level: number, face: string) => ({
    next: 'BodyText',
    run: { font: font(face), size: SIZE.body, bold: false },
    paragraph: {
      indent,
      keepNext: true,
      outlineLevel: level,
      numbering: { reference: OUTLINE_LIST, level, custom: true },
    },
  })
  const cell = { alignment: 'left', spacing: exactly(360) } as const
  return {
    default: {
      document: {
        run: {
          font: font(fonts.body),
          size: SIZE.body,
          language: { value: 'en-US', eastAsia: lang === 'zh-Hant' ? 'zh-TW' : 'zh-CN' },
        },
      },
      title: {
        next: 'BodyText',
        run: { font: font(fonts.title), size: SIZE.title, bold: lang !== 'zh-Hans' },
        paragraph: {
          alignment: 'center',
          keepNext: true,
          contextualSpacing: true,
          spacing: { ...exactly(LINE), after: LINE },
        },
      },
      heading1: heading(0, '黑体'),
      heading2: heading(1, fonts.kai),
      heading3: heading(2, fonts.body),
      heading4: heading(3, fonts.body),
    },
    paragraphStyles: [
      {
        id: 'Normal',
        name: 'Normal',
        quickFormat: true,
        run: { characterSpacing: CHARACTER - 10 * SIZE.body },
        paragraph: { alignment: 'both', spacing: exactly(LINE) },
      },
      style('Body Text', { indent }),
      style('Month Heading', { indent, keepNext: true }, { font: font(fonts.kai), bold: true }),
      style('Attachment Label', { alignment: 'left', keepNext: true }, { font: font('黑体') }),
      style(
        'Attachment Title',
        { alignment: 'center', keepNext: true, spacing: { ...exactly(LINE), before: LINE, after: LINE / 3 } },
        { font: font(fonts.title), size: SIZE.title, bold: lang !== 'zh-Hans' },
      ),
      style('Signature', { alignment: 'right' }),
      style('Table Text', cell, { size: SIZE.table }),
      style('Table Heading', cell, { font: font('黑体'), size: SIZE.table, bold: false }),
      style('Comment Text', { alignment: 'left', spacing: exactly(300) }, { size: SIZE.comment }),
      style(
        'Footer',
        { spacing: exactly(280), indent: { left: PAGE_NUMBER_INSET, right: PAGE_NUMBER_INSET } },
        { font: '宋体', size: SIZE.pageNumber },
      ),
      style('Red Head', { alignment: 'center' }, { font: font(fonts.title), color: RED }),
      style('Document Number', {
        alignment: 'center',
        spacing: { ...exactly(LINE), after: 2 * LINE },
        border: { bottom: { style: 'single', color: RED, size: 12, space: 6 } },
      }),
    ],
  }
}
