/** Moves and adds monthly items among the top-level nodes, in place. */
import type { Month } from '#shared/plan/plan.ts'
import { NODES } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { nodeJsonText } from './editNodes.ts'

const isItem = (node: NodeJson | undefined): node is NodeJson => node?.type === NODES.monthlyItem
const monthsOf = (node: NodeJson): string => String(node.attrs?.['months'] ?? '')
const firstMonth = (node: NodeJson): number => Number(monthsOf(node).split(',')[0])

function setAttributes(node: NodeJson, attrs: NodeJson['attrs']): void {
  node.attrs = { ...node.attrs, ...attrs }
}

function renumber(nodes: readonly NodeJson[], months: string): void {
  for (const node of nodes)
    if (isItem(node) && monthsOf(node) === months) setAttributes(node, { number: null })
}

/** One unbroken list of items. In any other layout, an item may belong with the text around it. */
export function hasPlainSchedule(nodes: readonly NodeJson[]): boolean {
  const schedule = nodes.slice(nodes.findIndex(isItem), nodes.findLastIndex(isItem) + 1)
  return schedule.length > 0 && schedule.every((node) => isItem(node) && !/[\t|｜]/u.test(nodeJsonText(node)))
}

const covers = (node: NodeJson, month: Month): boolean => monthsOf(node).split(',').includes(String(month))

/** Adds an item at the end of its month, or else of a heading such as 七—八月份, in a plain schedule whose year begins with `start`. */
export function insertItem(nodes: NodeJson[], item: NodeJson, month: Month, start: Month): void {
  const rank = (value: number): number => (value - start + 12) % 12
  const items = nodes.filter(isItem)
  const sibling =
    items.findLast((node) => monthsOf(node) === String(month)) ??
    items.findLast((node) => covers(node, month))
  const months = sibling ? monthsOf(sibling) : String(month)
  const earlier = nodes.findLastIndex(
    (node) => isItem(node) && monthsOf(node) !== '' && rank(firstMonth(node)) <= rank(month),
  )
  const after = sibling ? nodes.indexOf(sibling) : earlier
  setAttributes(item, { months, monthHeading: null, lead: null, tail: null })
  nodes.splice(after >= 0 ? after + 1 : nodes.findIndex(isItem), 0, item)
  renumber(nodes, months)
}

/** False if the node is not an item of a plain schedule. */
export function moveScheduleNode(nodes: NodeJson[], item: NodeJson, month: Month, start: Month): boolean {
  const months = monthsOf(item)
  if (covers(item, month)) return true
  if (!isItem(item) || !hasPlainSchedule(nodes)) return false
  const next = nodes[nodes.indexOf(item) + 1]
  const { monthHeading, lead = null } = item.attrs ?? {}
  if (monthHeading && isItem(next) && monthsOf(next) === months && !next.attrs?.['monthHeading'])
    setAttributes(next, { monthHeading, lead })
  // The placeholder keeps the schedule's position if this is its only item.
  const placeholder = { ...item }
  nodes[nodes.indexOf(item)] = placeholder
  insertItem(nodes, item, month, start)
  nodes.splice(nodes.indexOf(placeholder), 1)
  renumber(nodes, months)
  return true
}
