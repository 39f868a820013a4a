/** Each verdict is a key of the `front` map, so that answers given at the same time all survive a merge. */
import type * as Y from 'yjs'
import { Verdicts } from '#shared/plan/verdicts.ts'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const PREFIX = 'verdict.1.'

export const isVerdictKey = (key: string): boolean => key.startsWith(PREFIX)

export function writeVerdicts(doc: Y.Doc, verdicts: Verdicts): void {
  for (const [key, verdict] of Object.entries(verdicts)) doc.getMap(FRONT).set(PREFIX + key, verdict)
}

/** Skips unreadable ones. Undefined if there are none. */
export function readVerdicts(doc: Y.Doc): Verdicts | undefined {
  const entries = [...doc.getMap(FRONT).entries()]
    .filter(([key]) => isVerdictKey(key))
    .flatMap(([key, value]) =>
      Object.entries(Verdicts.safeParse({ [key.slice(PREFIX.length)]: value }).data ?? {}),
    )
  return entries.length === 0
    ? undefined
    : Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
