/** A plan as lines of plain text, linked to its blocks like the lines of a Word export. */
import type * as Y from 'yjs'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blockContexts } from '#shared/reading/paper/render.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { isImage, type Node, ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import type { Printed } from './base.ts'
import { wordCellText } from './wordBody.ts'

/** `printed` has no line for an image or a blank paragraph, so a comparison never deletes one. */
export type PlanLines = { body: readonly Node[]; printed: readonly Printed[] }

/** A centred paragraph below an image. */
export function isCaption(body: readonly Node[], { index }: Printed): boolean {
  const [above, node] = [body[index - 1], body[index]]
  return (
    above !== undefined &&
    isImage(above) &&
    node?.type === NODES.paragraph &&
    node.attrs['textAlign'] === 'center'
  )
}

const line = (text: string, index: number, prefix = ''): Printed => ({
  text: prefix + text.trim(),
  index,
  numbered: prefix !== '',
  prefix,
  suffix: '',
})

function print(node: Node, index: number, number = ''): Printed[] {
  if (node.type !== NODES.table)
    return ownText(node).trim() === '' ? [] : [line(ownText(node), index, number)]
  const rows = node.children.map((row) =>
    row.children.map(({ children }, cell) => ({
      index: cell,
      continues: false,
      blocks: children.flatMap((child, place) => (child.type === NODES.table ? [] : print(child, place))),
    })),
  )
  return [{ ...line(rows.flat().map(wordCellText).join('\t'), index), rows }]
}

/** `body` may have other words than the document's own. */
export function planLines(doc: Y.Doc, body = readTree(doc).body): PlanLines {
  const { front, blocks } = blocksOfDoc(doc)
  const contexts = blockContexts(front, blocks, readPlan(front, blocks))
  const labels = new Map<unknown, (typeof contexts)[number] | undefined>(
    blocks.filter(({ kind }) => TEXT_BLOCKS.includes(kind)).map(({ id }, index) => [id, contexts[index]]),
  )
  const printed = body.flatMap((node, index) => {
    const { number = '', month = null } = labels.get(node.attrs['id']) ?? {}
    const own = print(node, index, 'list' in node.attrs ? '• ' : number)
    return month ? [line(month.text, -1), ...own] : own
  })
  return { body, printed }
}
