import * as Y from 'yjs'
import { parseReadAs, READ_AS } from '#shared/plan/blocks/readAs.ts'
import { mayLink } from './mayLink.ts'
import { BODY, LINK, MARKS, NODE_DEPTH } from './schema.ts'
import type { NodeJson } from './toNodes.ts'

type Marks = NonNullable<NodeJson['marks']>
type Delta = { insert: unknown; attributes?: Record<string, { href?: unknown } | null> }

const readMarks = ({ attributes = {} }: Delta): Marks =>
  MARKS.flatMap((type): Marks => {
    const value = attributes[type]
    if (value == null) return []
    if (type !== 'link') return [{ type }]
    const { href } = value
    return typeof href === 'string' && mayLink(href) ? [{ type, attrs: { href, ...LINK } }] : []
  })

const readText = (text: Y.XmlText): NodeJson[] =>
  (text.toDelta() as Delta[]).flatMap((delta) => {
    if (typeof delta.insert !== 'string') return []
    const readAs = parseReadAs(delta.attributes?.[READ_AS])
    const marks: Marks = [...readMarks(delta), ...(readAs ? [{ type: READ_AS, attrs: readAs } as const] : [])]
    return [{ type: 'text', text: delta.insert, ...(marks.length === 0 ? {} : { marks }) }]
  })

/** A pasted table's column widths are the only attribute that is not a scalar. */
const isWidths = (value: unknown): value is number[] => Array.isArray(value) && value.every(Number.isFinite)

function readChildren(parent: Y.XmlFragment, depth: number): NodeJson[] {
  return parent.toArray().flatMap((child): NodeJson[] => {
    if (child instanceof Y.XmlText) return readText(child)
    if (!(child instanceof Y.XmlElement) || depth > NODE_DEPTH) return []
    const attrs: NodeJson['attrs'] = {}
    for (const [name, value] of Object.entries<unknown>(child.getAttributes()))
      if (typeof value === 'string' || typeof value === 'number' || isWidths(value)) attrs[name] = value
    return [{ type: child.nodeName, attrs, content: readChildren(child, depth + 1) }]
  })
}

/** The body as ProseMirror JSON, with the marks and nesting that the flat blocks leave out. */
export const storedNodes = (doc: Y.Doc): NodeJson[] => readChildren(doc.getXmlFragment(BODY), 1)
