/** A stored anchor never starts or ends with a space, but a program's quote may. */

/** The words from `from` to `to` of a block's text, and what is to stand in their place. */
export type WordingReplacement = { from: number; to: number; wording: string }

const WORD_BEFORE = /(?:[\p{sc=Latin}\d]{1,30}|\S)[^\S\n]*$/u
const WORD_AFTER = /^[^\S\n]*(?:[\p{sc=Latin}\d]{1,30}|\S)/u
/** How far a neighbouring word is looked for, in UTF-16 units. */
const REACH = 200

/**
 * The same edit on words with no space at either end. Spaces that the wording keeps are left out: " and" → " or" becomes
 * "and" → "or". One that it changes brings the next word in: " and" → "," becomes "hall and" → "hall,". At the start or
 * end of a line there is no such word, so a space there stays.
 */
export function withoutEdgeSpaces(
  text: string,
  { from, to, wording }: WordingReplacement,
): WordingReplacement {
  const isSpace = (at: number): boolean => from < to && /\s/u.test(text.charAt(at))
  if (text.slice(from, to).trim() !== '') {
    for (; isSpace(from) && wording.startsWith(text.charAt(from)); from++) wording = wording.slice(1)
    for (; isSpace(to - 1) && wording.endsWith(text.charAt(to - 1)); to--) wording = wording.slice(0, -1)
  }
  const before = (isSpace(from) && WORD_BEFORE.exec(text.slice(0, from).slice(-REACH))?.[0]) || ''
  const after = (isSpace(to - 1) && WORD_AFTER.exec(text.slice(to, to + REACH))?.[0]) || ''
  from -= before.length
  to += after.length
  while (isSpace(from)) from++
  while (isSpace(to - 1)) to--
  return { from, to, wording: before + wording + after }
}
