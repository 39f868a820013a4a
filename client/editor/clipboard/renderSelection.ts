import type { Node } from '@tiptap/pm/model'
import type { EditorState, Selection } from '@tiptap/pm/state'
import { CellSelection } from '@tiptap/pm/tables'
import { NO_RENDER_CONTEXT, renderNode } from '#shared/reading/render/nodes.ts'
import { blockContexts } from '#shared/reading/paper/render.ts'
import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'

const toJson = (node: Node): NodeJson => node.toJSON() as NodeJson

/** The part of a node between two offsets in its content. A list keeps the numbers of the selected items. */
function cutNode(node: Node, from: number, to: number): NodeJson {
  if (node.isTextblock || (from <= 0 && to >= node.content.size))
    return toJson(node.cut(Math.max(0, from), Math.min(to, node.content.size)))
  const content: NodeJson[] = []
  let skipped = 0
  node.forEach((child, offset) => {
    if (offset + child.nodeSize <= from) skipped += 1
    else if (offset < to) content.push(cutNode(child, from - offset - 1, to - offset - 1))
  })
  const start: Record<string, number> =
    node.type.name === NODES.orderedList ? { start: Number(node.attrs['start']) + skipped } : {}
  return { type: node.type.name, attrs: { ...node.attrs, ...start }, content }
}

/** Renders a selection. Part of a single block is copied without that block's number. */
export function renderSelection(state: EditorState, selection: Selection): RenderedBlock[] {
  if (selection instanceof CellSelection) {
    const content = selection.content().content.content.map(toJson)
    return renderNode(
      content[0]?.type === NODES.table ? content[0] : { type: NODES.table, content },
      NO_RENDER_CONTEXT,
    )
  }
  const { from, to, $from } = selection
  const depth = $from.sharedDepth(to)
  const ancestor = $from.node(depth)
  const isWholeBlock = depth === 1 && to - from === ancestor.content.size
  if (depth > 0 && !isWholeBlock && ancestor.type.name !== NODES.tableRow) {
    const part = cutNode(ancestor, from - $from.start(depth), to - $from.start(depth))
    // Text from inside one cell or list item is copied without its container.
    const nodes = ancestor.type.isInGroup('block') ? [part] : (part.content ?? [])
    return nodes.flatMap((node) => renderNode(node, NO_RENDER_CONTEXT))
  }

  const typed = typedPlanOf(state)
  const contexts = (typed === undefined ? [] : blockContexts(typed.front, typed.blocks, typed.plan)).values()
  const blocks: RenderedBlock[] = []
  state.doc.forEach((node, position) => {
    const context = (node.isTextblock ? contexts.next().value : undefined) ?? NO_RENDER_CONTEXT
    const start = position + 1
    const end = start + node.content.size
    if (to <= (node.isLeaf ? position : start) || from >= end) return
    const selected = {
      ...context,
      number: from <= start ? context.number : '',
      month: from <= start && depth === 0 ? context.month : null,
      note: to >= end ? context.note : '',
    }
    blocks.push(...renderNode(cutNode(node, from - start, to - start), selected))
  })
  return blocks
}
