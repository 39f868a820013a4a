import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import type { ConsultationAnswer } from '#shared/record/consultation.ts'
import type { Thread } from '#shared/record/threads.ts'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { isLineEdited, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { monthText, monthWith } from '#shared/text/monthSections.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { sectionText } from '#shared/text/sectionText.ts'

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

/** Comments that were accepted, wholly or partly, although nobody has edited their line or their section since. */
export function unchangedPassages(
  doc: Y.Doc,
  threads: readonly Thread[],
  answers: ReadonlyMap<EventId, ConsultationAnswer>,
): UnchangedPassage[] {
  const source = passagesOfDoc(doc)
  const placeOf = anchorResolver(doc, source)
  let blocks: readonly Block[] | undefined
  const isUnchanged = (place: Exclude<ResolvedAnchor, { kind: 'orphan' }>, anchor: Anchor): boolean => {
    if (place.kind === 'range') return !place.changed && !isLineEdited(source, place, anchor)
    const month = place.kind === 'month' && monthWith(doc, place.block)
    const section = month ? monthText(month) : sectionText((blocks ??= blocksOfDoc(doc).blocks), place.block)
    return shortHashOf(section) === anchor.digest
  }
  return threads.flatMap(({ id, anchor, text, suggestion, patch }): UnchangedPassage[] => {
    const decision = answers.get(id)?.decision ?? 'rejected'
    if (decision === 'rejected' || anchor === null) return []
    // An accepted suggestion says what the text should be, so disagreements.ts compares the two.
    if (decision === 'accepted' && (suggestion ?? patch) !== undefined) return []
    const place = placeOf(anchor)
    const comment = text || suggestion || ''
    if (place.kind === 'orphan' || !isUnchanged(place, anchor)) return []
    const isPartly = decision === 'partly-accepted'
    const isAll = place.kind === 'section' && place.passage === 0
    const scope = place.kind === 'range' ? 'words' : isAll ? 'all' : 'section'
    return [{ thread: id, block: place.block, isPartly, scope, comment, quote: anchor.quote }]
  })
}
