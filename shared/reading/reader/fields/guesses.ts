/** The values that the reader took from words which may mean something else. A correction leaves such words as they are. */
import type { FieldName } from '#shared/plan/fields.ts'
import type { Span } from '../text/clauses.ts'

/** "Quiz (Leeds)": only its brackets make this an owner. */
const isBareName = (before: string, after: string): boolean =>
  /[([] ?$/u.test(before) && /^[,;)\]]/u.test(after)

/** "an advert in the Weekly News": the words start a proper name. */
const startsName = (before: string, words: string, after: string): boolean =>
  /\p{Ll} $/u.test(before) && /^\p{Lu}\p{Ll}+$/u.test(words) && /^ \p{Lu}\p{Ll}/u.test(after)

/** Whether a value's words, which stand under no label, are a guess. */
export function isGuess(text: string, { start, end }: Span, name: FieldName): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 2), start), text.slice(end, end + 3)]
  if (name === 'owners') return isBareName(before, after)
  return name === 'frequency' && startsName(before, text.slice(start, end), after)
}
