import type * as Y from 'yjs'
import type { Front } from '#shared/plan/blocks/block.ts'
import { frontOf } from './fromDoc.ts'
import { NODES } from './schema.ts'
import { storedNodes } from './storedNodes.ts'
import type { NodeJson } from './toNodes.ts'

/** A plan's content without its Yjs history, with `suffix` after the title if it has one. */
export function copyContent(doc: Y.Doc, suffix: string): { front: Front; nodes: NodeJson[] } {
  const front = frontOf(doc)
  const nodes = storedNodes(doc)
  if (front.title !== null) return { front: { ...front, title: front.title + suffix }, nodes }
  const title = nodes.find(({ type, attrs }) => type === NODES.heading && Number(attrs?.['level']) === 0)
  const lastRun = title?.content?.findLast(({ text }) => text !== undefined)
  if (lastRun?.text !== undefined) lastRun.text += suffix
  return { front, nodes }
}
