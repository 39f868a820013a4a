import { type MarkType, type Mark, marksOf, NO_MARK_TYPES } from '#shared/plan/blocks/marks.ts'

/**
 * The marks of each non-whitespace UTF-16 unit of a line. Whitespace is skipped because pasting normalises it later.
 */
export type CharMarks = readonly (readonly MarkType[])[]

const isSpace = (unit: string | undefined): boolean => unit === undefined || /\s/u.test(unit)

/** Converts to ranges, aligned from the end because a leading number may have been added or removed. */
export function marksFromChars(words: string, ink: CharMarks): Mark[] {
  if (ink.every((looks) => looks.length === 0)) return []
  const looks: (readonly MarkType[])[] = []
  let next: readonly MarkType[] = NO_MARK_TYPES
  let left = ink.length
  for (let at = words.length - 1; at >= 0; at--) {
    const before = ink[left - 1] ?? NO_MARK_TYPES
    if (isSpace(words[at])) looks[at] = before === next ? next : NO_MARK_TYPES
    else {
      left -= 1
      next = before
      looks[at] = before
    }
  }
  return marksOf(looks)
}
