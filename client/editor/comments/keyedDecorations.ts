/** Updates a set of decorations instead of building it anew. Each needs a `key` in its spec that says how it looks. */
import type { Node } from '@tiptap/pm/model'
import { Mapping, type Transform } from '@tiptap/pm/transform'
import { Decoration, type DecorationSet } from '@tiptap/pm/view'

export const keyedInline = (from: number, to: number, attrs: Record<string, string>): Decoration =>
  Decoration.inline(from, to, attrs, { key: JSON.stringify(attrs) })

const identityOf = ({ from, to, spec }: { from: number; to: number; spec: { key: string } }): string =>
  `${from} ${to} ${spec.key}`

/**
 * Returns a set with the `wanted` decorations, which is `set` itself if it has them. Unchanged blocks keep their part of
 * the set: the view holds on to the part that it drew, and would compare an equal copy with it in full on every key.
 */
export function updateDecorations(
  set: DecorationSet,
  doc: Node,
  wanted: readonly Decoration[],
): DecorationSet {
  const stale = new Map(set.find().map((decoration) => [identityOf(decoration), decoration]))
  const added = wanted.filter((decoration) => !stale.delete(identityOf(decoration)))
  return set.remove([...stale.values()]).add(doc, added)
}

/** Mapped through several steps at once, a set can file a nested block's decorations wrongly, and no update repairs that. */
export const mapByStep = (set: DecorationSet, { mapping, docs, doc }: Transform): DecorationSet =>
  mapping.maps.reduce((mapped, map, at) => mapped.map(new Mapping([map]), docs[at + 1] ?? doc), set)
