import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { type Attrs, changedKeys, HARD_BREAK, sameValue } from './node.ts'

const Marks = z.record(z.string(), z.unknown())

// The editor writes a link's null attributes and an import does not; both must compare equal.
const canonical = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(
        Object.entries(value)
          .filter(([, inner]) => inner !== null && inner !== undefined)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([key, inner]) => [key, canonical(inner)]),
      )
    : value

export function encodeMarks(marks: Attrs): string {
  const json = JSON.stringify(canonical(marks))
  return json === '{}' ? '' : json
}

export const decodeMarks = (marks: string): Record<string, unknown> => parseUntrustedJson(Marks, marks) ?? {}

/** Three-way merge of one character's marks; null if the sides changed one mark differently. */
export function mergeMarks(base: string, ours: string, theirs: string): string | null {
  if (ours === base || ours === theirs || theirs === HARD_BREAK) return theirs
  if (theirs === base || ours === HARD_BREAK) return ours
  const [original, own, result] = [decodeMarks(base), decodeMarks(ours), decodeMarks(theirs)]
  for (const name of changedKeys(original, own)) {
    if (!sameValue(result[name], original[name]) && !sameValue(result[name], own[name])) return null
    result[name] = own[name]
  }
  return encodeMarks(result)
}
