/** A stretch of a text, UTF-16 offsets, ends trimmed of white space. */
export type Span = { start: number; end: number }

/** What may end a sentence, or a clause. */
const ENDS = { sentence: /[。；;！？!?\n.]/gu, comma: /[。；;！？!?\n.，,]/gu }

const COMMA = /[，,]/u

/** The span without the white space at its ends. */
export function trimSpan(text: string, { start, end }: Span): Span {
  let from = start
  let to = end
  while (from < to && /\s/u.test(text[from] ?? '')) from += 1
  while (to > from && /\s/u.test(text[to - 1] ?? '')) to -= 1
  return { start: from, end: to }
}

/** The sentences (split at 。；and line ends) or comma clauses of a text, without the sign that ends them. */
export function clausesOf(text: string, at: 'sentence' | 'comma'): Span[] {
  const spans: Span[] = []
  let from = 0
  const add = (end: number): void => {
    const span = trimSpan(text, { start: from, end })
    if (span.end > span.start) spans.push(span)
    from = end + 1
  }
  for (const { 0: sign, index } of text.matchAll(ENDS[at])) {
    // 7,000: a comma before three digits does not end a clause; one before 4月 does.
    const isInNumber =
      sign === ',' &&
      /\d/u.test(text[index - 1] ?? '') &&
      /^\d{3}(?!\d)/u.test(text.slice(index + 1, index + 5))
    // 7:00-7:30，4:00-4:30: nor does one between two times of day.
    const isInTimes =
      COMMA.test(sign) &&
      /\d[:：]\d\d$/u.test(text.slice(Math.max(0, index - 4), index)) &&
      /^\d{1,2}[:：]\d\d/u.test(text.slice(index + 1, index + 6))
    if (!isInNumber && !isInTimes && (sign !== '.' || isFullStop(text, index))) add(index)
  }
  add(text.length)
  return spans
}

/** So much may stand in brackets that belong to the sentence before them. */
const LONGEST_ASIDE = 80
const OPEN = /[（(][^（）()\n]*$/u
const CLOSED = /^[^（(\n]*[)）]/u

/** The sentences of a text; none ends within short brackets (…（责任人：王红；完成时间：6月）). */
export function sentencesIn(text: string): Span[] {
  const spans: Span[] = []
  for (const span of clausesOf(text, 'sentence')) {
    const last = spans.at(-1)
    const isOpen =
      last !== undefined &&
      OPEN.test(text.slice(Math.max(last.start, last.end - LONGEST_ASIDE), span.start)) &&
      CLOSED.test(text.slice(span.start, span.start + LONGEST_ASIDE))
    if (isOpen) last.end = span.end
    else spans.push(span)
  }
  return spans
}

/** A full stop: after an English word, before a capital or the end, not in 3.5 or p.m.; or between Han words, where a text has no 。. */
const isFullStop = (text: string, at: number): boolean => {
  const before = text[at - 1] ?? ''
  const behind = text.slice(at + 1, at + 4)
  if (before === '%' && /^\p{Script=Han}/u.test(behind)) return true
  return /[a-z\d)%]/u.test(before)
    ? text[at - 2] !== '.' &&
        !ABBREVIATED.test(text.slice(Math.max(0, at - 5), at)) &&
        /^(?:\s+[A-Z]|\s*$)/u.test(behind)
    : HAN_BEFORE.test(before) && HAN_BEHIND.test(behind)
}
/** St. Mary’s, Dr. Lee. */
const ABBREVIATED = /\b(?:St|Mr|Mrs|Ms|Dr|Prof|Rev|No|vs)$/u
const HAN_BEFORE = /[\p{Script=Han}”"》）]/u
const HAN_BEHIND = /^\s*(?:$|[\p{Script=Han}“"《（])/u

/** The text without white space and these signs at its end. (A pattern with +$ would look at each run of spaces again from every place in it.) */
export function trimTrailing(text: string, signs: string): string {
  let end = text.length
  while (end > 0 && (signs.includes(text[end - 1] ?? '') || /\s/u.test(text[end - 1] ?? ''))) end -= 1
  return text.slice(0, end)
}

const UNDERTAKES =
  /^[“「](?:新建|新增|新|建成|改建|改造|升级|培训|培育|帮扶|慰问|资助|开展|举办)[^”」]{0,8}\d+(?=\p{Script=Han})/u

const NONE = /^.零(?:.|\p{Script=Han}{2,4}.)$/u

const QUOTED = /[“「『《‘]([^“”「」『』《》‘’\n]{1,80})[”」』》’]|"([^"\n]{1,80})"/gu

/**
 * The text with what stands in quotation marks and book title marks blanked out, offsets unchanged: what
 * has a name there (“六个一”工程, 《三年规划》) states no figure and no date.
 */
export const maskQuoted = (text: string): string =>
  text.replace(QUOTED, (quoted) =>
    // “零”事故 and “零事故” name nothing; “新建20家驿站”项目 says what is to be done.
    NONE.test(quoted) || UNDERTAKES.test(quoted)
      ? quoted
      : `${quoted[0]}${'＊'.repeat(quoted.length - 2)}${quoted.at(-1) ?? ''}`,
  )
