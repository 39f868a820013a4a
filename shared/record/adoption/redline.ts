import type { Block } from '#shared/plan/blocks/block.ts'
import { type BlockDifference, difference } from '#shared/plan/compare/difference.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, RenderedTable, TableCell } from '#shared/reading/render/tree.ts'
import { blockText, walk } from '#shared/reading/render/walk.ts'
import { canonical } from '../journal.ts'
import type { FrozenPlan } from './frozen.ts'

export type RedlineVersion = Pick<FrozenPlan, 'document' | 'typed' | 'plan'>

/** `place` says where in its table a line is. */
type Line = Block & { place?: string }

const PERIOD = /^.{0,12}(?:月份?|季度|[学學]期|[周週])$/u

const cellText = ({ blocks }: TableCell): string =>
  blocks.map((block) => ('runs' in block ? blockText(block).trim() : '')).join('')

/** The month beside or above a cell, or else its row's first cell. */
function placeOf({ rows }: RenderedTable, row: number, cell: TableCell): string {
  const beside = rows
    .slice(0, row + 1)
    .flatMap((cells, at) => cells.filter(({ rowSpan, column }) => at + rowSpan > row && column < cell.column))
    .toSorted((a, b) => a.column - b.column)
    .map(cellText)
  const above = row > 0 ? (rows[0] ?? []).filter(({ column }) => column === cell.column).map(cellText) : []
  return [...beside, ...above].find((text) => PERIOD.test(text)) ?? beside[0] ?? ''
}

const idsOf = (version: RedlineVersion): (string | null)[] =>
  [...walk(asTyped(version).blocks)].flatMap((block) =>
    block.type === 'table' ? block.rows.flat().map(({ id }) => id) : 'id' in block ? [block.id] : [],
  )

/** One block per printed line. `fix` holds what matters beyond its words, so that a change there is flagged. */
function printedLines(version: RedlineVersion, other: RedlineVersion): Line[] {
  // A changed field is shown in its sentence, and not as a bare cell of an annex whose rows are renumbered.
  const [document, { plan }] = [asTyped(version), version]
  const known = new Set(idsOf(other))
  // Editing a cell may give it or its paragraph a new id. Its place then tells which it was.
  const lasting = (id: BlockId | null): BlockId | null => (id !== null && known.has(id) ? id : null)
  const corrected = [...plan.goals, ...plan.monthly].filter(({ fixed }) => fixed.length > 0)
  const correctionsOf = (id: string) =>
    corrected
      .filter(({ block }) => block === id)
      .map((entry) =>
        Object.fromEntries(Object.entries(entry).filter(([field]) => entry.fixed.includes(field))),
      )

  let month = ''
  let tables = 0
  const flattenTable = (table: RenderedTable, number: number): Line[] =>
    table.rows.flatMap((cells, row) => {
      const rowId = cells.find(({ id }) => lasting(id))?.id ?? `${number} ${row}`
      return cells.flatMap((cell) => {
        const place = placeOf(table, row, cell)
        const lines = flatten(cell.blocks, lasting(cell.id) ?? `${rowId} ${cell.column}`, true)
        return lines.map((line) => ({ ...line, place }))
      })
    })
  const flatten = (blocks: readonly RenderedBlock[], parent: string, isInCell = false): Line[] =>
    blocks.flatMap((block, index): Line[] => {
      if (block.type === 'list') return block.items.flatMap((item) => flatten(item.blocks, item.id ?? parent))
      if (block.type === 'table') return flattenTable(block, tables++)
      if (block.type === 'monthHeading') {
        month = block.months.join()
        return [{ id: `month ${month}` as BlockId, kind: 'heading', text: block.text }]
      }
      const id = (isInCell ? lasting(block.id) : block.id) ?? (`${parent} ${index}` as BlockId)
      if (block.type === 'image')
        return [
          {
            id,
            kind: 'paragraph',
            text: '',
            images: [{ ...block, textAlign: block.align, place: 'inside' }],
          },
        ]
      const struck = block.runs.filter(({ strike }) => strike).map(({ text }) => text)
      const fix = canonical([
        correctionsOf(id),
        correctionsOf(parent),
        struck,
        block.type === 'monthlyItem' && month,
      ])
      return [{ id, kind: block.type === 'heading' ? 'heading' : 'paragraph', text: blockText(block), fix }]
    })
  const head = Object.entries(mastheadOf(document)).map(([field, text]): Block => ({
    id: field as BlockId,
    kind: 'paragraph',
    text,
  }))
  return [...head, ...flatten(document.blocks, '')]
}

/** What an amendment changes in the adopted version, including numbers, month headings and corrections. */
export function redline(
  adopted: RedlineVersion,
  amended: RedlineVersion,
): (BlockDifference & { row?: string })[] {
  const [before, after] = [printedLines(adopted, amended), printedLines(amended, adopted)]
  const rows = new Map<Block, string | undefined>([...before, ...after].map((line) => [line, line.place]))
  return difference(before, after).map((change) => {
    const row = rows.get(change.kind === 'removed' ? change.before : change.after)
    return row ? { ...change, row } : change
  })
}
