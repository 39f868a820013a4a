/**
 * Equal words that were written after a comment was made, and so are not among its anchor's `others`. Yjs does not
 * record whether they came before or after the commented words were deleted, so the page that deletes those notes them.
 */
import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { blockOfKey } from '#shared/plan/verdicts.ts'
import type { Anchor } from './anchorSchema.ts'
import { bareQuote, nearSides } from './occurrences.ts'
import type { Passage } from './passages.ts'
import { readVerdicts, writeVerdicts } from './verdicts.ts'

const NOT_COMMENTED = ' notCommented_'

const suffixOf = ({ from, to }: Anchor): string => NOT_COMMENTED + hashOf(`${from} ${to}`).toString(36)

/** Returns a function that adds the noted blocks to an anchor's `others`. Their sides are unknown, so they count as alike. */
export function withLaterOthers(doc: Y.Doc): (anchor: Anchor) => Anchor {
  const keys = Object.keys(readVerdicts(doc) ?? {}).filter((key) => key.includes(NOT_COMMENTED))
  const noted = Map.groupBy(keys, (key) => key.slice(key.indexOf(' ')))
  return (anchor) => {
    const blocks = noted.size === 0 ? undefined : noted.get(suffixOf(anchor))
    if (blocks === undefined) return anchor
    const sides = nearSides(bareQuote(anchor))
    const later = blocks.flatMap((key) => BlockId.safeParse(blockOfKey(key)).data ?? [])
    return { ...anchor, others: [...(anchor.others ?? []), ...later.map((block) => ({ block, ...sides }))] }
  }
}

/** Notes the blocks that had the quote while its own words were still in the block `own`. Returns whether any is new. */
export function noteLaterOthers(
  doc: Y.Doc,
  anchor: Anchor,
  own: BlockId,
  passages: readonly Passage[],
): boolean {
  const { quote } = bareQuote(anchor)
  const equal =
    quote === '' ? [] : passages.filter(({ block, text }) => block !== own && text.includes(quote))
  if (equal.length === 0) return false
  const known = new Set(withLaterOthers(doc)(anchor).others?.map(({ block }) => block))
  const later = equal.filter(({ block }) => !known.has(block))
  doc.transact(() =>
    writeVerdicts(doc, Object.fromEntries(later.map(({ block }) => [block + suffixOf(anchor), 'right']))),
  )
  return later.length > 0
}
