/** A document's style sheets in each language. They are strings because the server embeds them in exported files too. */
import type { Plan } from '#shared/plan/plan.ts'

const SONG = `SimSun, 'Songti SC', 'Noto Serif CJK SC', serif`
const TITLE = `FZXiaoBiaoSong-B05S, 方正小标宋简体, 方正小标宋_GBK, STZhongsong, ${SONG}`

const PAGE_NUMBER_FONT = `14pt/1 ${SONG}`
const FOOTER_STYLE = `color: #595959; font: 9pt/14pt ${SONG}; letter-spacing: 0;`

/** GB/T 9704-2012. The line height and letter spacing give 22 lines of 28 characters in the 156 × 225 mm text area. */
const DOCUMENT_CSS = `
article {
  color: #000; font: 16pt/28.95pt FangSong_GB2312, 仿宋_GB2312, FangSong, STFangsong, ${SONG};
  letter-spacing: -0.25pt; text-align: justify; overflow-wrap: anywhere; orphans: 1; widows: 1;
}
h1, h2, h3, h4, h5, p { margin: 0; font: inherit; text-indent: 2em; white-space: pre-wrap; }
h1, h2, h3, h4, h5, .month { break-after: avoid; }
h1 { margin-bottom: 28.95pt; font-family: ${TITLE}; font-size: 22pt; text-indent: 0; }
h1 .line { display: inline-block; }
h2, .part-label { font-family: SimHei, 'Heiti SC', 'Noto Sans CJK SC', sans-serif; }
h3 { font-family: KaiTi_GB2312, 楷体_GB2312, KaiTi, 'Kaiti SC', 'LXGW WenKai', ${SONG}; }
.part-annexTitle { margin: 28.95pt 0 10pt; font-family: ${TITLE}; font-size: 22pt; }
.part-label, .part-annexTitle { break-after: avoid; }
.part-note, .part-numberedNote { margin-top: 28.95pt; }
sup, sub { line-height: 0; }
a { color: inherit; }
mark { background: #ff0; -webkit-print-color-adjust: exact; print-color-adjust: exact; }
ul, ol { margin: 0; padding-left: 3.2em; }
li ul, li ol, table ul, table ol { padding-left: 1.6em; }
li > *, td > *, th > * { text-indent: 0; }
table { width: calc(100% - 2px); margin: 6pt 0; border: 0; font-size: 12pt; line-height: 1.5; text-align: left; }
td, th { padding: 3pt 4pt; border: 0.5pt solid #000; }
th { text-align: center; }
tr { break-inside: avoid; }
tr:has(> [rowspan]) { break-inside: auto; }
.wide { font-size: 9pt; }
.wide td, .wide th { padding: 2pt; }
.landscape .wide { font-size: 12pt; }
.signature { text-indent: 0; break-before: avoid; }
.signature[style*='right'] { padding-right: 2em; }
:not(.signature) + .signature { padding-top: 28.95pt; }
header { margin-bottom: 28.95pt; }
.ruled { margin-bottom: 57.9pt; padding: 35mm 0 2mm; border-bottom: 1.5pt solid #f00; }
.compact { margin-bottom: 14pt; padding: 0; }
.compact .letterhead { margin-bottom: 0; }
.letterhead { margin-bottom: 48pt; font-family: ${TITLE}; line-height: 1.2; }
article footer { margin-top: 28.95pt; ${FOOTER_STYLE} }
.landscape { page: landscape; }
`

const PAGE_NUMBER = `content: '— ' counter(page) ' —'; padding: 4.5mm 1em 0; color: #000; font: ${PAGE_NUMBER_FONT}; vertical-align: top;`

/** Odd pages are numbered on the right, even pages on the left. The empty box suppresses the browser's header. */
const PAGE_CSS = `
@page { size: A4; margin: 37mm 26mm 35mm 28mm; @top-center { content: ''; } }
@page landscape { size: A4 landscape; margin: 28mm 37mm 26mm 35mm; }
@page :right { @bottom-right { ${PAGE_NUMBER} } }
@page :left { @bottom-left { ${PAGE_NUMBER} } }
`

const cssString = (text: string): string =>
  `'${text.replace(/[^\p{L}\p{N} -]/gu, (char) => `\\${char.codePointAt(0)?.toString(16)} `)}'`

/** A small line on each page, opposite its number. */
function footerCss(footer: string): string {
  const box = `content: ${cssString(footer)}; padding-top: 4.5mm; ${FOOTER_STYLE} vertical-align: top;`
  return footer && `@page :right { @bottom-left { ${box} } } @page :left { @bottom-right { ${box} } }`
}

const SCREEN_CSS = `
body { margin: 0; background: #fff; }
@media screen {
  article { max-width: 156mm; margin: auto; padding: 48px 16px; }
  .ruled { padding-top: 0; }
  .page:not(:first-child) { margin-top: 32px; padding-top: 32px; border-top: 1px dashed #999; }
  .landscape { --width: min(225mm, 100vw - 48px); width: var(--width); margin-left: calc(50% - var(--width) / 2); overflow-x: auto; }
  .landscape table { min-width: 170mm; }
}
`

const PHONE_CSS = `@media screen and (max-width: 600px) {
  article { font-size: 13pt; line-height: 1.8; }
  h1, .part-annexTitle { font-size: 17pt; }
  td, th { padding: 2pt; }
}
`

const SANS = `Arial, 'Liberation Sans', Helvetica, sans-serif`
const ENGLISH_FOOTER = `color: #595959; font: 9pt/14pt ${SANS};`

/** Follows the rules above, and gives the measures of the Word file. */
const ENGLISH_CSS = `
article { font: 11pt/1.35 ${SANS}; letter-spacing: 0; text-align: left; orphans: 2; widows: 2; }
h1, h2, h3, h4, h5, p { margin-bottom: 6pt; text-indent: 0; }
h1, h2, h3, h4, h5, .part-label, .part-annexTitle { font-family: inherit; font-weight: bold; }
h1 { margin-bottom: 10pt; font-size: 18pt; }
h2, .part-annexTitle { margin-top: 16pt; font-size: 14pt; }
h3 { margin-top: 12pt; font-size: 12pt; }
h4, h5, .month { margin-top: 10pt; }
.hanging { padding-left: 21pt; text-indent: -21pt; }
.hanging > .number { display: inline-block; min-width: 21pt; text-indent: 0; }
ul, ol, li ul, li ol { padding-left: 21pt; }
table, .landscape .wide { font-size: 10pt; line-height: 1.25; }
td > p, th > p, .signature { margin-bottom: 0; }
.signature[style*='right'] { padding-right: 0; }
:not(.signature) + .signature { padding-top: 14pt; }
header, .ruled { margin-bottom: 18pt; }
.ruled { padding: 0 0 4pt; border-bottom: 0.75pt solid #c00000; }
.letterhead { margin-bottom: 2pt; font-family: inherit; font-weight: bold; }
article footer { ${ENGLISH_FOOTER} }
`

export type HtmlTypography = {
  document: string
  screen: string
  /** The @page rules, with a small line beside each page number. */
  pages: (footer: string) => string
  /** Whether an item's text is indented from its number. */
  hangs: boolean
  letterhead: (name: string) => string
  /** For a browser without margin boxes, where pages are drawn one by one. Lengths are in millimetres. */
  sheet: { top: number; left: number; width: number; height: number; css: string }
  pageNumber: (page: number) => string
}

const OFFICIAL: HtmlTypography = {
  document: DOCUMENT_CSS,
  screen: SCREEN_CSS + PHONE_CSS,
  pages: (footer) => PAGE_CSS + footerCss(footer),
  hangs: false,
  // Shrinks a long name to keep it on one line of the 442 pt text area.
  letterhead: ({ length }) =>
    `color:#f00;font-size:min(${Math.max(22, Math.min(48, Math.floor(430 / length)))}pt,${(80 / length).toFixed(1)}vw)`,
  sheet: {
    top: 37,
    left: 28,
    width: 156,
    height: 225,
    css: `footer { padding: 4.5mm 1em 0; color: #000; font: ${PAGE_NUMBER_FONT}; }
section:nth-child(odd) footer { flex-direction: row-reverse; }
footer small { ${FOOTER_STYLE} }`,
  },
  pageNumber: (page) => `— ${page} —`,
}

export const HTML_TYPOGRAPHY: Record<Plan['lang'], HtmlTypography> = {
  'zh-Hans': OFFICIAL,
  'zh-Hant': OFFICIAL,
  en: {
    document: DOCUMENT_CSS + ENGLISH_CSS,
    screen: `${SCREEN_CSS}@media screen { article { font-size: 12pt; line-height: 1.5; } }`,
    pages: (footer) => `
@page {
  size: A4; margin: 25mm; @top-center { content: ''; }
  @bottom-left { content: ${cssString(footer)}; ${ENGLISH_FOOTER} }
  @bottom-right { content: counter(page); ${ENGLISH_FOOTER} }
}
@page landscape { size: A4 landscape; }
`,
    hangs: true,
    letterhead: () => 'color:#c00000;font-size:16pt',
    sheet: {
      top: 25,
      left: 25,
      width: 160,
      height: 247,
      css: `footer { flex-direction: row-reverse; padding-top: 6mm; } footer, footer small { ${ENGLISH_FOOTER} }`,
    },
    pageNumber: String,
  },
}
