/** The values that the reader took from words which may mean something else. A correction leaves such words as they are. */
import type { Span } from '../text/clauses.ts'

/** "Quiz (Leeds)": only their brackets make these names the owners. */
export function areGuessedOwners(text: string, owners: readonly string[]): boolean {
  const [first, last] = [owners[0], owners.at(-1)]
  if (first === undefined || last === undefined || /\p{Script=Han}/u.test(first)) return false
  return (
    ['(', '['].some((bracket) => text.includes(bracket + first)) &&
    [')', ']', ',', ';'].some((end) => text.includes(last + end))
  )
}

/** "An advert in the Weekly News": the frequency's word starts a proper name. */
export const isGuessedFrequency = (text: string, { start, end }: Span): boolean =>
  /^\p{Ll} \p{Lu}\p{Ll}+ \p{Lu}\p{Ll}$/u.test(text.slice(Math.max(0, start - 2), end + 3))
