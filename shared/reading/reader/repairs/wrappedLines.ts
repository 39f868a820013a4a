/** Hard-wrapped sentences: their lines are joined into one block, and the block is read without the breaks. */
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { cleanedTitle } from '../front/front.ts'
import { isTitle } from '../front/sections.ts'
import { type SourceLine, type MarkedHeadings, TABLE } from '../text/lines.ts'
import { matchesAny, type NamedRule } from '../text/namedRule.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDetailLine } from '../phrases/details.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'

const SENTENCE_END = /[。；;！!？?：:.)）”"』」】|｜]$/u
const BULLET = /^[•·●■◆▪○※☆★*–—\p{Extended_Pictographic}-]/u
const CELL_SEPARATOR = /[|｜\t]/u
/** Running text is wrapped at this display width or more. */
const MIN_WRAP_WIDTH = 56
/** This many lines must end mid-sentence at the same width to show that a text was wrapped. */
const MIN_WRAPPED_LINES = 3
/** How much narrower than the widest line a wrapped line can be. */
const WRAP_TOLERANCE = 8

/** A Han character is as wide as two letters. */
function displayWidth(text: string): number {
  let width = 0
  for (const char of text) width += char > '\u2e7f' ? 2 : 1
  return width
}

/** 五 / 一、五四; 每周 / 二、四: an ending that needs the next line, however that starts. */
const UNFINISHED = /(?:[一二三四五六七八九十、，,（(“「《]|第|周|每|初|和|(?<!参)与|及|或|至|到|为)$/u
/** 范文三: a complete line that ends in a numeral. */
const ENDS_WITH_OWN_NUMBER = /(?:篇|范文|範文|方案|计划|总结|之)[一二三四五六七八九十]{1,3}$/u

/** Whether a line stops so abruptly that a numeral at the start of the next is not a heading number. */
export const endsMidSentence = (text: string): boolean =>
  UNFINISHED.test(toSimplified(text.slice(-4))) &&
  !ENDS_WITH_OWN_NUMBER.test(toSimplified(text.slice(-8))) &&
  // 篇一 is only a label.
  cleanedTitle(text) !== '' &&
  !isTitle(text)

const count = (text: string, sign: RegExp): number => text.match(sign)?.length ?? 0
const BRACKET_PAIRS: readonly [RegExp, RegExp][] = [
  [/[（(]/gu, /[）)]/gu],
  [/《/gu, /》/gu],
]
const QUOTES = /[“”"]/gu

/** Two consecutive lines. */
type LinePair = readonly [above: string, below: string]

function splitsBrackets([above, below]: LinePair): boolean {
  if (count(above, QUOTES) % 2 === 1 && count(below, QUOTES) % 2 === 1) return true
  return BRACKET_PAIRS.some(
    ([open, close]) => count(above, open) > count(above, close) && count(below, close) > count(below, open),
  )
}

const CANNOT_START_LINE = /^(?:[。，、；：！？）」』》]|的(?!士))/u
const BRACKETED_ASIDE = /^[（(][^（）()\n]{2,40}[)）][。，,；;]/u
const INLINE_MONTH_HEADING = /[。；;]\s?(?:[一二三四五六七八九十\d]{1,2}、?){1,2}月份?\s?[:：]/u
const SENTENCE_TAIL = /^(?:\p{Script=Han}{1,2}[。；]$|(?![另故注但男女])\p{Script=Han}[。；;，,])/u
const MIN_BEFORE_TAIL = 12

/** Evidence of a wrap that holds even in a table row, or before a figure. */
export const CERTAIN_WRAPS: readonly NamedRule<LinePair>[] = [
  {
    name: 'closing punctuation or 的 starts the line',
    example: ['关心外来职工', '的生活'],
    matches: ([, below]) => CANNOT_START_LINE.test(below),
  },
  {
    name: 'aside in brackets',
    example: ['1、歌会', '（合唱）。2、春游。'],
    matches: ([, below]) => BRACKETED_ASIDE.test(below),
  },
  {
    name: 'months run on within the line',
    example: ['春游。五月份：评选', '先进班组'],
    matches: ([above, below]) =>
      INLINE_MONTH_HEADING.test(above) &&
      !SENTENCE_END.test(above) &&
      typedNumber(below) === null &&
      monthHeadingOf(below) === null,
  },
  {
    name: 'last characters of a sentence',
    example: ['整理图书室的藏书并在月底盘', '点。'],
    matches: ([above, below]) =>
      SENTENCE_TAIL.test(below) &&
      typedNumber(below) === null &&
      above.length >= MIN_BEFORE_TAIL &&
      !SENTENCE_END.test(above),
  },
]

/** 每 / 月一次, 不 / 少于. */
const DANGLING_PREFIX = /(?:(?<![单双隔])(?:每|每周|第)|(?<![要能])不)$/u
/** …selection of clubs for the */
const DANGLING_ENGLISH = / (?:the|an?|of|to|and|for|with|at|on|or|by|from|its|their|our|your)$/u
/** A shorter English line may be a heading. */
const MIN_ENGLISH_LENGTH = 30

/** `isFull` says that the upper line reaches the width at which the text is wrapped. */
function looksWrapped(above: string, below: string, isFull: boolean): boolean {
  if (above === TABLE || below === TABLE) return false
  if (matchesAny(CERTAIN_WRAPS, [above, below])) return true
  if (CELL_SEPARATOR.test(above) || CELL_SEPARATOR.test(below)) return false
  const number = typedNumber(below)
  // 发展会员 / 50名: a figure continues a sentence only in wrapped text.
  if (/^\d/u.test(below) && !(isFull && number === null)) return false
  const numberAbove = typedNumber(above)
  // 每周 / 二、四训练
  if (number !== null)
    return (
      number.level === 1 &&
      endsMidSentence(above) &&
      below.length > number.text.length &&
      numberAbove?.text.length !== above.length
    )
  if (BULLET.test(below) || monthHeadingOf(below) !== null) return false
  if (splitsBrackets([above, below])) return true
  // 一、抓住结合点，促进建设， can be a heading, but no heading ends in 、.
  if (/[，,、]$/u.test(above))
    return (
      ((numberAbove?.level ?? 4) > 2 || above.endsWith('、')) && above.length >= 8 && !/[，,、]$/u.test(below)
    )
  if (DANGLING_PREFIX.test(toSimplified(above.slice(-4)))) return above.length >= 8
  const isEnglishWrap =
    above.length >= MIN_ENGLISH_LENGTH &&
    ((/^[a-z]{2}/u.test(below) && /[A-Za-z,]$/u.test(above)) ||
      (DANGLING_ENGLISH.test(above) && /^[A-Za-z]/u.test(below)))
  return isEnglishWrap || (isFull && !SENTENCE_END.test(above))
}

const isWrap = (above: string, below: string, isFull: boolean): boolean =>
  looksWrapped(above, below, isFull) && !isTitle(above)

/** Officers meeting May 15, / Prize evening May 22: each line has its own date, so the comma ends an entry. */
const areDatedEntries = (above: string, below: string): boolean =>
  /[，,]$/u.test(above) &&
  !/^\p{Ll}/u.test(below) &&
  !isDetailLine(below) &&
  !splitsBrackets([above, below]) &&
  [above, below].every((line) => datesIn(line).length > 0)

/** The width from which a line of this text is full; null if the text is not hard-wrapped. */
function wrapWidth(lines: readonly SourceLine[]): number | null {
  const widths = lines.map(({ text }) => displayWidth(text))
  const widest = widths.reduce((most, width) => Math.max(most, width), 0)
  if (widest < MIN_WRAP_WIDTH || widest > 2.5 * MIN_WRAP_WIDTH) return null
  const wrapped = lines.map(
    ({ text }, index) =>
      (widths[index] ?? 0) >= widest - WRAP_TOLERANCE &&
      !SENTENCE_END.test(text) &&
      typedNumber(lines[index + 1]?.text ?? '1、') === null &&
      !BULLET.test(lines[index + 1]?.text ?? ''),
  )
  // Wrapped paragraphs end in a full stop; a list of long lines does not.
  const lastLines = lines.filter((_, index) => wrapped[index] === false && wrapped[index - 1] === true)
  const ended = lastLines.filter(({ text }) => SENTENCE_END.test(text))
  const isWrapped =
    wrapped.filter(Boolean).length >= Math.max(MIN_WRAPPED_LINES, lines.length / 10) &&
    ended.length * 2 >= lastLines.length
  return isWrapped ? widest - WRAP_TOLERANCE : null
}

/** Whether the author starts lines in lower case even where nothing runs on. A small letter is then no sign of a wrap. */
const writesLowerCase = (lines: readonly SourceLine[]): boolean =>
  lines.filter(
    ({ lead, text }, at) =>
      /^[a-z]+ /u.test(text) &&
      (/\n\s*\n/u.test(lead) || (lines[at - 1]?.text.length ?? 0) < MIN_ENGLISH_LENGTH),
  ).length > 1

/** Joins the lines of wrapped sentences. A line styled as a heading is never joined. */
export function joinWrappedLines(
  lines: readonly SourceLine[],
  marked: MarkedHeadings = new Map(),
): SourceLine[] {
  const width = wrapWidth(lines)
  const result: SourceLine[] = []
  const isLowerCase = writesLowerCase(lines)
  let above = ''
  for (const line of lines) {
    const last = result.at(-1)
    const isFull = width !== null && displayWidth(above) >= width
    const isMarked = marked.has(line.sourceLine) || (last !== undefined && marked.has(last.sourceLine))
    const below = isLowerCase ? line.text.replace(/^[a-z]/u, (letter) => letter.toUpperCase()) : line.text
    const isJoined = isWrap(above, below, isFull) && (isFull || !areDatedEntries(above, line.text))
    if (last !== undefined && !isMarked && isJoined)
      result[result.length - 1] = { ...last, text: `${last.text}${line.lead}${line.text}` }
    else result.push(line)
    above = line.text
  }
  return result
}

/** A text without its mid-sentence line breaks, and a map from its offsets to those of the original. */
export type Unwrapped = { text: string; originalOffset: (offset: number) => number }

/** An offset in the unwrapped text, and the number of characters removed up to it. */
type Cut = { offset: number; removed: number }

const LINE_BREAK = /\n\s*/gu
const MIN_TASK_LINE = 6

/** 买好器材，请来教练 / 指导: within one task, any unfinished line continues. */
const continuesInTask = (above: string, below: string): boolean =>
  above.length >= MIN_TASK_LINE &&
  !SENTENCE_END.test(above) &&
  !CELL_SEPARATOR.test(above + below) &&
  typedNumber(below) === null &&
  !isDetailLine(below)

/** Removes the mid-sentence breaks from a block's text. `isTask` is for a single task that is not a table row. */
export function unwrap(original: string, isTask = false): Unwrapped {
  if (!original.includes('\n')) return { text: original, originalOffset: (offset) => offset }
  const breaks = [...original.matchAll(LINE_BREAK)]
  const cuts: Cut[] = []
  let text = ''
  let from = 0
  let lineStart = 0
  let removed = 0
  for (const [index, match] of breaks.entries()) {
    const end = match.index + match[0].length
    const above = original.slice(lineStart, match.index).trimEnd()
    const lineEnd = lineStart + above.length
    const below = original.slice(end, breaks[index + 1]?.index).trimEnd()
    lineStart = end
    const isFull = displayWidth(above) >= MIN_WRAP_WIDTH
    if (!isWrap(above, below, isFull) && !(isTask && continuesInTask(above, below))) continue
    const space = /[a-z,;]$/iu.test(above) && /^[a-z]/iu.test(below) ? ' ' : ''
    text += original.slice(from, lineEnd) + space
    removed += end - lineEnd - space.length
    cuts.push({ offset: text.length, removed })
    from = end
  }
  text += original.slice(from)
  return { text, originalOffset: (offset) => offset + removedBefore(cuts, offset) }
}

/** How much the cuts at or before an offset have removed. */
function removedBefore(cuts: readonly Cut[], offset: number): number {
  return cuts[countLeading(cuts, (cut) => cut.offset <= offset) - 1]?.removed ?? 0
}
