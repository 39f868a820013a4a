import type * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { placeOfBlocks, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { noteLaterOthers } from '#shared/text/laterOthers.ts'
import { unlabelled } from '#shared/text/lineLabel.ts'
import { bareQuote } from '#shared/text/occurrences.ts'
import type { DocPassages, Passage } from '#shared/text/passages.ts'
import { type EditorPassages, samePassages } from './passages.ts'

/** A suggested move is shown on the blocks that it moves, while they exist. */
export type Anchored = [id: string, anchor: Anchor, moved?: readonly string[]]

type Entry = { place: ResolvedAnchor; passages: readonly Passage[] }

function isCurrent({ place, passages }: Entry, { block, quote }: Anchor, now: readonly Passage[]): boolean {
  if (passages === now) return true
  // An item can change its month and keep its words.
  if (place.kind === 'orphan' || place.kind === 'month') return false
  // Its words or its heading may have been cut, and pasted since.
  if (place.block !== block || (place.kind === 'range' && place.changed)) return false
  if (place.kind === 'section' && passages[place.passage]?.text !== quote) return false
  const [first, last] =
    place.kind === 'range' ? [place.from.passage, place.to.passage] : [place.passage, place.passage]
  return passages
    .slice(first, last + 1)
    .every((one, index) => one.block === now[first + index]?.block && one.text === now[first + index]?.text)
}

/** How this page has changed the text since it last looked: only by keys, or also by a paste or an undo. */
export type Edit = 'keys' | 'any'

/** The blocks whose equal words cannot be the comment's own, given where it was before her edit. */
function notOwn(
  anchor: Anchor,
  before: Entry,
  found: ResolvedAnchor,
  now: readonly Passage[],
  edit: Edit,
): BlockId[] {
  const { place, passages } = before
  const taken = found.kind === 'range' && found.block !== anchor.block ? [found.block] : []
  // Words that are gone come back by a paste or an undo, and not by typing elsewhere.
  if (place.kind !== 'range') return place.kind === 'orphan' && edit === 'keys' ? taken : []
  if (found.kind !== 'orphan' && found.block === place.block) return []
  const { quote } = bareQuote(anchor)
  const blocksWith = (all: readonly Passage[]): BlockId[] =>
    all.flatMap(({ block, text }) =>
      quote === '' || block === place.block
        ? []
        : text
            .split(quote)
            .slice(1)
            .map(() => block),
    )
  // If its line is as it was, all equal words are others, and else those that were there before.
  const line = unlabelled(passages[place.from.passage]?.text ?? '')
  const isInPlace = now.some(({ block, text }) => block === place.block && unlabelled(text) === line)
  return blocksWith(isInPlace ? now : passages)
}

/** An unmoved place keeps its identity, so that its card is not drawn again. */
export const keptIfSame = (before: ResolvedAnchor | undefined, found: ResolvedAnchor): ResolvedAnchor =>
  before && JSON.stringify(before) === JSON.stringify(found) ? before : found

/** Resolves an anchor again only when its paragraphs have changed. */
export class PlaceCache {
  private readonly entries = new WeakMap<Anchor, Entry>()

  /** Without `edit`, this writes nothing (RULES T3). */
  resolve(
    doc: Y.Doc,
    text: EditorPassages,
    anchors: readonly Anchored[],
    edit?: Edit,
  ): Map<string, ResolvedAnchor> {
    const { passages } = text
    let source: DocPassages | null | undefined
    let resolve: ((anchor: Anchor) => ResolvedAnchor) | undefined
    const placeOf = (anchor: Anchor, moved: readonly string[] = []): ResolvedAnchor => {
      const cached = this.entries.get(anchor)
      if (cached !== undefined && isCurrent(cached, anchor, passages)) {
        cached.passages = passages
        return cached.place
      }
      if (resolve === undefined) {
        source = samePassages(doc, text)
        resolve = anchorResolver(doc, source, passages)
      }
      let found = placeOfBlocks(passages, moved) ?? resolve(anchor)
      const others = edit && cached && moved.length === 0 ? notOwn(anchor, cached, found, passages, edit) : []
      if (others.length > 0 && noteLaterOthers(doc, anchor, others)) {
        resolve = anchorResolver(doc, source ?? null, passages)
        found = resolve(anchor)
      }
      const place = keptIfSame(cached?.place, found)
      if (source !== null) this.entries.set(anchor, { place, passages })
      return place
    }
    return new Map(anchors.map(([id, anchor, moved]) => [id, placeOf(anchor, moved)]))
  }
}
