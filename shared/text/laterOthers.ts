/**
 * Equal words that were written after a comment was made, and so are not among its anchor's `others`. Yjs does not
 * record whether they came before or after the commented words were deleted, so the page that edits notes them.
 */
import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { blockOfKey } from '#shared/plan/verdicts.ts'
import type { Anchor } from './anchorSchema.ts'
import { bareQuote, nearSides } from './occurrences.ts'
import { readVerdicts, writeVerdicts } from './verdicts.ts'

const NOT_COMMENTED = ' notCommented_'

const suffixOf = ({ from, to }: Anchor): string => NOT_COMMENTED + hashOf(`${from} ${to}`).toString(36)

/** Returns a function that adds the noted blocks to an anchor's `others`. Their sides are unknown, so they count as alike. */
export function withLaterOthers(doc: Y.Doc): (anchor: Anchor) => Anchor {
  const keys = Object.keys(readVerdicts(doc) ?? {}).filter((key) => key.includes(NOT_COMMENTED))
  const noted = Map.groupBy(keys, (key) => key.slice(key.indexOf(' '), key.lastIndexOf('_')))
  return (anchor) => {
    const blocks = noted.size === 0 ? undefined : noted.get(suffixOf(anchor))
    if (blocks === undefined) return anchor
    const sides = nearSides(bareQuote(anchor))
    const later = blocks.flatMap((key) => BlockId.safeParse(blockOfKey(key)).data ?? [])
    return { ...anchor, others: [...(anchor.others ?? []), ...later.map((block) => ({ block, ...sides }))] }
  }
}

/** Notes that the quote in these blocks is not the commented one. A block that has it twice is given twice. */
export function noteLaterOthers(doc: Y.Doc, anchor: Anchor, blocks: readonly BlockId[]): boolean {
  const known = Map.groupBy(withLaterOthers(doc)(anchor).others ?? [], ({ block }) => block)
  const keys = [...Map.groupBy(blocks, (block) => block)].flatMap(([block, all]) =>
    all.map((_, at) => `${block}${suffixOf(anchor)}_${at}`).slice(known.get(block)?.length),
  )
  doc.transact(() => writeVerdicts(doc, Object.fromEntries(keys.map((key) => [key, 'right']))))
  return keys.length > 0
}
