/**
 * Reads the anchor corrections in stored plans. Each is a decision that names which of equal words are a comment's own,
 * or says that they are gone. None is written any more, and stored positions (anchorPositions.ts) overrule them.
 */
import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { type ResolvedAnchor, resolveAnchor } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import type { SearchText } from './findQuote.ts'
import { endsWith, type QuoteOccurrence, quoteOccurrences } from './occurrences.ts'
import type { SpotSpan } from './passages.ts'
import type { DecisionAbout } from '#shared/plan/decisions/decision.ts'
import { allAbout } from '#shared/plan/decisions/decisions.ts'
import { readDecisions } from './decisions.ts'

type Correction = DecisionAbout<'anchor'>

export const anchorCorrectionsOf = (doc: Y.Doc): Correction[] => allAbout('anchor', readDecisions(doc))

const nameOf = (all: readonly QuoteOccurrence[], one: QuoteOccurrence): string =>
  `${hashOf(one.block).toString(36)}_${all.filter(({ block }) => block === one.block).indexOf(one)}`

/** `resolveAnchor`, with the anchor's corrections applied. */
export function resolveCorrected(
  text: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
  corrections: readonly Correction[],
): ResolvedAnchor {
  const hash = hashOf(`${anchor.from} ${anchor.to}`).toString(36)
  const stored = corrections.filter((one) => one.anchor === hash)
  const all = stored.length === 0 ? [] : quoteOccurrences(text, anchor)
  const isNamed = (one: QuoteOccurrence, as: Correction['is']): boolean =>
    stored.some(({ is, place }) => is === as && place === nameOf(all, one))
  // Two members who worked apart may each have named one.
  const [own, second] = all.filter((one) => isNamed(one, 'own'))
  if (own && !second) return { kind: 'range', block: own.block, from: own.from, to: own.to, changed: false }
  // Words that are gone can come back in their own block, as by a restore, but are not the occurrence that is named.
  const others = stored.some(({ is }) => is === 'gone')
    ? all.filter((one) => one.block !== anchor.block || isNamed(one, 'gone'))
    : []
  return resolveAnchor(text, anchor, held, (span) => others.some((one) => endsWith(one, span)))
}
