/** Takes edits back: `revert` gives some blocks or table rows of a text the words and places that they have in another version. */
import { sum } from '#shared/plan/lib/sum.ts'
import { keepMonthHeadings } from '#shared/text/merge/applying/months.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { mergeNumbered } from '#shared/text/merge/merging/listNumbers.ts'
import { idsOf, type Node, sameList, sameNode, textOf } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { NODES } from '#shared/text/schema.ts'

type Ids = ReadonlySet<string>

export const isTable = ({ type }: Node): boolean => type === NODES.table

/** These nodes, with each table or table row replaced by its cells. */
export const blockNodes = (nodes: Body): Node[] =>
  nodes.flatMap((node) => (isTable(node) || node.type === NODES.tableRow ? blockNodes(node.children) : node))

export const blockIdsOf = (node: Node): string[] => blockNodes([node]).flatMap(idsOf)

/** The ids of the cells that two versions of a table do not both have with the same words. */
export function differingCells(from: Body, to: Body): string[] {
  const texts = [from, to].map(
    (nodes) => new Map(blockNodes(nodes).map((cell) => [idsOf(cell)[0] ?? '', textOf(cell)])),
  )
  const ids = new Set(texts.flatMap((one) => [...one.keys()]))
  return [...ids].filter((id) => texts[0]?.get(id) !== texts[1]?.get(id))
}

export const hasAnyBlockId = (node: Node, ids: Ids): boolean => blockIdsOf(node).some((id) => ids.has(id))

/**
 * Replaces the nodes that pass `isOwn` by those of `source`. One that has not moved keeps its place, so a 合计 stays
 * below a new cost. Any other goes behind the nearest node that it follows in `source`.
 */
function replaceNamed(target: Body, source: Body, isOwn: (node: Node) => boolean): Node[] {
  const byId = new Map(target.flatMap((node) => blockIdsOf(node).map((id) => [id, node])))
  const twins = new Map(source.map((node) => [node, blockIdsOf(node).flatMap((id) => byId.get(id) ?? [])[0]]))
  const shared = new Set(twins.values())
  const fixedAbove = (body: Body, node: Node, isShared: (one: Node) => boolean): number =>
    body.slice(0, body.indexOf(node)).filter((one) => !isOwn(one) && isShared(one)).length
  const unmoved = source.filter((node) => {
    const twin = isOwn(node) ? twins.get(node) : undefined
    return (
      twin?.attrs['months'] === node.attrs['months'] &&
      twin !== undefined &&
      fixedAbove(source, node, (one) => twins.get(one) !== undefined) ===
        fixedAbove(target, twin, (one) => shared.has(one))
    )
  })
  const slots = new Set(unmoved.map((node) => twins.get(node)))
  const queue = [...unmoved]
  const result = target.flatMap((node) => (slots.has(node) ? (queue.shift() ?? []) : isOwn(node) ? [] : node))
  let above: Node | undefined
  for (const node of source) {
    if (isOwn(node) && !unmoved.includes(node)) result.splice(above ? result.indexOf(above) + 1 : 0, 0, node)
    const present = isOwn(node) ? node : twins.get(node)
    if (present && result.includes(present)) above = present
  }
  return result
}

export const hasSpans = (table: Node): boolean =>
  table.children.some(({ children }) => children.some(({ attrs }) => 'rowspan' in attrs))

const spanOf = ({ attrs }: Node, name: 'colspan' | 'rowspan'): number => Number(attrs[name] ?? 1)

/** Whether a block is a table whose cells do not fill its rows. */
export function isRagged(node: Node): boolean {
  if (!isTable(node)) return false
  const width = sum(node.children[0]?.children.map((cell) => spanOf(cell, 'colspan')) ?? [])
  const area = sum(blockNodes([node]).map((cell) => spanOf(cell, 'colspan') * spanOf(cell, 'rowspan')))
  return area !== width * node.children.length
}

const shapeOf = (table: Node): string =>
  JSON.stringify(
    table.children.map(({ children }) => children.map(({ attrs }) => [attrs['id'], attrs['rowspan']])),
  )

export const twinOf = (table: Node, body: Body): Node | undefined => {
  const ids = new Set(blockIdsOf(table))
  return body.find((other) => isTable(other) && hasAnyBlockId(other, ids))
}

/** Whether a table can only be reverted whole, because its two versions differ in their columns or merged cells. */
const goesWhole = (a: Node, b: Node): boolean =>
  shapeOf(a) !== shapeOf(b) &&
  (hasSpans(a) || hasSpans(b) || a.children[0]?.children.length !== b.children[0]?.children.length)

/** A table with the rows of `part` in place of its own. With merged cells, `part` is the whole table. */
export function withRowsOf(table: Node, part: Node): Node {
  const ids = new Set(blockIdsOf(part))
  return hasSpans(part)
    ? part
    : { ...table, children: replaceNamed(table.children, part.children, (row) => hasAnyBlockId(row, ids)) }
}

/** `ids` with all other blocks that `revert` would replace along with them. */
export function revertedIds(target: Body, source: Body, ids: Ids): Set<string> {
  // A paragraph that was put into a list is a block under its item's id, and must return under its own.
  const listed = [...target, ...source].filter((node) => 'listItem' in node.attrs && hasAnyBlockId(node, ids))
  const all = new Set([...ids, ...listed.flatMap(idsOf)])
  for (const table of target.filter(isTable)) {
    const twin = twinOf(table, source) ?? table
    const units = goesWhole(table, twin)
      ? [{ ...table, children: [table, twin] }]
      : [table, twin].flatMap(({ children }) => children)
    for (const unit of units) if (hasAnyBlockId(unit, ids)) for (const id of blockIdsOf(unit)) all.add(id)
  }
  return all
}

export function revert(target: Body, source: Body, named: Ids): Body {
  const ids = revertedIds(target, source, named)
  const withRows = target.map((node) => {
    const twin = isTable(node) ? twinOf(node, source) : undefined
    if (twin === undefined || !(hasAnyBlockId(node, ids) || hasAnyBlockId(twin, ids))) return node
    const rows = goesWhole(node, twin)
      ? twin.children
      : replaceNamed(node.children, twin.children, (row) => hasAnyBlockId(row, ids))
    return sameList(rows, node.children, sameNode) ? node : { ...node, children: rows }
  })
  const isOwn = (node: Node): boolean =>
    hasAnyBlockId(node, ids) && !(isTable(node) && twinOf(node, source) && twinOf(node, target))
  const body = mergeNumbered({ base: source, ours: withRows, theirs: source }, ({ base, ours }) =>
    replaceNamed(ours, base, isOwn),
  )
  const restored = source.filter(isOwn)
  const headed = keepMonthHeadings(source, body, restored)
  return withCommonHeadings(withOneHeading(headed, restored), target, source)
}

/** Restores a month's repeated heading, a second 五月份 in the middle of May, if both texts have it. */
function withCommonHeadings(body: Body, target: Body, source: Body): Body {
  const [own, other] = [target, source].map(
    (nodes) => new Map(nodes.flatMap(({ attrs }) => ('monthHeading' in attrs ? [[attrs['id'], attrs]] : []))),
  )
  return body.map((node) => {
    const twins = [own, other].map((headed) => headed?.get(node.attrs['id']))
    const [twin] = twins
    return twin &&
      !('monthHeading' in node.attrs) &&
      twins.every((one) => one?.['months'] === node.attrs['months'])
      ? { ...node, attrs: copyValues(node.attrs, twin, ['monthHeading']) }
      : node
  })
}

/** A month's heading is stored on its first item. If a deleted first item returns, the second gives the heading back. */
function withOneHeading(body: Body, restored: Body): Body {
  const months = new Set(restored.map(({ attrs }) => attrs['months']))
  return body.map((node, index) => {
    const { months: own } = node.attrs
    const follows = own !== undefined && months.has(own) && body[index - 1]?.attrs['months'] === own
    const first = body.slice(0, index).findLast(({ attrs }) => 'monthHeading' in attrs)
    return follows &&
      'monthHeading' in node.attrs &&
      first?.attrs['monthHeading'] === node.attrs['monthHeading']
      ? { ...node, attrs: copyValues(node.attrs, {}, ['monthHeading']) }
      : node
  })
}
