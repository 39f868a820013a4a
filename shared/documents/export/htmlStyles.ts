/** Style sheets for GB/T 9704-2012. They are strings because the server embeds them in exported files too. */

const SONG = `SimSun, 'Songti SC', 'Noto Serif CJK SC', serif`
const TITLE = `FZXiaoBiaoSong-B05S, 方正小标宋简体, 方正小标宋_GBK, STZhongsong, ${SONG}`

export const PAGE_NUMBER_FONT = `14pt/1 ${SONG}`
export const FOOTER_STYLE = `color: #595959; font: 9pt/14pt ${SONG}; letter-spacing: 0;`

/** The line height and letter spacing give 22 lines of 28 characters in the 156 × 225 mm text area. */
export const DOCUMENT_CSS = `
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
article:lang(en) { font-family: 'Times New Roman', 'Liberation Serif', serif; letter-spacing: 0; text-align: left; }
h1:lang(en), h2:lang(en), h3:lang(en) { font-family: inherit; font-weight: bold; }
`

const PAGE_NUMBER = `content: '— ' counter(page) ' —'; padding: 4.5mm 1em 0; color: #000; font: ${PAGE_NUMBER_FONT}; vertical-align: top;`

/** Odd pages are numbered on the right, even pages on the left. The empty box suppresses the browser's header. */
export const PAGE_CSS = `
@page { size: A4; margin: 37mm 26mm 35mm 28mm; @top-center { content: ''; } }
@page landscape { size: A4 landscape; margin: 28mm 37mm 26mm 35mm; }
@page :right { @bottom-right { ${PAGE_NUMBER} } }
@page :left { @bottom-left { ${PAGE_NUMBER} } }
`

const cssString = (text: string): string =>
  `'${text.replace(/[^\p{L}\p{N} -]/gu, (char) => `\\${char.codePointAt(0)?.toString(16)} `)}'`

/** Prints a small line on each page, opposite its number. */
export function footerCss(footer: string): string {
  const box = `content: ${cssString(footer)}; padding-top: 4.5mm; ${FOOTER_STYLE} vertical-align: top;`
  return footer && `@page :right { @bottom-left { ${box} } } @page :left { @bottom-right { ${box} } }`
}

export const SCREEN_CSS = `
body { margin: 0; background: #fff; }
@media screen {
  article { max-width: 156mm; margin: auto; padding: 48px 16px; }
  .ruled { padding-top: 0; }
  .page:not(:first-child) { margin-top: 32px; padding-top: 32px; border-top: 1px dashed #999; }
  .landscape { --width: min(225mm, 100vw - 48px); width: var(--width); margin-left: calc(50% - var(--width) / 2); overflow-x: auto; }
  .landscape table { min-width: 170mm; }
}
@media screen and (max-width: 600px) {
  article { font-size: 13pt; line-height: 1.8; }
  h1, .part-annexTitle { font-size: 17pt; }
  td, th { padding: 2pt; }
}
`
