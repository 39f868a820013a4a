/** A range of a text in UTF-16 offsets, without white space at its ends. */
export type Span = { start: number; end: number }

const SEPARATORS = { sentence: /[。；;！？!?\n.]/gu, comma: /[。；;！？!?\n.，,]/gu }

const COMMA = /[，,]/u

/** The span without the white space at its ends. */
export function trimSpan(text: string, { start, end }: Span): Span {
  let from = start
  let to = end
  while (from < to && /\s/u.test(text[from] ?? '')) from += 1
  while (to > from && /\s/u.test(text[to - 1] ?? '')) to -= 1
  return { start: from, end: to }
}

/** The sentences (split at 。；and line ends) or comma-separated clauses of a text, without their separators. */
export function clausesOf(text: string, at: 'sentence' | 'comma'): Span[] {
  const spans: Span[] = []
  let from = 0
  const add = (end: number): void => {
    const span = trimSpan(text, { start: from, end })
    if (span.end > span.start) spans.push(span)
    from = end + 1
  }
  for (const { 0: sign, index } of text.matchAll(SEPARATORS[at])) {
    // A thousands separator does not end a clause: 7,000.
    const isInNumber =
      sign === ',' &&
      /\d/u.test(text[index - 1] ?? '') &&
      /^\d{3}(?!\d)/u.test(text.slice(index + 1, index + 5))
    // Nor does a comma between two times of day: 7:00-7:30，4:00-4:30.
    const isInTimes =
      COMMA.test(sign) &&
      /\d[:：]\d\d$/u.test(text.slice(Math.max(0, index - 4), index)) &&
      /^\d{1,2}[:：]\d\d/u.test(text.slice(index + 1, index + 6))
    if (!isInNumber && !isInTimes && (sign !== '.' || isFullStop(text, index))) add(index)
  }
  add(text.length)
  return spans
}

const MAX_BRACKET_LENGTH = 80
const OPEN_BRACKET = /[（(][^（）()\n]*$/u
const CLOSING_BRACKET = /^[^（(\n]*[)）]/u

/** The sentences of a text, not split inside short brackets: …（责任人：王红；完成时间：6月）. */
export function sentencesIn(text: string): Span[] {
  const spans: Span[] = []
  for (const span of clausesOf(text, 'sentence')) {
    const last = spans.at(-1)
    const isInBrackets =
      last !== undefined &&
      OPEN_BRACKET.test(text.slice(Math.max(last.start, last.end - MAX_BRACKET_LENGTH), span.start)) &&
      CLOSING_BRACKET.test(text.slice(span.start, span.start + MAX_BRACKET_LENGTH))
    if (isInBrackets) last.end = span.end
    else spans.push(span)
  }
  return spans
}

/**
 * Whether a point ends a sentence: in English before a capital or the end (not in 3.5 or p.m.), and between
 * Han characters, since some texts use it for 。.
 */
const isFullStop = (text: string, at: number): boolean => {
  const before = text[at - 1] ?? ''
  const after = text.slice(at + 1, at + 4)
  if (before === '%' && /^\p{Script=Han}/u.test(after)) return true
  return /(?:[a-z\d)%]|[A-Z]{2})$/u.test(text.slice(Math.max(0, at - 2), at))
    ? text[at - 2] !== '.' &&
        !ABBREVIATION.test(text.slice(Math.max(0, at - 5), at)) &&
        /^(?:\s+[A-Z]|\s*$)/u.test(after)
    : HAN_BEFORE.test(before) && HAN_AFTER.test(after)
}
/** St. Mary’s, Dr. Lee. */
const ABBREVIATION = /\b(?:St|Mr|Mrs|Ms|Dr|Prof|Rev|No|vs)$/u
const HAN_BEFORE = /[\p{Script=Han}”"》）]/u
const HAN_AFTER = /^\s*(?:$|[\p{Script=Han}“"《（])/u

/** Trims white space and these characters from the end. A pattern with `+$` would take quadratic time. */
export function trimTrailing(text: string, characters: string): string {
  let end = text.length
  while (end > 0 && (characters.includes(text[end - 1] ?? '') || /\s/u.test(text[end - 1] ?? ''))) end -= 1
  return text.slice(0, end)
}

const QUOTED_TARGET =
  /^[“「](?:新建|新增|新|建成|改建|改造|升级|培训|培育|帮扶|慰问|资助|开展|举办)[^”」]{0,8}\d+(?=\p{Script=Han})/u

const QUOTED_ZERO = /^.零(?:.|\p{Script=Han}{2,4}.)$/u

const QUOTED = /[“「『《‘]([^“”「」『』《》‘’\n]{1,80})[”」』》’]|"([^"\n]{1,80})"/gu

/**
 * Replaces the text in quotation marks and book title marks with ＊, keeping offsets. Names (“六个一”工程,
 * 《三年规划》) contain no figures or dates.
 */
export const maskQuoted = (text: string): string =>
  text.replace(QUOTED, (quoted) =>
    // “零”事故, “零事故” and “新建20家驿站”项目 are goals, not names.
    QUOTED_ZERO.test(quoted) || QUOTED_TARGET.test(quoted)
      ? quoted
      : `${quoted[0]}${'＊'.repeat(quoted.length - 2)}${quoted.at(-1) ?? ''}`,
  )
