/** Page breaks, landscape pages and column widths in HTML, as Word, WPS and Gongni write them. */
import { CELL_COLUMNS } from '#shared/plan/blocks/block.ts'
import { toShares } from '#shared/plan/blocks/columns.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import { childElements, hasClass, type HtmlElement, styleAttribute } from './element.ts'

export const breaksPage = (style: string, side: 'before' | 'after'): boolean =>
  /break-(before|after)\s*:\s*(?:always|page|left|right)/iu.exec(style)?.[1]?.toLowerCase() === side

/** The names of the landscape `@page` rules. Word gives a section's element the same name as its class. */
export function landscapePages(html: string): string[] {
  return [...html.matchAll(/@page\s{1,9}([\w-]{1,40})\s{0,9}\{([^{}]{0,600})/giu)]
    .flatMap(([, name = '', rules = '']) => {
      const [, width, height] = /size\s*:\s*([\d.]+)[a-z]*\s+([\d.]+)/iu.exec(rules) ?? []
      return /landscape/iu.test(rules) || Number(width) > Number(height) ? name : []
    })
    .slice(0, 100)
}

export const orientationOf = (element: HtmlElement, landscape: readonly string[]): Orientation | null =>
  landscape.some((name) => hasClass(element, name)) ? 'landscape' : null

const PIXELS: Readonly<Record<string, number>> = { pt: 4 / 3, cm: 37.8, mm: 3.78, in: 96, em: 16 }

type Width = { size: number; isPercent: boolean }

function widthOf(element: HtmlElement): Width {
  const written =
    /(?<![\w-])width\s*:\s*([^;]+)/iu.exec(styleAttribute(element))?.[1] ??
    element.getAttribute('width') ??
    ''
  const [, number, unit = ''] = /^\s*(\d{0,6}\.?\d{1,6})\d*\s*([a-z%]*)/iu.exec(written) ?? []
  return { size: Number(number ?? 0) * (PIXELS[unit.toLowerCase()] ?? 1), isPercent: unit === '%' }
}

const spanOf = (element: HtmlElement, name: string): number =>
  Math.min(Math.max(1, Math.trunc(Number(element.getAttribute(name))) || 1), CELL_COLUMNS)

/** The widths of a table's `col` elements, or else of a row without merged cells. Equal ones are nobody's choice. */
export function htmlTableShares(table: HtmlElement, rows: readonly HtmlElement[][]): number[] | undefined {
  const columns = rows[0]?.reduce((count, cell) => count + spanOf(cell, 'colspan'), 0) ?? 0
  if (columns > CELL_COLUMNS) return undefined
  const declared = childElements(table)
    .filter(({ tagName }) => tagName === 'COLGROUP')
    .flatMap(childElements)
    .slice(0, CELL_COLUMNS)
    .flatMap((column) => Array.from({ length: spanOf(column, 'span') }, () => column))
  const widths = [declared, ...rows]
    .filter(({ length }) => length === columns)
    .map((elements) => elements.map(widthOf))
    .find((all) => all.every(({ size, isPercent }) => size > 0 && isPercent === all[0]?.isPercent))
    ?.map(({ size }) => size)
  return widths && Math.max(...widths) > 1.02 * Math.min(...widths) ? toShares(widths) : undefined
}
