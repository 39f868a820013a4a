import type * as Y from 'yjs'
import { positionsKey } from '#shared/text/anchorPositions.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { placeOfBlocks, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import type { DocPassages, Passage } from '#shared/text/passages.ts'
import { FRONT } from '#shared/text/roots.ts'
import { type EditorPassages, samePassages } from './passages.ts'

/** A suggested move is shown on the blocks that it moves, while they exist. */
export type Anchored = [id: string, anchor: Anchor, moved?: readonly string[]]

type Entry = { place: ResolvedAnchor; passages: readonly Passage[]; stored: unknown }

function isCurrent(
  { place, passages }: Entry,
  { block, quote, others }: Anchor,
  now: readonly Passage[],
): boolean {
  if (passages === now) return true
  // An item can change its month and keep its words.
  if (place.kind === 'orphan' || place.kind === 'month') return false
  // Its words or its heading may have been cut, and pasted since.
  if (place.block !== block || (place.kind === 'range' && (place.changed || place.runs))) return false
  // Which of a line's equal words are its own depends on other lines too.
  if (others?.some((other) => other.block === block)) return false
  if (place.kind === 'section' && passages[place.passage]?.text !== quote) return false
  const [first, last] =
    place.kind === 'range' ? [place.from.passage, place.to.passage] : [place.passage, place.passage]
  return passages
    .slice(first, last + 1)
    .every((one, index) => one.block === now[first + index]?.block && one.text === now[first + index]?.text)
}

/** An unmoved place keeps its identity, so that its card is not drawn again. */
export const keptIfSame = (before: ResolvedAnchor | undefined, found: ResolvedAnchor): ResolvedAnchor =>
  before && JSON.stringify(before) === JSON.stringify(found) ? before : found

/** Resolves an anchor again only when its paragraphs or its stored positions have changed. */
export class PlaceCache {
  private readonly entries = new WeakMap<Anchor, Entry>()

  resolve(doc: Y.Doc, text: EditorPassages, anchors: readonly Anchored[]): Map<string, ResolvedAnchor> {
    const { passages } = text
    let source: DocPassages | null | undefined
    let resolve: ((anchor: Anchor) => ResolvedAnchor) | undefined
    const placeOf = (anchor: Anchor, moved: readonly string[] = []): ResolvedAnchor => {
      const cached = this.entries.get(anchor)
      const stored = doc.getMap(FRONT).get(positionsKey(anchor))
      if (cached && cached.stored === stored && isCurrent(cached, anchor, passages)) {
        cached.passages = passages
        return cached.place
      }
      if (resolve === undefined) {
        source = samePassages(doc, text)
        resolve = anchorResolver(doc, source, passages)
      }
      const place = keptIfSame(cached?.place, placeOfBlocks(passages, moved) ?? resolve(anchor))
      if (source !== null) this.entries.set(anchor, { place, passages, stored })
      return place
    }
    return new Map(anchors.map(([id, anchor, moved]) => [id, placeOf(anchor, moved)]))
  }
}
