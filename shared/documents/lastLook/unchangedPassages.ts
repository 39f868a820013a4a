import type * as Y from 'yjs'
import type { Block } from '#shared/plan/block.ts'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { narrow } from '#shared/plan/numerals.ts'
import type { Answer } from '#shared/record/consultation.ts'
import type { Thread } from '#shared/record/threads.ts'
import { heldSpan, resolveAnchor, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { searchTextOf } from '#shared/text/findQuote.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { monthResolver, monthText, monthWith } from '#shared/text/monthSections.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { digestOf, sectionText } from '#shared/text/sectionText.ts'

/** An accepted comment whose passage still reads as it did. */
export type UnchangedPassage = {
  thread: EventId
  block: BlockId
  isPartly: boolean
  /** What the comment was made on. */
  scope: 'words' | 'section' | 'all'
  comment: string
  quote: string
}

const CORRECTED_FIGURE = /(?:[应應][为為是]|改[为為成]|should be)\s?(\d+(?:\.\d+)?)/u

const figuresIn = (text: string): string[] => narrow(text).match(/\d+(?:\.\d+)?/gu) ?? []

/** Comments that were accepted, wholly or partly, although the text has not followed. */
export function unchangedPassages(
  doc: Y.Doc,
  threads: readonly Thread[],
  answers: ReadonlyMap<EventId, Answer>,
): UnchangedPassage[] {
  const source = passagesOfDoc(doc)
  const search = searchTextOf(source.passages)
  const placeOfMonth = monthResolver(doc, source.passages)
  let blocks: readonly Block[] | undefined
  const isUnchanged = (
    place: Exclude<ResolvedAnchor, { kind: 'orphan' }>,
    anchor: Anchor,
    comment: string,
  ): boolean => {
    if (place.kind === 'range') return !place.changed
    const month = place.kind === 'month' && monthWith(doc, place.block)
    const section = month ? monthText(month) : sectionText((blocks ??= blocksOfDoc(doc).blocks), place.block)
    const wanted = CORRECTED_FIGURE.exec(narrow(comment))?.[1]
    return (
      digestOf(section) === anchor.digest || (wanted !== undefined && !figuresIn(section).includes(wanted))
    )
  }
  return threads.flatMap(({ id, anchor, text, suggestion, patch, accepted }): UnchangedPassage[] => {
    const decision = answers.get(id)?.decision ?? 'rejected'
    if (decision === 'rejected' || anchor === null) return []
    // An applied suggestion may only add blocks or words beside its passage.
    if (accepted && (patch || suggestion?.includes(anchor.quote))) return []
    const place = placeOfMonth(anchor) ?? resolveAnchor(search, anchor, heldSpan(doc, source, anchor))
    const comment = text || suggestion || ''
    if (place.kind === 'orphan' || !isUnchanged(place, anchor, comment)) return []
    const isPartly = decision === 'partly-accepted'
    const isAll = place.kind === 'section' && place.passage === 0
    const scope = place.kind === 'range' ? 'words' : isAll ? 'all' : 'section'
    return [{ thread: id, block: place.block, isPartly, scope, comment, quote: anchor.quote }]
  })
}
