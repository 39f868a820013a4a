/**
 * Reads the anchor corrections in stored plans. Each is a verdict that names which of equal words are a comment's own,
 * or says that they are gone. None is written any more, and stored positions (anchorPositions.ts) overrule them.
 */
import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/lib/hash.ts'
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

const nameOf = (all: readonly Occurrence[], one: Occurrence): string =>
  `${hashOf(one.block).toString(36)}_${all.filter(({ block }) => block === one.block).indexOf(one)}`

/** `resolveAnchor`, with the anchor's corrections applied. */
export function resolveCorrected(
  text: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
  corrections: readonly string[],
): ResolvedAnchor {
  const prefix = prefixOf(anchor)
  const keys = corrections.flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
  const all = keys.length === 0 ? [] : occurrencesOf(text, anchor)
  // Two members who worked apart may each have named one.
  const [own, second] = all.filter((one) => keys.includes(`own_${nameOf(all, one)}`))
  if (own && !second) return { kind: 'range', block: own.block, from: own.from, to: own.to, changed: false }
  // Words that are gone can come back in their own block, as by a restore, but are not the occurrence that is named.
  const others = keys.some((key) => key.startsWith('gone'))
    ? all.filter((one) => one.block !== anchor.block || keys.includes(`gone_${nameOf(all, one)}`))
    : []
  return resolveAnchor(text, anchor, held, (span) => others.some((one) => endsWith(one, span)))
}
