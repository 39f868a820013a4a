/**
 * Among equal words, the text alone may not show which are a comment's own. The page that edits knows, and where the
 * search would go wrong, it stores a correction among the plan's verdicts. A correction holds no words.
 */
import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/hash.ts'
import { type ResolvedAnchor, resolveAnchor } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import type { SearchText } from './findQuote.ts'
import { endsWith, type Occurrence, occurrencesOf } from './occurrences.ts'
import type { SpotSpan } from './passages.ts'
import { readVerdicts } from './verdicts.ts'

const COMMENTED = 'commented '

export const isCorrection = (key: string): boolean => key.startsWith(COMMENTED)

export const correctionsOf = (doc: Y.Doc): string[] =>
  Object.keys(readVerdicts(doc) ?? {}).filter(isCorrection)

/** The start of the keys of one anchor's corrections. */
export const correctionPrefix = ({ from, to }: Anchor): string =>
  `${COMMENTED}${hashOf(`${from} ${to}`).toString(36)}_`

/** The key which says that `one` of `all` occurrences is, or is not, the comment's own. */
export function correctionKey(
  anchor: Anchor,
  all: readonly Occurrence[],
  one: Occurrence,
  isOwn: boolean,
): string {
  const index = all.filter(({ block }) => block === one.block).indexOf(one)
  return `${correctionPrefix(anchor)}${hashOf(one.block).toString(36)}_${index}_${isOwn ? 'own' : 'other'}`
}

/** `resolveAnchor`, with the anchor's corrections applied. */
export function resolveCorrected(
  text: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
  corrections: readonly string[],
): ResolvedAnchor {
  const prefix = correctionPrefix(anchor)
  const keys = corrections.filter((key) => key.startsWith(prefix))
  const all = keys.length === 0 ? [] : occurrencesOf(text, anchor)
  const named = (isOwn: boolean): Occurrence[] =>
    all.filter((one) => keys.includes(correctionKey(anchor, all, one, isOwn)))
  // Two members who worked apart may each have named one.
  const [own, second] = named(true)
  if (own && !second) return { kind: 'range', block: own.block, from: own.from, to: own.to, changed: false }
  const others = named(false)
  return resolveAnchor(text, anchor, held, (span) => others.some((one) => endsWith(one, span)))
}
