/**
 * Among equal words, the text alone may not show which are a comment's own. The page that edits knows, and stores it
 * among the plan's verdicts, where the search goes wrong or a later copy could mislead it. A correction holds no words.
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

/** The keys of all corrections. */
export const correctionsOf = (doc: Y.Doc): string[] =>
  Object.keys(readVerdicts(doc) ?? {}).filter(isCorrection)

const prefixOf = ({ from, to }: Anchor): string => `${COMMENTED}${hashOf(`${from} ${to}`).toString(36)}_`

export function correctionsFor(anchor: Anchor, corrections: readonly string[]): string[] {
  const prefix = corrections.length === 0 ? '' : prefixOf(anchor)
  return corrections.filter((key) => key.startsWith(prefix))
}

const nameOf = (all: readonly Occurrence[], one: Occurrence): string =>
  `${hashOf(one.block).toString(36)}_${all.filter(({ block }) => block === one.block).indexOf(one)}`

/** The comment is on this one of `all` occurrences. */
export const ownKey = (anchor: Anchor, all: readonly Occurrence[], one: Occurrence): string =>
  `${prefixOf(anchor)}own_${nameOf(all, one)}`

/** The comment's words are gone. They can come back in their own block, as by a restore, but are not `other`. */
export const goneKey = (anchor: Anchor, all: readonly Occurrence[] = [], other?: Occurrence): string =>
  `${prefixOf(anchor)}gone${other ? `_${nameOf(all, other)}` : ''}`

/** `resolveAnchor`, with the anchor's corrections applied. */
export function resolveCorrected(
  text: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
  corrections: readonly string[],
): ResolvedAnchor {
  const keys = correctionsFor(anchor, corrections)
  const all = keys.length === 0 ? [] : occurrencesOf(text, anchor)
  // Two members who worked apart may each have named one.
  const [own, second] = all.filter((one) => keys.includes(ownKey(anchor, all, one)))
  if (own && !second) return { kind: 'range', block: own.block, from: own.from, to: own.to, changed: false }
  const others = keys.some((key) => key.startsWith(goneKey(anchor)))
    ? all.filter((one) => one.block !== anchor.block || keys.includes(goneKey(anchor, all, one)))
    : []
  return resolveAnchor(text, anchor, held, (span) => others.some((one) => endsWith(one, span)))
}
