/**
 * Lists as attributes of the blocks in them, so that wrapping, indenting and lifting merge like any other
 * attribute change. `list` is the JSON of the enclosing lists, `listItem` the id of the item that the block
 * starts, and `listRestart` separates two adjacent lists.
 */
import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { NODE_DEPTH, NODES } from '../schema.ts'
import { type Attrs, createNode, type Node, sameValue } from './node.ts'

const LISTS = [NODES.bulletList, NODES.orderedList] as const
const Path = z
  .array(z.object({ type: z.enum(LISTS), attrs: z.record(z.string(), z.unknown()) }))
  .max(NODE_DEPTH / 2)
type Level = { type: string; attrs: Attrs }

/** Stands for the missing first block of an item that is empty or starts with a list. */
const PLACEHOLDER = '#item'

const isList = (node: Node): boolean =>
  LISTS.some((type) => type === node.type) &&
  node.children.length > 0 &&
  node.children.every(({ type }) => type === NODES.listItem)

export function flattenLists(nodes: readonly Node[], path: readonly Level[] = []): Node[] {
  return nodes.flatMap((node, index) => {
    if (!isList(node)) {
      const attrs = path.length === 0 ? node.attrs : { ...node.attrs, list: JSON.stringify(path) }
      return [{ ...node, attrs, children: flattenLists(node.children) }]
    }
    const inner = [...path, { type: node.type, attrs: node.attrs }]
    return node.children.flatMap(({ attrs, children }, item) => {
      const lacksBlock = children[0] === undefined || isList(children[0])
      const restarts = item === 0 && nodes[index - 1]?.type === node.type
      const opening = { listItem: attrs['id'] ?? '', ...(restarts ? { listRestart: true } : {}) }
      return flattenLists(lacksBlock ? [createNode(PLACEHOLDER), ...children] : children, inner).map(
        (block, place) => (place === 0 ? { ...block, attrs: { ...block.attrs, ...opening } } : block),
      )
    })
  })
}

/** Such a block stays the same object, so that what is memoized for it still holds. */
const isOutsideLists = ({ type, attrs, children }: Node): boolean =>
  children.length === 0 &&
  type !== PLACEHOLDER &&
  !('list' in attrs || 'listItem' in attrs || 'listRestart' in attrs)

/** The inverse of `flattenLists`. */
export function nestLists(blocks: readonly Node[]): Node[] {
  const result: Node[] = []
  const open: { level: Level; items: Node[]; content: Node[] }[] = []
  for (const block of blocks) {
    if (isOutsideLists(block)) {
      open.length = 0
      result.push(block)
      continue
    }
    const { list, listItem, listRestart, ...attrs } = block.attrs
    const path = parseUntrustedJson(Path, list) ?? []
    open.splice(path.length)
    let parent = result
    for (const [depth, level] of path.entries()) {
      const startsItem = depth === path.length - 1 && listItem !== undefined
      let current = open[depth]
      if (
        current === undefined ||
        (startsItem && (listRestart === true || !sameValue(current.level, level)))
      ) {
        current = open[depth] = { level, items: [], content: [] }
        parent.push(createNode(level.type, level.attrs, current.items))
      }
      if (startsItem || current.items.length === 0) {
        current.content = []
        const id = startsItem && listItem !== '' ? { id: listItem } : {}
        current.items.push(createNode(NODES.listItem, id, current.content))
      }
      parent = current.content
    }
    if (block.type !== PLACEHOLDER) parent.push({ ...block, attrs, children: nestLists(block.children) })
  }
  return result
}
