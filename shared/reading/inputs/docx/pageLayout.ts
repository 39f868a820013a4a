/** Sections and column widths of a Word body. */
import { CELL_COLUMNS } from '#shared/plan/blocks/block.ts'
import { toShares } from '#shared/plan/blocks/columns.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import type { WordBodyTree, BodyBlock, BodyTable } from './bodyTree.ts'
import type { WordElement } from './xml.ts'

/** Only the proportions count, so the unit does not. 0 if there is no usable width. */
export function widthAttribute({ w = '' }: WordElement['attributes']): number {
  const width = Number.parseFloat(w)
  return width > 0 && width < 1e6 ? width : 0
}

export function readGridElement(table: BodyTable, { name, attributes }: WordElement): void {
  if (name === 'gridCol' && table.grid.length < CELL_COLUMNS) table.grid.push(widthAttribute(attributes))
  else if (name === 'tblLayout') table.isFixed = attributes['type'] === 'fixed'
}

/** A section's properties are in its last paragraph, which is still open, or at the end of the body. */
export function readSection(
  { blocks, sections }: WordBodyTree,
  { name, attributes }: WordElement,
  parent?: string,
): void {
  const section = parent === 'sectPr' ? sections.at(-1) : undefined
  if (name === 'sectPr')
    sections.push({
      end: parent === 'pPr' ? blocks.length + 1 : Infinity,
      isLandscape: false,
      isContinuous: false,
    })
  else if (section && name === 'type')
    section.isContinuous = /^(?:continuous|nextColumn)$/u.test(attributes['val'] ?? '')
  else if (section && name === 'pgSz')
    section.isLandscape =
      attributes['orient'] === 'landscape' || Number(attributes['w']) > Number(attributes['h'])
}

/** The body's blocks by section. `startsPage` is false for one that continues the page before it. */
export function wordSectionsOf({
  blocks,
  sections,
}: WordBodyTree): { blocks: BodyBlock[]; orientation: Orientation; startsPage: boolean }[] {
  const all =
    sections.at(-1)?.end === Infinity
      ? sections
      : [...sections, { end: Infinity, isLandscape: false, isContinuous: true }]
  return all.map(({ end, isLandscape, isContinuous }, index) => {
    const before = all[index - 1]
    return {
      blocks: blocks.slice(before?.end ?? 0, end),
      orientation: isLandscape ? 'landscape' : 'portrait',
      startsPage: isLandscape !== (before?.isLandscape ?? false) || (before !== undefined && !isContinuous),
    }
  })
}

/** The widths that somebody chose. Equal ones in a table that adapts to its content are only Word's default. */
export function wordTableShares({ rows, grid, isFixed }: BodyTable): number[] | undefined {
  const counts = rows.map(({ before, cells }) =>
    cells.reduce((count, { columns }) => count + columns, before),
  )
  const columns = counts.reduce((most, count) => Math.max(most, count), 0)
  if (columns > CELL_COLUMNS) return undefined
  const ofCells = rows.find(({ cells }) => cells.length === columns)?.cells.map(({ width = 0 }) => width)
  // Some programs write a default grid, and the real widths only in the cells.
  const usable = [grid.slice(0, columns), ofCells ?? []].filter(
    (widths) => widths.length === columns && !widths.includes(0),
  )
  const chosen = usable.find((widths) => Math.max(...widths) > 1.02 * Math.min(...widths))
  const widths = chosen ?? (isFixed ? usable[0] : undefined)
  return widths && toShares(widths)
}
