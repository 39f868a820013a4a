/** Writes blocks and front matter into a Yjs document, as the editor's binding would. */
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { ATTRIBUTES, BODY, FRONT } from './schema.ts'
import { writeDecisions } from './decisions.ts'
import { type NodeJson, nodesOfBlocks } from './toNodes.ts'

const DEFAULTS: Record<string, Record<string, string | number | null>> = ATTRIBUTES

/** A node as the editor's binding writes it: attributes only where they differ from their default. */
export function elementOf(node: NodeJson): Y.XmlElement {
  const element = new Y.XmlElement(node.type)
  for (const [name, value] of Object.entries(node.attrs ?? {})) {
    // Yjs types attributes as strings; the binding stores numbers as they are, and so do we.
    if (value !== null && value !== DEFAULTS[node.type]?.[name]) element.setAttribute(name, value as string)
  }
  element.insert(0, childrenOf(node))
  return element
}

/** The binding has the text nodes beside each other in one text. */
function childrenOf({ content = [] }: NodeJson): (Y.XmlElement | Y.XmlText)[] {
  const runs = splitRuns(content, (next, last) => next.type === 'text' && last.type === 'text')
  return runs.map((run) => (run[0].type === 'text' ? textOf(run) : elementOf(run[0])))
}

function textOf(run: readonly NodeJson[]): Y.XmlText {
  const [only] = run
  if (run.length === 1 && only?.marks === undefined) return new Y.XmlText(only?.text ?? '')
  const text = new Y.XmlText()
  const delta = run.map(({ text: insert = '', marks = [] }) => ({
    insert,
    attributes: Object.fromEntries(marks.map(({ type, attrs = {} }) => [type, attrs])),
  }))
  text.applyDelta(delta, { sanitize: false })
  return text
}

/** Writes the data outside the body; a null field is left out. */
export function writeFront(doc: Y.Doc, front: Front): void {
  const map = doc.getMap(FRONT)
  if (front.title !== null) map.set('title', front.title)
  if (front.organisation !== null) map.set('organisation', front.organisation)
  if (front.period !== null) map.set('period', JSON.stringify(front.period))
  if (front.kind !== null) map.set('kind', front.kind)
  if (front.fields !== undefined) map.set('fields', front.fields)
  if (front.annexForm !== undefined) map.set('annexForm', front.annexForm)
  if (front.annexVersion !== undefined) map.set('annexVersion', String(front.annexVersion))
  for (const [field, text] of Object.entries(mastheadOf(front))) map.set(field, text)
  map.set('numbering', JSON.stringify(front.numbering))
}

/**
 * Fills an empty document, as a plan's first update; seeding one twice would double the text. A JSON import passes
 * its `nodes`, which have nesting that flat blocks cannot express.
 */
export function writeBlocks(
  doc: Y.Doc,
  front: Front,
  blocks: readonly Block[],
  nodes: readonly NodeJson[] = nodesOfBlocks(blocks),
): void {
  doc.transact(() => {
    writeFront(doc, front)
    if (front.summary) doc.getMap(FRONT).set('summary', JSON.stringify(front.summary))
    writeDecisions(doc, front.decisions ?? {})
    doc.getXmlFragment(BODY).insert(0, nodes.map(elementOf))
  })
}
