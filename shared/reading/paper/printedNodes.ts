/** Applies the edits of `printedFields.ts` to a plan's nodes, which have the formats that its blocks lack. */
import type { Block, FieldPlacement } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import type { BudgetEntry } from '../budget/total.ts'
import { fieldLinesBelow } from '../reader/entries.ts'
import { budgetText, isFormula, printedEdits } from '../render/printedFields.ts'

const isList = ({ type }: NodeJson): boolean => type === NODES.bulletList || type === NODES.orderedList

const paragraphsIn = (node: NodeJson): NodeJson[] =>
  TEXT_BLOCKS.includes(node.type) ? [node] : (node.content ?? []).flatMap(paragraphsIn)

/** The paragraphs of each block of a top-level node, in the order of `blocksOfNodes`. */
function blockParagraphs(node: NodeJson): NodeJson[][] {
  const { type, content = [] } = node
  if (type === NODES.table) return content.flatMap((row) => (row.content ?? []).map(paragraphsIn))
  if (!isList(node)) return TEXT_BLOCKS.includes(type) ? [[node]] : []
  return content.flatMap(({ content: children = [] }) => [
    children.filter((child) => !isList(child)).flatMap(paragraphsIn),
    ...children.filter(isList).flatMap(blockParagraphs),
  ])
}

const textOf = ({ type, text = '' }: NodeJson): string => (type === NODES.hardBreak ? '\n' : text)

/** New words take the format of the first that they replace. */
function edited(content: readonly NodeJson[], edits: readonly TextEdit[]): NodeJson[] {
  let end = 0
  return content.map((node) => {
    const [from, written] = [end, textOf(node)]
    end += written.length
    const own = edits.filter((edit) => edit.from < end && from < edit.to)
    const text = own.reduceRight(
      (left, edit) =>
        left.slice(0, Math.max(0, edit.from - from)) +
        (edit.from >= from ? edit.text : '') +
        left.slice(edit.to - from),
      written,
    )
    return own.length === 0 ? node : { ...node, type: 'text', text }
  })
}

/** The edits that print each paragraph, by its index among all text blocks. Those without any are left out. */
export function paragraphEdits(
  nodes: readonly NodeJson[],
  blocks: readonly Block[],
  entries: ReadonlyMap<BlockId, BudgetEntry[]>,
  placement: FieldPlacement,
  lang: Plan['lang'],
): Map<number, TextEdit[]> {
  const rows = Map.groupBy(blocks, ({ cell }) => cell && `${cell.table} ${cell.row}`)
  const fieldLines = new Map(
    blocks.flatMap(({ id }, index) => {
      const own = entries.get(id)
      return own ? fieldLinesBelow(blocks, index).map((line) => [line, own] as const) : []
    }),
  )
  // An entry's fields may stand on the lines below it, which stay in the text, or in other cells of its row.
  const editsOf = (block: Block): TextEdit[] => {
    const { id, text, cell } = block
    const above = fieldLines.get(block)
    if (above) return printedEdits(block, above, 'inline', lang)
    if (cell === undefined || entries.has(id) || !isFormula(text))
      return printedEdits(block, entries.get(id) ?? [], placement, lang)
    const beside = rows.get(`${cell.table} ${cell.row}`)?.flatMap((one) => entries.get(one.id) ?? [])
    return [{ from: 0, to: text.length, text: budgetText(text, beside ?? [], lang) }]
  }
  const places = new Map(nodes.flatMap(paragraphsIn).map((paragraph, place) => [paragraph, place]))
  const found = new Map<number, TextEdit[]>()
  for (const [index, paragraphs] of nodes.flatMap(blockParagraphs).entries()) {
    const block = blocks[index]
    const edits = block ? editsOf(block) : []
    if (block === undefined || edits.length === 0) continue
    let end = 0
    for (const paragraph of paragraphs) {
      const text = (paragraph.content ?? []).map(textOf).join('')
      const start = block.text.indexOf(text, end)
      if (start < 0) break
      end = start + text.length
      const own = edits
        .filter(({ from, to }) => from < end && start < to)
        .map((edit) => ({
          from: Math.max(edit.from, start) - start,
          to: Math.min(edit.to, end) - start,
          text: edit.from >= start ? edit.text : '',
        }))
      if (own.length > 0) found.set(places.get(paragraph) ?? -1, own)
    }
  }
  return found
}

/** Returns `nodes` itself if everything is printed as typed. */
export function printedNodes(
  nodes: readonly NodeJson[],
  edits: ReadonlyMap<number, readonly TextEdit[]>,
): readonly NodeJson[] {
  const replaced = new Map<NodeJson, NodeJson>()
  for (const [place, paragraph] of nodes.flatMap(paragraphsIn).entries()) {
    const own = edits.get(place)
    if (own) replaced.set(paragraph, { ...paragraph, content: edited(paragraph.content ?? [], own) })
  }
  const copy = (node: NodeJson): NodeJson =>
    replaced.get(node) ?? (node.content ? { ...node, content: node.content.map(copy) } : node)
  return replaced.size === 0 ? nodes : nodes.map(copy)
}
