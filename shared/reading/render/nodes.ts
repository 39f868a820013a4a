import { parseAlign } from '#shared/plan/blocks/align.ts'
import { storedShares, widthsField } from '#shared/plan/blocks/columns.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { indentField } from '#shared/plan/blocks/layout.ts'
import { coveredBy, toHeadingLevel } from '#shared/text/fromDoc.ts'
import { isFigureLink, mayLink } from '#shared/text/mayLink.ts'
import { placeCells } from '#shared/text/placeCells.ts'
import { MARKS, NODES } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import type {
  List,
  MonthHeading,
  RenderedBlock,
  RenderedRun,
  RenderedTable,
  TableCell,
  TextBlock,
} from './tree.ts'

/** What a top-level block gets from the rest of the plan. */
export type RenderContext = { number: string; month: MonthHeading | null; note: string; isSignature: boolean }

export const NO_RENDER_CONTEXT: RenderContext = { number: '', month: null, note: '', isSignature: false }

const idOf = ({ attrs }: NodeJson): BlockId | null =>
  attrs?.['id'] == null ? null : (BlockId.safeParse(attrs['id']).data ?? null)

function styleOf({ marks = [] }: NodeJson): Omit<RenderedRun, 'text'> {
  const style: Omit<RenderedRun, 'text'> = {}
  for (const name of MARKS) {
    const mark = marks.find(({ type }) => type === name)
    if (mark === undefined) continue
    const href = String(mark.attrs?.['href'] ?? '')
    if (name !== 'link') style[name] = true
    else if (mayLink(href) && !isFigureLink(href)) style.href = href
  }
  // A merge can leave both.
  if (style.superscript) delete style.subscript
  return style
}

function renderRuns({ content = [] }: NodeJson): RenderedRun[] {
  const runs: RenderedRun[] = []
  let lastKey = ''
  for (const node of content) {
    const text = node.type === NODES.hardBreak ? '\n' : (node.text ?? '').replace(/\r$/gmu, '')
    if (text === '') continue
    const style = styleOf(node)
    const key = JSON.stringify(style)
    const last = runs.at(-1)
    if (last !== undefined && key === lastKey) last.text += text
    else runs.push({ text, ...style })
    lastKey = key
  }
  return runs
}

function renderText(node: NodeJson, type: TextBlock['type'], { number, note }: RenderContext): TextBlock {
  const level = toHeadingLevel(node.attrs?.['level'])
  const automatic = type === 'signature' ? 'right' : type === 'heading' && level === 0 ? 'center' : null
  const align = parseAlign(node.attrs?.['textAlign']) ?? automatic
  const fields = {
    id: idOf(node),
    number,
    align,
    ...indentField(node.attrs?.['indent']),
    runs: renderRuns(node),
    note,
  }
  return type === 'heading' ? { type, level, ...fields } : { type, ...fields }
}

const renderChildren = ({ content = [] }: NodeJson): RenderedBlock[] =>
  content.flatMap((child) => renderNode(child, NO_RENDER_CONTEXT))

function renderList({ type, attrs, content = [] }: NodeJson): List[] {
  const stored = Number(attrs?.['start'] ?? 1)
  const start = Number.isSafeInteger(stored) && stored >= 0 ? stored : 1
  const items = content.map((item) => ({ id: idOf(item), blocks: renderChildren(item) }))
  return items.length === 0 ? [] : [{ type: 'list', ordered: type === NODES.orderedList, start, items }]
}

function renderTable({ content = [] }: NodeJson): RenderedTable[] {
  const rows = content.map((): TableCell[] => [])
  const cells = content.map((row) =>
    (row.content ?? []).map((node) => ({ ...coveredBy(node.attrs ?? {}), node })),
  )
  let columns = 0
  const placed = placeCells(cells)
  for (const { node, row, column, rows: rowSpan = 1, columns: columnSpan = 1 } of placed) {
    columns = Math.max(columns, column + columnSpan)
    rows[row]?.push({
      id: idOf(node),
      header: node.type === NODES.tableHeader,
      column,
      // A concurrent deletion may have removed rows that the cell spanned.
      rowSpan: Math.min(rowSpan, rows.length - row),
      columnSpan,
      // A pasted cell may have an alignment that its paragraphs inherit.
      blocks: renderChildren(node).map((block) =>
        'runs' in block ? { ...block, align: block.align ?? parseAlign(node.attrs?.['align']) } : block,
      ),
    })
  }
  const widths = storedShares(
    columns,
    placed.map(({ node, column, columns: columnSpan = 1 }) => ({
      column,
      columnSpan,
      ...widthsField(node.attrs?.['widths']),
    })),
  )
  return columns === 0 ? [] : [{ type: 'table', columns, rows, ...(widths && { widths }) }]
}

function renderImage({ attrs }: NodeJson): RenderedBlock[] {
  const parsed = ImageAttrs.safeParse(attrs)
  if (!parsed.success) return []
  const { textAlign, ...image } = parsed.data
  return [{ type: 'image', ...image, align: textAlign ?? 'center' }]
}

/** Renders one node. Unknown nodes, and lists and tables that a merge emptied, yield nothing. */
export function renderNode(node: NodeJson, context: RenderContext): RenderedBlock[] {
  switch (node.type) {
    case NODES.paragraph:
      return [renderText(node, context.isSignature ? 'signature' : 'paragraph', context)]
    case NODES.heading:
    case NODES.goal:
    case NODES.monthlyItem:
      return [...(context.month === null ? [] : [context.month]), renderText(node, node.type, context)]
    case NODES.bulletList:
    case NODES.orderedList:
      return renderList(node)
    case NODES.table:
      return renderTable(node)
    case NODES.image:
      return renderImage(node)
    default:
      return []
  }
}
