/** The values that the reader took from words which may mean something else. A correction leaves such words as they are. */
import { startsWithAction } from '../items/workWords.ts'
import { toSimplified } from '../text/toSimplified.ts'
import type { Span } from '../text/clauses.ts'

/** "An advert in the Weekly News": the frequency's word starts a proper name. */
export const isGuessedFrequency = (text: string, { start, end }: Span): boolean =>
  /^\p{Ll} \p{Lu}\p{Ll}+ \p{Lu}\p{Ll}$/u.test(text.slice(Math.max(0, start - 2), end + 3))

/** 红五月歌会, 五月的鲜花, "the May Ball": a bare month that qualifies a noun, with no preposition to make it a time. */
export function isTimeInName(text: string, { start, end }: Span): boolean {
  const [before = '', words = '', after = ''] = [
    text.slice(Math.max(0, start - 8), start),
    text.slice(start, end),
    text.slice(end, end + 8),
  ].map((part) => toSimplified(part))
  if (/^\p{Lu}\p{Ll}+$/u.test(words))
    return /^ \p{Lu}\p{Ll}/u.test(after) && /\b(?:the|an?|our|for) \S+$/iu.test(before + words)
  return (
    /^[一二三四五六七八九十]{1,2}月$/u.test(words) &&
    /^\p{Script=Han}/u.test(after) &&
    !startsWithAction(after) &&
    (/\p{Script=Han}(?<![于在到至从自年拟定是])$/u.test(before) ||
      (before === '' && /^的(?![第最])/u.test(after)))
  )
}
