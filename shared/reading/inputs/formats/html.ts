import { type DefaultTreeAdapterTypes, parse } from 'parse5'
import { alignField } from '#shared/plan/blocks/align.ts'
import { HEADING_LEVELS } from '#shared/plan/blocks/block.ts'
import { type Mark, trimMarkedText } from '#shared/plan/blocks/marks.ts'
import { TABLE } from '../../reader/text.ts'
import { UnreadableFile } from '../decode.ts'
import type { DocumentText } from '../docx/document.ts'
import {
  hasDescendant,
  type HtmlElement,
  type HtmlNode,
  styleAttribute,
  TEXT_NODE,
  textContent,
} from '../html/element.ts'
import { landscapePages } from '../html/pageLayout.ts'
import { isHidden, isHiddenByAttribute } from '../html/visible.ts'
import { type SpannedCell, walkHtml } from '../html/walk.ts'
import type { OmissionKind, Omissions } from '../omissions.ts'
import { DocumentBuilder, type ImportGrid, type ImportGridCell, MAX_IMPORTED_CELLS } from './builder.ts'

const MAX_DEPTH = 300
/** Left out without being reported. */
const IGNORED = /^(?:head|script|style|template|noscript|select|button)$/u

export const looksLikeHtml = (text: string): boolean =>
  text.trimStart().startsWith('<') && /<(?:!doctype html|html|body)[\s>]/iu.test(text.slice(0, 2_000))

function adapt(
  node: DefaultTreeAdapterTypes.ParentNode,
  parentElement: HtmlElement | null,
  depth: number,
): HtmlElement {
  if (depth > MAX_DEPTH) throw new UnreadableFile('broken')
  const attrs = 'attrs' in node ? node.attrs : []
  const childNodes: HtmlNode[] = []
  const element: HtmlElement = {
    tagName: node.nodeName.toUpperCase(),
    parentElement,
    childNodes,
    getAttribute: (wanted) => attrs.find(({ name }) => name === wanted)?.value ?? null,
  }
  for (const child of node.childNodes) {
    if ('value' in child) childNodes.push({ nodeType: TEXT_NODE, nodeValue: child.value })
    else if ('tagName' in child && !IGNORED.test(child.tagName))
      childNodes.push(adapt(child, element, depth + 1))
  }
  return element
}

function omissionKind(element: HtmlElement): OmissionKind | null {
  const { tagName } = element
  if (isHiddenByAttribute(element)) return 'hidden'
  if (/^(?:S|STRIKE|DEL)$/u.test(tagName) || styleAttribute(element).includes('line-through')) return 'struck'
  if (/^(?:IMG|SVG|OBJECT|EMBED|IFRAME|VIDEO)$/u.test(tagName)) return 'image'
  if (tagName === 'MATH') return 'equation'
  return isHidden(element) ? 'hidden' : null
}

/** Whether to import an element. Reports what is left out. */
function accept(element: HtmlElement, omissions: Omissions): boolean {
  const kind = omissionKind(element)
  if (kind !== null) {
    const text = textContent(element)
    if (kind === 'image' || text.trim() !== '') omissions.add(kind, `${text} `)
    return false
  }
  const href = element.tagName === 'A' ? (element.getAttribute('href') ?? '') : ''
  if (!/^(?:$|#|javascript:)/iu.test(href)) omissions.add('link', `${href} `)
  return true
}

const withoutLinks = (marks: readonly Mark[]): Mark[] => marks.filter(({ name }) => name !== 'link')

function toGrid(rows: readonly SpannedCell[][]): ImportGrid {
  const grid = rows.map((): ImportGridCell[] => [])
  let positions = 0
  for (const [index, row] of rows.entries()) {
    let column = 0
    for (const { words, marks = [], rows: height, columns: width } of row) {
      const cell = { text: words, marks: withoutLinks(marks) }
      while (grid[index]?.[column] !== undefined) column += 1
      for (const covered of grid.slice(index, index + height)) {
        positions += width
        if (positions > MAX_IMPORTED_CELLS) throw new UnreadableFile('too-many-cells')
        for (let at = column; at < column + width; at++) covered[at] = cell
      }
    }
  }
  return grid
}

/** The text, headings, lists, tables and layout of a page. Nothing in it is run or fetched. Throws UnreadableFile. */
export function documentOfWebPage(html: string): DocumentText {
  const builder = new DocumentBuilder()
  const { lines, tables } = walkHtml(adapt(parse(html), null, 0), {
    accept: (element) => accept(element, builder.omissions),
    isLayoutTable: (table, rows) =>
      rows.length < 2 || hasDescendant(table, ({ tagName }) => tagName === 'TABLE'),
    landscape: landscapePages(html),
  })
  const remaining = tables.values()
  for (const line of lines) {
    const { heading, align, page } = line
    const { words, marks } = trimMarkedText(line)
    builder.page = page ?? builder.page
    if (words === TABLE) {
      const rows = remaining.next().value ?? []
      builder.addGrid(toGrid(rows), rows.flat()[0]?.tableShares)
    } else {
      const level = heading === null ? undefined : (HEADING_LEVELS[heading] ?? 4)
      builder.addText(words, level, { marks: withoutLinks(marks), ...alignField(align) })
    }
  }
  return { ...builder.build(), isExport: html.includes('<meta name="generator" content="Gongni">') }
}
