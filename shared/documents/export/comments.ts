import type * as Y from 'yjs'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import type { Remark, Thread } from '#shared/record/threads.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { anchorContextOf, placeOfBlocks } from '#shared/text/anchors.ts'
import { movedBy } from '#shared/text/merge/applying/patchText.ts'
import { passagesOfDoc, type Spot } from '#shared/text/passages.ts'

/** `paragraph` counts the paragraphs that share the block's id, as those of a cell do. */
export type TextPosition = { block: BlockId; paragraph: number; offset: number }

/** Supplies the name and time that a comment is shown with. */
export type Byline = (remark: Remark) => { author: string; date: Date }

/** An imported remark names its Word author, then who imported it. */
export const remarkAuthor = (remark: Remark, byline: Byline): string =>
  remark.word?.author ? `${remark.word.author} (${byline(remark).author})` : byline(remark).author

export type ExportThread = {
  id: EventId
  /** Null when the commented text has been deleted. */
  range: { from: TextPosition; to: TextPosition } | null
  quote: string
  resolved: boolean
  comments: (ReturnType<Byline> & { text: string })[]
}

/** A script may post a suggestion without the words around its quote. It gets today's, so that whole figures are shown. */
export function withContexts<T extends Pick<Thread, 'anchor' | 'suggestion' | 'base'>>(
  doc: Y.Doc,
  threads: readonly T[],
): T[] {
  return threads.map((thread) => {
    const { anchor, suggestion, base } = thread
    if (suggestion === undefined || base || anchor === null || anchor.before + anchor.after !== '')
      return thread
    const source = passagesOfDoc(doc)
    const place = anchorResolver(doc, source)(anchor)
    if (place.kind !== 'range' || place.changed) return thread
    return { ...thread, anchor: { ...anchor, ...anchorContextOf(source.passages, place) } }
  })
}

/** Resolves each thread's anchor against the current text. */
export function locateThreads(doc: Y.Doc, threads: readonly Thread[], byline: Byline): ExportThread[] {
  const source = passagesOfDoc(doc)
  const placeOf = anchorResolver(doc, source)
  const counts = new Map<BlockId, number>()
  const paragraphs = source.passages.map(({ block }) => {
    const paragraph = counts.get(block) ?? 0
    counts.set(block, paragraph + 1)
    return { block, paragraph }
  })
  const range = (from: Spot, to: Spot): ExportThread['range'] => {
    const [first, last] = [paragraphs[from.passage], paragraphs[to.passage]]
    if (first === undefined || last === undefined) return null
    return { from: { ...first, offset: from.offset }, to: { ...last, offset: to.offset } }
  }
  const locate = ({ anchor, patch }: Thread): ExportThread['range'] => {
    if (anchor === null) return null
    const place = placeOfBlocks(source.passages, movedBy(patch)) ?? placeOf(anchor)
    if (place.kind === 'orphan') return null
    if (place.kind === 'range') return range(place.from, place.to)
    const { passage } = place
    const last = place.kind === 'month' ? place.last : passage
    return range({ passage, offset: 0 }, { passage: last, offset: source.passages[last]?.text.length ?? 0 })
  }
  return threads.map((thread) => ({
    id: thread.id,
    range: locate(thread),
    quote: thread.anchor?.quote ?? '',
    resolved: thread.resolved,
    comments: [thread, ...thread.replies].flatMap((remark) =>
      remark.text === null
        ? []
        : [{ ...byline(remark), author: remarkAuthor(remark, byline), text: remark.text }],
    ),
  }))
}
