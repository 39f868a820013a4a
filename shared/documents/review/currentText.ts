import type * as Y from 'yjs'
import { similarity } from '#shared/plan/compare/similarity.ts'
import { anchorOn, resolveAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { type SearchText, searchTextOf } from '#shared/text/findQuote.ts'
import { type Leaf, leavesOf } from '#shared/text/merge/applying/leaves.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { type DocPassages, passagesOfDoc } from '#shared/text/passages.ts'
import { idOrPlace } from '#shared/text/fromDoc.ts'
import type { CommentRange } from './wordBody.ts'

const QUOTE_LENGTH = 2_000
const CONTEXT_LENGTH = 32

/** The plan as it is now, for placing anchors. */
export class CurrentText {
  readonly body: readonly Node[]
  readonly leaves: readonly Leaf[]
  private readonly leavesById: Map<Leaf['id'], [passage: number, Leaf][]>
  private readonly source: DocPassages
  private readonly search: SearchText

  constructor(doc: Y.Doc) {
    this.body = readTree(doc).body
    this.leaves = leavesOf(this.body)
    this.leavesById = Map.groupBy(this.leaves.entries(), ([, { id }]) => id)
    this.source = passagesOfDoc(doc)
    this.search = searchTextOf(this.source.passages)
  }

  /** A block's passages, each with its index. */
  linesOf(id: Leaf['id']): readonly [passage: number, Leaf][] {
    return this.leavesById.get(id) ?? []
  }

  anchorAt(passage: number, from: number, to: number): Anchor | null {
    return anchorOn(this.source, { from: { passage, offset: from }, to: { passage, offset: to } })
  }

  /** An anchor on a whole passage, or on the nearest one that is not blank. */
  anchorNear(passage: number): Anchor {
    const before = this.leaves.findLastIndex(({ text }, index) => index <= passage && text.trim() !== '')
    const index = before >= 0 ? before : this.leaves.findIndex(({ text }) => text.trim() !== '')
    return this.anchorAt(index, 0, this.leaves[index]?.text.length ?? 0) ?? quoteAnchor(undefined, '')
  }

  /** Anchors a Word comment on its words, or else on the block that `origin` has become. */
  locate(origin: Leaf | undefined, range?: CommentRange): Anchor {
    const { from = 0, text = '', original = '' } = range ?? {}
    const line = range?.block.text ?? ''
    const context = {
      before: line.slice(0, from).slice(-CONTEXT_LENGTH),
      after: line.slice(from + text.length).slice(0, CONTEXT_LENGTH),
    }
    for (const quote of [original, text]) {
      const place = resolveAnchor(this.search, { ...quoteAnchor(origin?.id, quote), ...context }, null)
      const anchor = place.kind === 'range' ? anchorOn(this.source, place) : null
      if (anchor) return anchor
    }
    if (origin === undefined) return this.anchorNear(this.leaves.length)
    const [best] = this.linesOf(origin.id).toSorted(
      ([, a], [, b]) => similarity(b.text, origin.text) - similarity(a.text, origin.text),
    )
    return best ? this.anchorNear(best[0]) : quoteAnchor(origin.id, original || origin.text)
  }
}

/** An anchor without positions, which is resolved by its quote. */
const quoteAnchor = (block: string | undefined, quote: string): Anchor => ({
  block: idOrPlace(block, 0),
  from: '',
  to: '',
  quote: quote.slice(0, QUOTE_LENGTH).toWellFormed(),
  before: '',
  after: '',
})
