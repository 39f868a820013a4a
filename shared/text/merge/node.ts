import { z } from 'zod'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { imageLabel } from '#shared/plan/blocks/image.ts'
import { NODES } from '../schema.ts'

export type Attrs = Readonly<Record<string, unknown>>

/** Text with uniform marks. `marks` is canonical JSON, '' for none, or HARD_BREAK. */
export type Run = { text: string; marks: string }
export const HARD_BREAK = 'br'

/** An immutable element: a text block has `runs`, a container has `children`. */
export type Node = {
  type: string
  attrs: Attrs
  runs: readonly Run[]
  children: readonly Node[]
  /** Yjs identity of the element and of each UTF-16 unit of its text, if read from a document. */
  source?: { element: number; text: readonly number[] }
}

/** Each level has an id, or the OpenAPI document would be nested too deep for jq. */
const nodeSchema = (depth: number): z.ZodType<Node> =>
  z
    .object({
      type: z.string().max(64),
      attrs: z.record(
        z.string(),
        z.union([z.string(), z.number(), z.boolean(), z.array(z.number().nullable())]),
      ),
      runs: z.array(z.object({ text: z.string(), marks: z.string() })),
      children: z.array(depth === 0 ? z.never() : z.lazy(() => nodeSchema(depth - 1))),
    })
    .meta({ id: `node${depth}` })
export const StoredNode = nodeSchema(64)

export type Side = 'ours' | 'theirs'
export const SIDES = ['theirs', 'ours'] as const
export const opposite = (side: Side): Side => (side === 'ours' ? 'theirs' : 'ours')
export type Versions<T> = { base: T; ours: T; theirs: T }

export const mapVersions = <T, U>(versions: Versions<T>, map: (value: T) => U): Versions<U> => ({
  base: map(versions.base),
  ours: map(versions.ours),
  theirs: map(versions.theirs),
})

export const createNode = (type: string, attrs: Attrs = {}, children: readonly Node[] = []): Node => ({
  type,
  attrs,
  runs: [],
  children,
})

export const withoutSource = ({ type, attrs, runs, children }: Node): Node => ({
  type,
  attrs,
  runs,
  children: children.map(withoutSource),
})

export const ownText = ({ runs }: Node): string =>
  runs.length === 1 ? at(runs, 0).text : runs.map(({ text }) => text).join('')

export const isImage = (node: Node): boolean => node.type === NODES.image

/** Includes part of the hash, so that different images never count as equal or blank. */
const imageText = ({ attrs }: Node): string => `${imageLabel('')} ${String(attrs['file']).slice(0, 8)}`

/** All text in a node, with tabs between cells and newlines between blocks. */
export const textOf = (node: Node): string =>
  isImage(node)
    ? imageText(node)
    : ownText(node) + node.children.map(textOf).join(node.type === 'tableRow' ? '\t' : '\n')

/** A node's block ids, the typed plan's first. A table or row is identified by the ids inside it. */
export function idsOf(node: Node): string[] {
  const { id, listItem } = node.attrs
  // Each change looks for its blocks in the whole text, so the usual block takes a short way.
  if (typeof id === 'string' && id !== '' && listItem === undefined) return [id]
  const own = [listItem, id].filter((one): one is string => typeof one === 'string' && one !== '')
  return own.length > 0 ? own : node.children.flatMap(idsOf)
}

/** A deterministic block id for something that only the merge creates. */
export const deriveId = (seed: string): string =>
  `m${hashOf(seed).toString(36)}${hashOf(`${seed}/${seed}`).toString(36)}`

export const sameValue = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b))

export const changedKeys = (a: Attrs, b: Attrs): string[] =>
  Object.keys({ ...a, ...b }).filter((key) => !sameValue(a[key], b[key]))

/** Faster than `changedKeys`, which matters because every step of a merge compares whole texts. */
function sameAttrs(a: Attrs, b: Attrs): boolean {
  for (const key in a) if (!sameValue(a[key], b[key])) return false
  for (const key in b) if (!(key in a) && b[key] !== undefined) return false
  return true
}

export const sameList = <T>(
  a: readonly T[],
  b: readonly T[],
  same: (a: T, b: T) => boolean = Object.is,
): boolean => a.length === b.length && a.every((value, index) => same(value, at(b, index)))

export const sameRuns = (a: readonly Run[], b: readonly Run[]): boolean =>
  sameList(a, b, (x, y) => x.text === y.text && x.marks === y.marks)

export const sameNode = (a: Node, b: Node): boolean =>
  a === b ||
  (a.type === b.type &&
    sameRuns(a.runs, b.runs) &&
    sameAttrs(a.attrs, b.attrs) &&
    sameList(a.children, b.children, sameNode))

export function appendRun(runs: Run[], text: string, marks: string): void {
  const last = runs.at(-1)
  if (last?.marks === marks && marks !== HARD_BREAK) last.text += text
  else runs.push({ text, marks })
}

/** These pieces of text, with neighbours of equal marks joined. */
export function compactRuns(pieces: readonly Run[]): Run[] {
  const runs: Run[] = []
  for (const { text, marks } of pieces) appendRun(runs, text, marks)
  return runs
}

/** Bounds-checked indexing. */
export function at<T>(list: ArrayLike<T>, index: number): T {
  const value = list[index]
  if (value === undefined) throw new RangeError(`Index ${index} is outside a list of ${list.length}`)
  return value
}

export function addTo<K, V>(groups: Map<K, V[]>, key: K, value: V): void {
  const group = groups.get(key)
  if (group === undefined) groups.set(key, [value])
  else group.push(value)
}
