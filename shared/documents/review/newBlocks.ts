/** Builds the nodes for what a reviewer typed. */
import { CELL_ROWS, type HeadingLevel } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { monthHeadingOf } from '#shared/reading/reader/values.ts'
import { type Attrs, createNode, type Node } from '#shared/text/merge/node.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { NODES } from '#shared/text/schema.ts'
import type { WordBlock, WordCell } from './wordBody.ts'

export type Builder = { newId: () => string; headingOf: (style: string) => HeadingLevel | null }

/** A numbered line that is short and no sentence. */
const HEADING_TEXT = /^[^。；;]{1,30}$/u
const BULLET = /^[•·●▪]\s*/u

/** A line's number or bullet, and the rest. */
export function splitNumber(text: string): [number: string, rest: string] {
  const number = BULLET.exec(text)?.[0] ?? typedNumber(text)?.text ?? ''
  return [number, text.slice(number.length).trim()]
}

export const pick = (attrs: Attrs, ...names: string[]): Attrs =>
  Object.fromEntries(Object.entries(attrs).filter(([name]) => names.includes(name)))

/** The months of a line that is only a month heading. */
export function monthsOfHeadingLine(line: string): string | null {
  const heading = monthHeadingOf(line.trim())
  return heading && /^[\s：:]*$/u.test(line.trim().slice(heading.length)) ? heading.months.join() : null
}

/** Rows with Word's spans. `existing` supplies the cells that the plan already has. */
export function buildWordRows(
  rows: readonly WordCell[][],
  builder: Builder,
  existing: (cell: WordCell) => Node | undefined = () => undefined,
): Node[] {
  const above = new Map<number, Record<string, unknown>>()
  return rows.map((cells) => {
    const isHeader = cells.some(existing) && cells.every((cell) => existing(cell)?.type !== NODES.tableCell)
    const children: Node[] = []
    let column = 0
    for (const cell of cells) {
      const spanning = cell.continues ? above.get(column) : undefined
      if (spanning) spanning['rowspan'] = Math.min(Number(spanning['rowspan'] ?? 1) + 1, CELL_ROWS)
      else {
        const node = existing(cell) ?? buildCell(cell, isHeader, builder)
        const { colspan: _columns, rowspan: _rows, ...attrs } = node.attrs
        const spans = cell.span > 1 ? { ...attrs, colspan: cell.span } : attrs
        above.set(column, spans)
        children.push({ ...node, attrs: spans })
      }
      column += cell.span
    }
    return createNode(NODES.tableRow, {}, children)
  })
}

const buildParagraph = (text: string, { newId }: Builder): Node =>
  nodeWithText(createNode(NODES.paragraph, { id: newId() }), text.trim())

export const buildParagraphs = (blocks: readonly WordBlock[], builder: Builder): Node[] =>
  blocks.map(({ text }) => buildParagraph(text, builder))

function buildCell({ blocks }: WordCell, isHeader: boolean, builder: Builder): Node {
  const children = blocks.length > 0 ? buildParagraphs(blocks, builder) : [buildParagraph('', builder)]
  return createNode(isHeader ? NODES.tableHeader : NODES.tableCell, { id: builder.newId() }, children)
}

/**
 * New top-level blocks. They continue the goals, month or list of `sibling`, up to a heading or table; with
 * `needsNumber`, only if they are numbered. A month heading followed by text starts a month if `inSchedule`.
 */
export function buildBlocks(
  blocks: readonly WordBlock[],
  {
    sibling,
    needsNumber,
    inSchedule,
  }: { sibling: Node | undefined; needsNumber: boolean; inSchedule: boolean },
  builder: Builder,
): Node[] {
  let opening: Attrs = {}
  const levelOf = ({ text, style }: WordBlock): number | null => {
    const { level = 3 } = typedNumber(text.trim()) ?? {}
    return builder.headingOf(style) ?? (level <= 2 && HEADING_TEXT.test(text) ? level : null)
  }
  const build = (block: WordBlock): Node => {
    if (block.rows) return createNode(NODES.table, {}, buildWordRows(block.rows, builder))
    const text = block.text.trim()
    const [number, rest] = splitNumber(text)
    const create = (type: string, attrs: Attrs): Node =>
      nodeWithText(createNode(type, { id: builder.newId(), ...attrs }), rest)
    const level = levelOf(block)
    if (level) return create(NODES.heading, level === 1 ? {} : { level })
    if (!sibling || (needsNumber && !block.numbered && number === '')) return buildParagraph(text, builder)
    const { type, attrs } = sibling
    if ('list' in attrs) return create(NODES.paragraph, { ...pick(attrs, 'list'), listItem: builder.newId() })
    if (type !== NODES.goal && type !== NODES.monthlyItem) return buildParagraph(text, builder)
    return create(type, {
      ...pick(attrs, 'months'),
      ...(attrs['number'] === '' && { number: '' }),
      ...opening,
    })
  }
  return blocks.flatMap((block, index) => {
    const next = blocks[index + 1]
    const hasItem = next && !next.rows && !levelOf(next) && !monthsOfHeadingLine(next.text)
    const months = inSchedule && hasItem && !block.rows ? monthsOfHeadingLine(block.text) : null
    if (months) needsNumber = false
    sibling = months ? createNode(NODES.monthlyItem, { months }) : build(block)
    opening = months ? { monthHeading: `${block.text.trim()}\n` } : {}
    return months ? [] : [sibling]
  })
}
