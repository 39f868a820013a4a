/** Each verdict is a key of the `front` map, so that answers given at the same time all survive a merge. */
import type * as Y from 'yjs'
import { isSumKey, Verdicts } from '#shared/plan/decisions/verdicts.ts'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const PREFIX = 'verdict.1.'

export const isVerdictKey = (key: string): boolean => key.startsWith(PREFIX)

export const isSumVerdictKey = (key: string): boolean => isVerdictKey(key) && isSumKey(key)

/** A verdict's own key, given its key in the `front` map. */
export const verdictOfKey = (key: string): string => (isVerdictKey(key) ? key.slice(PREFIX.length) : '')

type Values = Readonly<Record<string, unknown>>

/** The values of a `front` map with these verdicts added. */
export const withVerdicts = (front: Values, verdicts: Verdicts): Values => ({
  ...front,
  ...Object.fromEntries(Object.entries(verdicts).map(([key, verdict]) => [PREFIX + key, verdict])),
})

export function writeVerdicts(doc: Y.Doc, verdicts: Verdicts): void {
  for (const [key, verdict] of Object.entries(verdicts)) doc.getMap(FRONT).set(PREFIX + key, verdict)
}

export function removeVerdicts(doc: Y.Doc, keys: readonly string[]): void {
  for (const key of keys) doc.getMap(FRONT).delete(PREFIX + key)
}

/** Skips unreadable ones. Undefined if there are none. */
export const readVerdicts = (doc: Y.Doc): Verdicts | undefined => verdictsIn(doc.getMap(FRONT).entries())

export function verdictsIn(front: Iterable<[string, unknown]>): Verdicts | undefined {
  const entries = [...front]
    .filter(([key]) => isVerdictKey(key))
    .flatMap(([key, value]) =>
      Object.entries(Verdicts.safeParse({ [key.slice(PREFIX.length)]: value }).data ?? {}),
    )
  return entries.length === 0
    ? undefined
    : Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
