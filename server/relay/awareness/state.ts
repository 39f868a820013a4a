import { z } from 'zod'
import type { UserId } from '#shared/plan/ids.ts'
import { Caret } from './caret.ts'

/** Each has 4.5:1 contrast with white text. The caret extension requires six hex digits. */
const COLOURS = [
  '#b3261e',
  '#1f5a96',
  '#1e6b3a',
  '#7a3e9d',
  '#8a5300',
  '#00696f',
  '#9c2b6b',
  '#4b5bb5',
] as const

/** A person's caret colour, the same on every device. */
export function colourOf(user: UserId): string {
  let sum = 0
  for (const char of user) sum = (sum * 31 + (char.codePointAt(0) ?? 0)) % 9973
  return COLOURS[sum % COLOURS.length] ?? COLOURS[0]
}

export type User = { id: UserId; name: string }
/** A stock client may use `cursor` for something else: keep its state and drop the caret (RULES W13). */
const State = z.looseObject({ cursor: Caret.nullish().catch(null) }).nullable()

/** The state as JSON with the session's name and colour, or null if it is invalid. */
export function stampedState(json: string, user: User): string | null {
  let parsed: unknown
  try {
    parsed = JSON.parse(json)
  } catch {
    // The caller closes this connection as malformed.
    return null
  }
  const state = State.safeParse(parsed)
  if (!state.success) return null
  if (state.data === null) return 'null'
  return JSON.stringify({ ...state.data, user: { id: user.id, name: user.name, color: colourOf(user.id) } })
}
