import type { UserId } from '#shared/plan/ids.ts'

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

/** The colour of a person's caret and avatar, the same on every device. */
export function colourOf(user: UserId): string {
  let sum = 0
  for (const char of user) sum = (sum * 31 + (char.codePointAt(0) ?? 0)) % 9973
  return COLOURS[sum % COLOURS.length] ?? COLOURS[0]
}
