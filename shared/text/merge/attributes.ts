import {
  type Attrs,
  changedKeys,
  mapVersions,
  type Node,
  opposite,
  sameList,
  sameRuns,
  sameValue,
  type Side,
  SIDES,
  type Versions,
} from './node.ts'
import { SCHEMA_ATTRIBUTES } from './tree.ts'

/** The editor rewrites these as a side effect of other edits, so losing a change to one is no conflict. */
const INCIDENTAL = new Set([
  'id',
  'lead',
  'tail',
  'row',
  'number',
  'monthHeading',
  'listItem',
  'listRestart',
  'colwidth',
  'widths',
])

/** Attributes that only make sense with another one, and so come from the side that changed it. */
const DEPENDENTS: Readonly<Record<string, readonly string[]>> = {
  months: ['monthHeading', 'number', 'lead', 'tail', 'fixMonths'],
  list: ['listItem', 'listRestart'],
  level: ['number'],
}

const deliberateChanges = (base: Attrs, side: Attrs): string[] =>
  changedKeys(base, side).filter((name) => !INCIDENTAL.has(name))

/** Equality that ignores ids and other incidental attributes. */
export const sameContent = (a: Node, b: Node): boolean => sameRuns(a.runs, b.runs) && !isReshaped(a, b)

/** Whether a side changed a block in any way other than its own text. */
export const isReshaped = (base: Node, side: Node): boolean =>
  base.type !== side.type ||
  deliberateChanges(base.attrs, side.attrs).length > 0 ||
  !sameList(base.children, side.children, sameContent)

const compact = (attrs: Attrs): Attrs =>
  Object.fromEntries(Object.entries(attrs).filter(([, value]) => value !== undefined))

/** `target` with the named values of `source`. */
export const copyValues = (target: Attrs, source: Attrs, names: readonly string[]): Attrs =>
  compact({ ...target, ...Object.fromEntries(names.map((name) => [name, source[name]])) })

/** Three-way merge by key. Theirs wins the contested keys. */
export function mergeValues({ base, ours, theirs }: Versions<Attrs>): { values: Attrs; contested: string[] } {
  const changed = changedKeys(base, ours).filter((name) => !sameValue(ours[name], theirs[name]))
  const contested = changed.filter((name) => !sameValue(base[name], theirs[name]))
  return {
    values: copyValues(
      theirs,
      ours,
      changed.filter((name) => !contested.includes(name)),
    ),
    contested,
  }
}

type Shape = Pick<Node, 'type' | 'attrs'>
export type AttributeClash = { field: string; values: Versions<unknown>; alternative: Shape }

/** Whether an attribute belongs to other block types only. */
const isForeign = (name: string, type: string): boolean =>
  !(name in (SCHEMA_ATTRIBUTES[type] ?? {})) &&
  Object.values(SCHEMA_ATTRIBUTES).some((attrs) => name in attrs)

/** Merges a block's type and attributes. */
export function mergeShape(nodes: Versions<Shape>): Shape & { clashes: AttributeClash[] } {
  const { base, ours, theirs } = nodes
  const converter: Side = theirs.type === base.type ? 'ours' : 'theirs'
  const { type } = nodes[converter]
  if (ours.type !== theirs.type) {
    const other = nodes[opposite(converter)]
    const losesChange = deliberateChanges(base.attrs, other.attrs).some(
      (name) => isForeign(name, type) || name === 'list',
    )
    if (other.type !== base.type || losesChange) {
      const values = mapVersions(nodes, (node) => node.type)
      const alternative = { type: ours.type, attrs: ours.attrs }
      return { type: theirs.type, attrs: theirs.attrs, clashes: [{ field: 'type', values, alternative }] }
    }
  }
  const merged = mergeValues(mapVersions(nodes, (node) => node.attrs))
  let attrs = merged.values
  const contested = new Set(
    merged.contested.filter(
      // Two wordings of a month heading are somebody's text.
      (name) =>
        !INCIDENTAL.has(name) ||
        (name === 'monthHeading' && [base, ours, theirs].every((node) => name in node.attrs)),
    ),
  )
  for (const [name, dependents] of Object.entries(DEPENDENTS)) {
    if (sameValue(ours.attrs[name], theirs.attrs[name])) continue
    const group = [name, ...dependents]
    const editors = SIDES.filter((side) =>
      deliberateChanges(base.attrs, nodes[side].attrs).some((key) => group.includes(key)),
    )
    attrs = copyValues(attrs, nodes[editors[0] ?? 'theirs'].attrs, group)
    for (const dependent of dependents) contested.delete(dependent)
    if (editors.length === 2) contested.add(name)
  }
  if (type !== base.type)
    attrs = copyValues(
      attrs,
      {},
      Object.keys(attrs).filter((name) => isForeign(name, type)),
    )
  const clashes = [...contested].map((field) => ({
    field,
    values: mapVersions(
      nodes,
      (node) => node.attrs[field] ?? SCHEMA_ATTRIBUTES[node.type]?.[field] ?? undefined,
    ),
    alternative: { type, attrs: copyValues(attrs, ours.attrs, [field, ...(DEPENDENTS[field] ?? [])]) },
  }))
  return { type, attrs, clashes }
}
