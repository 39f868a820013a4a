/** A text as a list of blocks: their ids, headings and months. */
import { NODES } from '../schema.ts'
import { idsOf, type Node } from './node.ts'

export type Body = readonly Node[]

export const firstIds = (nodes: Body): string[] => nodes.flatMap((node) => idsOf(node).slice(0, 1))

/** Each change looks for its blocks in the whole text, so the usual block is tested without listing its ids. */
export function hasId(node: Node | undefined, ids: readonly string[]): boolean {
  if (node === undefined) return false
  const { id, listItem } = node.attrs
  if (typeof id === 'string' && id !== '' && listItem === undefined) return ids.includes(id)
  return idsOf(node).some((one) => ids.includes(one))
}

/** A heading's level; Infinity for any other block. */
export const outlineLevel = (node: Node): number =>
  node.type === NODES.heading ? Number(node.attrs['level'] ?? 1) : Infinity

export const isHeading = (node: Node): boolean => node.type === NODES.heading

/** The blocks before the first that `stops`. */
export function until(nodes: Body, stops: (node: Node, index: number) => boolean): Body {
  const end = nodes.findIndex(stops)
  return end < 0 ? nodes : nodes.slice(0, end)
}

export const monthsAttribute = (node: Node | undefined): unknown =>
  node?.type === NODES.monthlyItem ? (node.attrs['months'] ?? '') : undefined

/** The id of the heading that a block is or is under; '' above the first, and undefined if the block is gone. */
export const sectionOf = (body: Body, id: string): string | undefined => {
  const ids = [id]
  let section = ''
  for (const node of body) {
    if (isHeading(node)) section = idsOf(node)[0] ?? section
    if (hasId(node, ids)) return section
  }
  return undefined
}

export const sectionIdsOf = (body: Body, nodes: Body): string[] => [
  ...new Set(firstIds(nodes).flatMap((id) => sectionOf(body, id) ?? [])),
]
