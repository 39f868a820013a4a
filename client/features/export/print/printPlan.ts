import type * as Y from 'yjs'
import { editionOf, printEdition } from '#shared/documents/export/edition.ts'
import {
  blocksToHtml,
  documentHtml,
  escapeHtml,
  mastheadHtml,
  withImageSources,
} from '#shared/documents/export/html.ts'
import { HTML_TYPOGRAPHY, type HtmlTypography } from '#shared/documents/export/htmlStyles.ts'
import { pageSectionsOf } from '#shared/documents/export/pages.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import { type Masthead, mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { browserEnglish } from '../../../i18n/language.ts'
import { shownFile } from '../../../ui/files/watchFileUrl.ts'
import type { FrozenSource } from '../frozenCopy.ts'
import { type PrintPage, paginate } from './paginate.ts'

const HOST_ID = 'print-copy'

/** On paper, the print copy replaces the app. An open dialog locks scrolling with inline styles. */
const HOST_CSS = `
@media screen { #${HOST_ID} { display: none; } }
@media print {
  html, body {
    width: auto !important; height: auto !important; overflow: visible !important;
    background: #fff !important; color-scheme: light !important; scrollbar-gutter: auto !important;
  }
  body > :not(#${HOST_ID}) { display: none !important; }
}`

/**
 * Pages that carry their own margins and numbers. Without page margins the browser adds no header either. These
 * browsers have one paper size per job, so a landscape page is turned on an upright sheet.
 */
const BARE_PAGE_CSS = '@page { size: A4; margin: 0; }'
const sheetCss = ({ top, left, width, height, css }: HtmlTypography['sheet']): string => `
section { width: ${width}mm; padding: ${top}mm 0 0 ${left}mm; -webkit-text-size-adjust: none; }
section + section { break-before: page; }
section article { display: flow-root; min-height: ${height}mm; }
section.landscape { page: auto; position: relative; width: 210mm; height: 290mm; padding: 0; overflow: hidden; contain: strict; }
section.landscape > div { position: absolute; top: ${top + height}mm; left: ${left}mm; width: ${height}mm; transform: rotate(-90deg); transform-origin: 0 0; }
section.landscape article { min-height: ${width}mm; }
footer { display: flex; justify-content: space-between; }
${css}
.continued > :first-child { text-indent: 0; }
.continued > :first-child > li:first-child { list-style: none; }
`

/** The latest red head and 文号 entered for a frozen plan, which Ctrl+P prints too. */
const mastheads = new WeakMap<Y.Doc, Masthead>()

const removePrintCopy = (): void => document.getElementById(HOST_ID)?.remove()

/** The editor has loaded these URLs, so the browser lays the images out at once. */
const withUrls = (html: string): string => withImageSources(html, (hash) => shownFile(hash)?.url)

function buildPrintCopy(doc: Y.Doc, source: FrozenSource): void {
  const printed = printEdition(
    source.frozen?.document ?? renderDocument(doc),
    editionOf({ ...source, doc }),
    browserEnglish(),
  )
  const own = printed.document
  const chosen = mastheads.get(doc) ?? {}
  const plan = { ...own, ...(source.adoption ? mastheadOf(own, chosen) : mastheadOf(chosen, own)) }
  const { lang } = plan
  const typography = HTML_TYPOGRAPHY[lang]
  const hasMarginBoxes = 'CSSMarginRule' in window
  removePrintCopy()
  const host = Object.assign(document.createElement('div'), { id: HOST_ID, lang })
  host.innerHTML = `<style>${HOST_CSS}${hasMarginBoxes ? typography.pages(printed.footer) : BARE_PAGE_CSS}</style>`
  // The shadow root keeps the app's styles and the document's apart.
  const root = document.body.appendChild(host).attachShadow({ mode: 'closed' })
  root.innerHTML = `<style>${typography.document}${sheetCss(typography.sheet)}</style>`
  const content = root.appendChild(document.createElement('div'))
  if (hasMarginBoxes) {
    content.innerHTML = `<article>${withUrls(documentHtml(plan))}</article>`
    return
  }

  // Without @page margin boxes (Chrome before 131), page numbers need pages that are measured here.
  const note = printed.footer && `<small>${escapeHtml(printed.footer)}</small>`
  const sections = pageSectionsOf(plan.blocks)
  const masthead = sections[0] ? mastheadHtml(plan, sections[0]) : ''
  const sheet = (page: PrintPage, index: number, orientation: Orientation): string =>
    `<section class="${orientation}"><div><article class="${page.continued ? 'continued' : ''}">${index === 0 ? masthead : ''}` +
    `${withUrls(blocksToHtml(page.blocks, typography.hangs))}</article><footer>${typography.pageNumber(index + 1)}${note}</footer></div></section>`
  const sheets: string[] = []
  host.style.cssText = 'display: block; position: fixed; contain: strict'
  for (const { orientation, blocks } of sections) {
    const before = sheets.length
    const measure = (page: PrintPage, index: number): number => {
      content.innerHTML = sheet(page, index, orientation)
      return content.querySelector('article')?.offsetHeight ?? 0
    }
    const limit = measure({ blocks: [], continued: false }, 1)
    const pages = paginate(blocks, (page, index) => measure(page, before + index) <= limit)
    sheets.push(...pages.map((page, index) => sheet(page, before + index, orientation)))
  }
  host.style.cssText = ''
  content.innerHTML = sheets.join('')
}

let isPrinting = false

/** Opens the browser's print dialog with the plan. */
export function printPlan(doc: Y.Doc, masthead: Masthead, source: FrozenSource): void {
  mastheads.set(doc, masthead)
  buildPrintCopy(doc, source)
  isPrinting = true
  try {
    window.print()
  } finally {
    isPrinting = false
  }
}

/**
 * Makes Ctrl+P and the browser's menu print this plan, until the returned function is called. The copy is not
 * removed on `afterprint`, because a phone may still be rendering its preview then.
 */
export function handleBrowserPrint(doc: Y.Doc, source: () => FrozenSource): () => void {
  const onBeforePrint = (): void => {
    if (!isPrinting) buildPrintCopy(doc, source())
  }
  window.addEventListener('beforeprint', onBeforePrint)
  return () => {
    window.removeEventListener('beforeprint', onBeforePrint)
    removePrintCopy()
  }
}
