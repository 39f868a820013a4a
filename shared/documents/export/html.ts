import { plainSum } from '#shared/plan/blocks/columns.ts'
import { dataUrl } from '#shared/plan/files/dataUrl.ts'
import { type FileContents, FileHash } from '#shared/plan/files/file.ts'
import { imageLabel, printedSize } from '#shared/plan/blocks/image.ts'
import { INDENT_EM } from '#shared/plan/blocks/layout.ts'
import { type Masthead, mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { NOTE_INDENTS, type NoticePart } from '#shared/reading/reader/frontMatter.ts'
import { isCompactAnnex } from '#shared/reading/render/annex.ts'
import type { LaidOut } from '#shared/reading/render/layout.ts'
import type {
  ImageBlock,
  RenderedBlock,
  RenderedDocument,
  RenderedRun,
  RenderedTable,
  TableCell,
  TextBlock,
} from '#shared/reading/render/tree.ts'
import { runsText, sliceRuns } from '#shared/reading/render/walk.ts'
import { LINK } from '#shared/text/schema.ts'
import { breakTitle } from '../papers/title.ts'
import { closingRows, TABLE_POINTS } from './annexLayout.ts'
import { printable } from './characters.ts'
import { hasCompactHead } from './compactHead.ts'
import type { WrittenText } from './losses.ts'
import { HTML_TYPOGRAPHY } from './htmlStyles.ts'
import { columnShares, type PageSection, pageSectionsOf } from './pages.ts'
import { type Hanging, typedLines } from './typedLists.ts'

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Safe in text and in double-quoted attributes. */
export const escapeHtml = (text: string): string =>
  printable(text).replace(/[&<>"]/gu, (char) => ENTITIES[char] ?? char)

const MARK_TAGS = [
  ['bold', 'strong'],
  ['italic', 'em'],
  ['underline', 'u'],
  ['strike', 's'],
  ['highlight', 'mark'],
  ['superscript', 'sup'],
  ['subscript', 'sub'],
] as const

export const markTags = (run: RenderedRun): string[] =>
  MARK_TAGS.filter(([mark]) => run[mark]).map(([, tag]) => tag)

export const wrapInTags = (tags: readonly string[], html: string): string =>
  tags.reduceRight((inner, tag) => `<${tag}>${inner}</${tag}>`, html)

/** An element around `html`; attributes that are `false` are left out. */
function element(tag: string, attributes: Record<string, string | number | false>, html: string): string {
  const written = Object.entries(attributes).map(([name, value]) =>
    value === false ? '' : ` ${name}="${escapeHtml(String(value))}"`,
  )
  return `<${tag}${written.join('')}>${html}</${tag}>`
}

const RED_TEXT = 'color:#f00'

function writeRun(run: RenderedRun): string {
  const marked = wrapInTags(markTags(run), escapeHtml(run.text).replaceAll('\n', '<br>'))
  const html = run.red ? element('span', { style: RED_TEXT }, marked) : marked
  return run.href === undefined ? html : element('a', { href: run.href, rel: LINK.rel }, html)
}

export const inlineHtml = ({ number, runs, note }: TextBlock): string =>
  escapeHtml(number) + runs.map(writeRun).join('') + escapeHtml(note)

/** A long title in boxes that wrap between its phrases. A line break would change the text. */
function titleHtml(block: TextBlock): string {
  const text = runsText(block.runs)
  const lines = text.includes('\n') ? [text] : breakTitle([text]).split('\n')
  if (lines.length === 1 || block.number + block.note !== '') return inlineHtml(block)
  let end = 0
  return lines
    .map(({ length }) =>
      sliceRuns(block.runs, end, (end += length))
        .map(writeRun)
        .join(''),
    )
    .map((html) => element('span', { class: 'line' }, html))
    .join('')
}

function writePart(block: TextBlock, part: NoticePart): string {
  const [first, rest] = NOTE_INDENTS[part] ?? [0, 0]
  const align = part === 'annexTitle' ? 'center' : (block.align ?? 'left')
  const style = `text-align:${align};margin-left:${rest}em;text-indent:${first - rest}em`
  return element('p', { class: `part-${part}`, style }, inlineHtml(block))
}

function writeTextBlock(block: LaidOut<TextBlock>, hangs: boolean, typed?: Hanging): string {
  if (block.layout?.part) return writePart(block, block.layout.part)
  const { type, align, indent } = block
  const mayHang = hangs && align !== 'center' && align !== 'right'
  const { words = 0, marker = 0 } = (mayHang && typed) || {}
  // Inline styles survive pasting into other programs.
  const rules = [
    align && `text-align:${align}`,
    align === 'center' && 'text-indent:0',
    indent && `margin-left:${indent * INDENT_EM}em`,
    words && `padding-left:${words.toFixed(2)}em;text-indent:-${marker.toFixed(2)}em`,
  ]
  const style = rules.filter(Boolean).join(';') || false
  const tag = type === 'heading' ? `h${block.level + 1}` : 'p'
  if (mayHang && !typed && block.number !== '' && tag !== 'h1') {
    const number = element('span', { class: 'number' }, escapeHtml(block.number))
    return element(tag, { class: 'hanging', style }, number + inlineHtml({ ...block, number: '' }))
  }
  const html = tag === 'h1' ? titleHtml(block) : inlineHtml(block)
  return element(tag, { class: type === 'signature' && type, style }, html || '<br>')
}

const writeCell = ({ header, rowSpan, columnSpan, blocks }: TableCell): string =>
  element(
    header ? 'th' : 'td',
    { rowspan: rowSpan > 1 && rowSpan, colspan: columnSpan > 1 && columnSpan },
    blocksToHtml(blocks),
  )

/** Whether the first row can be repeated on each page. */
export const hasHeaderRow = ({ rows: [first = [], second] }: RenderedTable): boolean =>
  second !== undefined && first.length > 0 && first.every(({ header, rowSpan }) => header && rowSpan === 1)

/** More columns than this get a smaller font. */
const MAX_NORMAL_COLUMNS = 8

function writeTable(table: RenderedTable): string {
  const isCompact = isCompactAnnex(table)
  const kept = isCompact ? closingRows(table).slice(1) : []
  const rows = table.rows.map(
    (row) =>
      `<tr${kept.includes(row) ? ' style="break-before:avoid"' : ''}>${row.map(writeCell).join('')}</tr>`,
  )
  const head = hasHeaderRow(table) ? `<thead>${rows.shift() ?? ''}</thead>` : ''
  const attributes = {
    border: 1,
    // An English page has smaller type, which the size in em follows.
    style: `border-collapse:collapse;table-layout:fixed${isCompact ? `;font-size:min(${TABLE_POINTS.compact}pt,.87em)` : ''}`,
    class: table.columns > MAX_NORMAL_COLUMNS && 'wide',
  }
  const shares = columnShares(table)
  const columns = shares.map(
    (share) => `<col style="width:${((100 * share) / plainSum(shares)).toFixed(1)}%">`,
  )
  return element(
    'table',
    attributes,
    `<colgroup>${columns.join('')}</colgroup>${head}<tbody>${rows.join('\n')}</tbody>`,
  )
}

function writeImage(image: ImageBlock): string {
  const { width, height } = printedSize(image)
  const alt = escapeHtml(image.alt || imageLabel(''))
  const style = 'display:inline-block;max-width:100%;height:auto;vertical-align:top'
  const html = `<img data-file="${image.file}" alt="${alt}" width="${width}" height="${height}" style="${style}">`
  return element('p', { style: `margin:6pt 0;text-indent:0;text-align:${image.align}` }, html)
}

/** Adds the `src` that `blocksToHtml` leaves out. Text cannot match, because it is escaped. */
export const withImageSources = (html: string, urlOf: (file: FileHash) => string | undefined): string =>
  html.replace(/<img data-file="(\w+)"/gu, (tag, file: string) => {
    const url = urlOf(FileHash.parse(file))
    return url === undefined ? tag : `${tag} src="${escapeHtml(url)}"`
  })

function writeBlock(block: RenderedBlock, hangs: boolean, typed?: Hanging): string {
  switch (block.type) {
    case 'monthHeading':
      return `<p class="month"><strong>${escapeHtml(block.text)}</strong></p>`
    case 'list': {
      const items = block.items.map((item) => `<li>${blocksToHtml(item.blocks)}</li>`).join('\n')
      return element(
        block.ordered ? 'ol' : 'ul',
        { start: block.ordered && block.start !== 1 && block.start },
        items,
      )
    }
    case 'image':
      return writeImage(block)
    case 'table':
      return writeTable(block)
    default:
      return writeTextBlock(block, hangs, typed)
  }
}

/** `hangs` sets numbers apart from their text, for a style sheet to indent. */
export function blocksToHtml(blocks: readonly RenderedBlock[], hangs = false): string {
  const typed = hangs ? typedLines(blocks) : undefined
  return blocks.map((block) => writeBlock(block, hangs, typed?.get(block))).join('\n')
}

export function mastheadHtml(
  { letterhead = '', documentNumber = '', lang }: RenderedDocument,
  first: PageSection,
): string {
  const name =
    letterhead &&
    element(
      'div',
      { class: 'letterhead', style: HTML_TYPOGRAPHY[lang].letterhead(letterhead) },
      escapeHtml(letterhead),
    )
  const html = name + escapeHtml(documentNumber)
  return (
    html &&
    element(
      'header',
      {
        class: name !== '' && (hasCompactHead(first) ? 'ruled compact' : 'ruled'),
        style: 'text-align:center',
      },
      html,
    )
  )
}

/** A whole document, with its red head and pages. `end` is HTML for the last page. */
export function documentHtml(document: RenderedDocument, end = ''): string {
  const sections = pageSectionsOf(document.blocks)
  const { hangs } = HTML_TYPOGRAPHY[document.lang]
  return sections
    .map(({ orientation, blocks }, index) => {
      const head = index === 0 ? mastheadHtml(document, { orientation, blocks }) : ''
      const html = head + blocksToHtml(blocks, hangs) + (index === sections.length - 1 ? end : '')
      if (index === 0 && orientation === 'portrait') return html
      return element(
        'div',
        { class: `page ${orientation}`, style: index > 0 && 'page-break-before:always' },
        html,
      )
    })
    .join('\n')
}

/** A self-contained page without scripts. `footer` is printed on each of its pages. */
export function htmlPage(
  { lang, title }: Pick<RenderedDocument, 'lang' | 'title'>,
  body: string,
  { css = '', footer = '' }: { css?: string; footer?: string } = {},
): string {
  const { document, pages, screen } = HTML_TYPOGRAPHY[lang]
  return `<!doctype html>
<html lang="${lang}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:">
<meta name="generator" content="Gongni">
<title>${escapeHtml(title ?? '')}</title>
<style>${document}${pages(footer)}${screen}${css}</style>
</head>
<body>
${body}
</body>
</html>
`
}

const footerHtml = (footer: string): string => footer && element('footer', {}, escapeHtml(footer))

export const writeHtml = (
  document: RenderedDocument,
  { footer = '', ...masthead }: Masthead & { footer?: string } = {},
  files?: FileContents,
): WrittenText => ({
  text: htmlPage(
    document,
    `<article>\n${withImageSources(documentHtml({ ...document, ...mastheadOf(masthead, document) }, footerHtml(footer)), (hash) => dataUrl(files?.get(hash)))}</article>`,
    { footer },
  ),
  losses: [],
})
