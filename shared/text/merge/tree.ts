import * as Y from 'yjs'
import { isPositionsKey } from '../roots.ts'
import { ATTRIBUTES, FRONT, NODE_DEPTH, NODES } from '../schema.ts'
import { containerItem, firstItem } from '../yjsInternals.ts'
import { flattenLists } from './lists.ts'
import { encodeMarks } from './marks.ts'
import { appendRun, type Attrs, HARD_BREAK, type Node, type Run } from './node.ts'
import { upgradeFront } from '../frontValues.ts'
import { bodyElements } from '../fromDoc.ts'

/** A snapshot of a document, with its lists flattened. */
export type Tree = { front: Attrs; body: readonly Node[] }

// A Yjs id packed into one number. It is only a matching hint, so the clock may wrap.
const CLOCKS = 2 ** 21
const pack = ({ client, clock }: Y.ID, offset = 0): number => client * CLOCKS + ((clock + offset) % CLOCKS)

export const SCHEMA_ATTRIBUTES: Readonly<Record<string, Attrs>> = ATTRIBUTES
const TIPTAP_DEFAULTS: Attrs = { colspan: 1, rowspan: 1, start: 1 }

/** Attributes without their defaults, which the editor writes and an import omits. */
const readAttrs = (element: Y.XmlElement): Attrs =>
  Object.fromEntries(
    Object.entries<unknown>(element.getAttributes()).filter(
      ([name, value]) =>
        (value ?? null) !== null &&
        value !== (SCHEMA_ATTRIBUTES[element.nodeName]?.[name] ?? TIPTAP_DEFAULTS[name]),
    ),
  )

/** Appends a text's runs and item ids. Walks Yjs's item list, because `toDelta` hides the ids. */
export function readRuns(text: Y.XmlText, runs: Run[] = [], items: number[] = []): Run[] {
  const active: Record<string, unknown> = {}
  let marks = ''
  for (let item = firstItem(text); item !== null; item = item.right) {
    if (item.deleted) continue
    if (item.content instanceof Y.ContentFormat) {
      active[item.content.key] = item.content.value
      marks = encodeMarks(active)
    } else if (item.content instanceof Y.ContentString) {
      appendRun(runs, item.content.str, marks)
      for (let offset = 0; offset < item.length; offset++) items.push(pack(item.id, offset))
    }
  }
  return runs
}

function itemOf(element: Y.XmlElement): number {
  const item = containerItem(element)
  return item === null ? NaN : pack(item.id)
}

export function readElement(element: Y.XmlElement, depth = 1): Node {
  const runs: Run[] = []
  const text: number[] = []
  const children: Node[] = []
  for (const child of element.toArray()) {
    if (child instanceof Y.XmlText) readRuns(child, runs, text)
    else if (!(child instanceof Y.XmlElement)) continue
    else if (child.nodeName === NODES.hardBreak) {
      appendRun(runs, '\n', HARD_BREAK)
      text.push(itemOf(child))
    } else if (depth < NODE_DEPTH) children.push(readElement(child, depth + 1))
  }
  return {
    type: element.nodeName,
    attrs: readAttrs(element),
    runs,
    children,
    source: { element: itemOf(element), text },
  }
}

/** Without comments' positions. They name one document's items, so they are neither merged nor copied. */
export const storedFront = (doc: Y.Doc): Attrs =>
  Object.fromEntries(Object.entries(doc.getMap(FRONT).toJSON()).filter(([key]) => !isPositionsKey(key)))

export function readTree(doc: Y.Doc): Tree {
  const body = flattenLists(bodyElements(doc).map((element) => readElement(element)))
  return { front: upgradeFront(storedFront(doc)), body }
}
