/** Turns blocks into the editor's nodes. It needs no Yjs document, so a page can show its text before the editor loads. */
import type { Block, PlacedImage } from '#shared/plan/blocks/block.ts'
import { unpackCorrections } from '#shared/plan/decisions/correction.ts'
import { indentField } from '#shared/plan/blocks/layout.ts'
import {
  sameMarkTypes,
  type MarkType,
  markTypesPerUnit,
  type MarkedText,
  splitMarkedLines,
} from '#shared/plan/blocks/marks.ts'
import { rowField } from '#shared/plan/blocks/row.ts'
import { mayLink } from './mayLink.ts'
import { LINK, NODES } from './schema.ts'

/** A node of the editor as plain JSON, as TipTap takes and gives it. */
export type NodeJson = {
  type: string
  attrs?: Record<string, string | number | number[] | null>
  content?: NodeJson[]
  text?: string
  marks?: { type: MarkType['name']; attrs?: Record<string, string | number> }[]
}

function markJson(look: MarkType): NonNullable<NodeJson['marks']>[number] {
  if (look.name === 'link') return { type: look.name, attrs: { href: look.href, ...LINK } }
  if (look.name !== 'readAs') return { type: look.name }
  return { type: look.name, attrs: { as: look.as, months: look.months, key: look.key } }
}

/** One line's words as text nodes, a new one where a mark begins or ends. */
function textNodes({ words, marks }: MarkedText): NodeJson[] {
  const own = marks.filter((mark) => mark.name !== 'link' || mayLink(mark.href))
  if (own.length === 0) return words === '' ? [] : [{ type: 'text', text: words }]
  const looks = markTypesPerUnit(words.length, own)
  const nodes: NodeJson[] = []
  let from = 0
  for (const [at, now] of looks.entries()) {
    const next = looks[at + 1]
    if (next !== undefined && sameMarkTypes(now, next)) continue
    const marked = now.map(markJson)
    const text = words.slice(from, at + 1)
    nodes.push({ type: 'text', text, ...(marked.length === 0 ? {} : { marks: marked }) })
    from = at + 1
  }
  return nodes
}

const wordsOf = ({ text, marks = [] }: Block): MarkedText => ({ words: text, marks })

/** Words as text nodes with hard breaks for \n. */
const inline = (words: MarkedText): NodeJson[] =>
  splitMarkedLines(words).flatMap((line, index) => [
    ...(index === 0 ? [] : [{ type: NODES.hardBreak }]),
    ...textNodes(line),
  ])

const paragraph = (words: MarkedText): NodeJson => ({ type: NODES.paragraph, content: inline(words) })

function withLayout(node: NodeJson, { align, indent }: Block): NodeJson {
  if (align === undefined && indent === undefined) return node
  return { ...node, attrs: { ...node.attrs, ...(align && { textAlign: align }), ...indentField(indent) } }
}

const withPage = (node: NodeJson, { page }: Block): NodeJson =>
  page === undefined ? node : { ...node, attrs: { ...node.attrs, page } }

const imageNodes = ({ images = [] }: Block, where: PlacedImage['place']): NodeJson[] =>
  images.flatMap(({ place, ...attrs }) => (place === where ? { type: NODES.image, attrs } : []))

function flatNode(block: Block): NodeJson {
  const { id, lead = null, tail = null, number = null } = block
  const fix = unpackCorrections(block.fix)
  const row = rowField(block.row)
  const content = inline(wordsOf(block))
  switch (block.kind) {
    case 'heading':
      return { type: NODES.heading, attrs: { id, level: block.level ?? 1, number, lead, tail }, content }
    case 'goal':
      return { type: NODES.goal, attrs: { id, number, lead, tail, ...row, ...fix }, content }
    case 'monthlyItem': {
      const months = (block.months ?? []).join(',')
      const monthHeading = block.monthHeading ?? null
      return {
        type: NODES.monthlyItem,
        attrs: { id, number, months, monthHeading, lead, tail, ...row, ...fix },
        content,
      }
    }
    default:
      return { type: NODES.paragraph, attrs: { id, lead, tail, ...row }, content }
  }
}

/** The editor's nodes for blocks: list items of one list and cells of one table become one node. */
export function nodesOfBlocks(blocks: readonly Block[]): NodeJson[] {
  const nodes: NodeJson[] = []
  let lists: NodeJson[] = []
  let openTable: { table: number; node: NodeJson } | undefined
  for (const block of blocks) {
    nodes.push(...imageNodes(block, 'before'))
    if (block.list === undefined) lists = []
    if (block.cell === undefined) openTable = undefined
    if (block.list !== undefined) {
      const { depth, ordered } = block.list
      const type = ordered ? NODES.orderedList : NODES.bulletList
      lists = lists.slice(0, depth + 1)
      const open = lists[depth]
      const item: NodeJson = {
        type: NODES.listItem,
        attrs: { id: block.id },
        content: [withLayout(paragraph(wordsOf(block)), block)],
      }
      if (open !== undefined && open.type === type) open.content?.push(item)
      else {
        const list: NodeJson = { type, content: [item] }
        const parent = lists[depth - 1]?.content?.at(-1)
        if (parent === undefined) nodes.push(list)
        else parent.content?.push(list)
        lists[depth] = list
      }
    } else if (block.cell !== undefined) {
      const { table, row, header, role, widths, rows: rowspan = 1, columns: colspan = 1 } = block.cell
      if (openTable?.table !== table) {
        openTable = { table, node: withPage({ type: NODES.table, content: [] }, block) }
        nodes.push(openTable.node)
      }
      const rows = openTable.node.content ?? []
      // A row that merged cells cover entirely has no block.
      while (rows.length <= row) rows.push({ type: NODES.tableRow, content: [] })
      const type = header ? NODES.tableHeader : NODES.tableCell
      rows[row]?.content?.push({
        type,
        attrs: {
          id: block.id,
          ...(rowspan === 1 ? {} : { rowspan }),
          ...(colspan === 1 ? {} : { colspan }),
          ...(role === undefined ? {} : { columnRole: role }),
          ...(widths && { widths: widths.join() }),
          ...rowField(block.row),
        },
        content: [
          ...splitMarkedLines(wordsOf(block)).map((line) => withLayout(paragraph(line), block)),
          ...imageNodes(block, 'inside'),
        ],
      })
    } else nodes.push(withPage(withLayout(flatNode(block), block), block))
    nodes.push(...imageNodes(block, 'after'))
  }
  return nodes
}
