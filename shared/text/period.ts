import type * as Y from 'yjs'
import { z } from 'zod'
import { isReadPeriod, PERIOD_KEY, StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { FRONT } from './roots.ts'

const Text = z.string().nullable().catch(null)
const Lenient = z.object({ ...StoredPeriod.shape, from: Text, to: Text, text: Text })

/** Null if the stored value is absent or unreadable. */
export const parsePeriod = (value: unknown): StoredPeriod | null => parseUntrustedJson(Lenient, value)

/** Stores the period, unless the document has it already. */
export function writePeriod(doc: Y.Doc, period: StoredPeriod | null): void {
  const front = doc.getMap(FRONT)
  if (period === null) front.delete(PERIOD_KEY)
  else if (JSON.stringify(parsePeriod(front.get(PERIOD_KEY))) !== JSON.stringify(period))
    front.set(PERIOD_KEY, JSON.stringify(period))
}

/** Of two periods that were stored apart, the one that holds without a conflict. Undefined if writers chose both. */
export function mergePeriods(ours: unknown, theirs: unknown): { value: unknown } | undefined {
  if (followsWords(PERIOD_KEY, ours)) return { value: theirs ?? ours }
  if (followsWords(PERIOD_KEY, theirs)) return { value: ours }
  const [a, b] = [ours, theirs].map(parsePeriod)
  return a?.from === b?.from && a?.to === b?.to ? { value: theirs } : undefined
}

/** Whether a value of the `front` map only follows the words, so that a change of it is no edit of its own. */
export const followsWords = (key: string, value: unknown): boolean =>
  key === PERIOD_KEY && (value === undefined || isReadPeriod(parsePeriod(value)))
