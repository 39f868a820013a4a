import { typedNumber } from '../../plan/numbering.ts'
import { isCutOff } from './cutOff.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { isOwnerLine } from '../phrases/people.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { type Line, type MarkedHeadings, TABLE } from '../lines.ts'
import { isTitle } from '../front/sections.ts'

/** Lines that a copy broke within a sentence: put together again before they are read, and read as one. */

const SENTENCE_END = /[。；;！!？?：:.)）”"』」】|｜]$/u
const BULLET = /^[•·●■◆▪○※☆★*–—\p{Extended_Pictographic}-]/u
/** Narrower lines are not those of running text. */
const NARROWEST = 56
/** So many lines must end at one width in mid-sentence to show at which width a text was wrapped. */
const MIN_WRAPPED_LINES = 3
/** How far the ends of wrapped lines lie apart. */
const RAGGED = 4

/** How wide words are drawn: a Han character is as wide as two letters. */
function widthOf(words: string): number {
  let width = 0
  for (const char of words) width += char > '\u2e7f' ? 2 : 1
  return width
}

const count = (words: string, sign: RegExp): number => words.match(sign)?.length ?? 0
const PAIRS: readonly [RegExp, RegExp][] = [
  [/[（(]/gu, /[）)]/gu],
  [/《/gu, /》/gu],
]
const QUOTES = /[“”"]/gu

/** Whether a bracket or quotation mark that `before` opens is closed in `after`. */
function isOpen(before: string, after: string): boolean {
  if (count(before, QUOTES) % 2 === 1 && count(after, QUOTES) % 2 === 1) return true
  return PAIRS.some(
    ([open, close]) => count(before, open) > count(before, close) && count(after, close) > count(after, open),
  )
}

/** A shorter English line may be a heading. */
const MIN_ENGLISH = 30
/** begin selection of clubs for the: no line ends so that is whole. */
const LEADS_TO_NOUN = / (?:the|an?|of|to|and|for|with|at|on|or|by|from|its|their|our|your)$/u

/** 举办运动会 / 。, 关心外来职工 / 的生活: signs that end something begin no line, nor does a word that only goes on. */
const NO_BEGINNING = /^(?:[。，、；：！？）」』》]|的(?!士))/u
/** …并在月底盘 / 点。, …防暑药 / 品；调整…: the last character or two of a sentence. */
const REST = /^(?:\p{Script=Han}{1,2}[。；]$|(?![另故注但男女])\p{Script=Han}[。；;，,])/u
const MIN_BEFORE_REST = 12

/** …歌会 / （合唱）。2、春游。: what brackets add to the words before them. */
const ASIDE = /^[（(][^（）()\n]{2,40}[)）][。，,；;]/u
/** …。五月份：1、评优。六月份：…: months that run on in one line, so that its end is none. */
const RUNS_ON = /[。；;]\s?(?:[一二三四五六七八九十\d]{1,2}、?){1,2}月份?\s?[:：]/u
const goesOnInMonths = (before: string, after: string): boolean =>
  RUNS_ON.test(before) &&
  !SENTENCE_END.test(before) &&
  typedNumber(after) === null &&
  monthHeadingOf(after) === null

/** Whether a line goes on from the one before it, which is no title. */
const goesOn = (before: string, after: string, isWide: boolean): boolean =>
  looksBroken(before, after, isWide) && !isTitle(before)

/** Whether two lines look like one that was broken; `isWide` says that the one before is as wide as the text is. */
function looksBroken(before: string, after: string, isWide: boolean): boolean {
  if (before === TABLE || after === TABLE) return false
  if (NO_BEGINNING.test(after) || ASIDE.test(after) || goesOnInMonths(before, after)) return true
  if (
    REST.test(after) &&
    typedNumber(after) === null &&
    before.length >= MIN_BEFORE_REST &&
    !SENTENCE_END.test(before)
  )
    return true
  if (/[|｜\t]/u.test(before) || /[|｜\t]/u.test(after)) return false
  const number = typedNumber(after)
  // 发展会员 / 50名: only where a text was wrapped does a figure begin a line.
  if (/^\d/u.test(after) && !(isWide && number === null)) return false
  const own = typedNumber(before)
  if (number !== null)
    return (
      number.level === 1 &&
      isCutOff(before) &&
      after.length > number.text.length &&
      own?.text.length !== before.length
    )
  if (BULLET.test(after) || monthHeadingOf(after) !== null) return false
  if (isOpen(before, after)) return true
  const level = own?.level ?? 4
  // 抓住结合点，促进建设， may be a heading; none ends in 、.
  if (/[，,、]$/u.test(before))
    return (level > 2 || before.endsWith('、')) && before.length >= 8 && !/[，,、]$/u.test(after)
  if (/(?:(?<![单双隔])(?:每|每周|第)|(?<![要能])不)$/u.test(toSimplified(before.slice(-4))))
    return before.length >= 8
  if (before.length >= MIN_ENGLISH && /^[a-z]{2}/u.test(after) && /[A-Za-z,]$/u.test(before)) return true
  if (before.length >= MIN_ENGLISH && LEADS_TO_NOUN.test(before) && /^[A-Za-z]/u.test(after)) return true
  return isWide && !SENTENCE_END.test(before)
}

/** The width at which a text was wrapped; null for a text that was not. */
function wrapOf(lines: readonly Line[]): number | null {
  const widths = lines.map(({ words }) => widthOf(words))
  const widest = widths.reduce((most, width) => Math.max(most, width), 0)
  if (widest < NARROWEST || widest > 2.5 * NARROWEST) return null
  const wrapped = lines.map(
    ({ words }, index) =>
      (widths[index] ?? 0) >= widest - 2 * RAGGED &&
      !SENTENCE_END.test(words) &&
      typedNumber(lines[index + 1]?.words ?? '1、') === null &&
      !BULLET.test(lines[index + 1]?.words ?? ''),
  )
  // Where sentences were broken they also end: a list of lines without full stops is none.
  const last = lines.filter((_, index) => wrapped[index] === false && wrapped[index - 1] === true)
  const ended = last.filter(({ words }) => SENTENCE_END.test(words))
  const isWrapped =
    wrapped.filter(Boolean).length >= Math.max(MIN_WRAPPED_LINES, lines.length / 10) &&
    ended.length * 2 >= last.length
  return isWrapped ? widest - 2 * RAGGED : null
}

/** The lines with those that a copy broke put together; one that a document marks as a heading is whole. */
export function joinWrappedLines(lines: readonly Line[], marked: MarkedHeadings = new Map()): Line[] {
  const wrap = wrapOf(lines)
  const whole: Line[] = []
  let before = ''
  for (const line of lines) {
    const last = whole.at(-1)
    const isWide = wrap !== null && widthOf(before) >= wrap
    const isMarked = marked.has(line.at) || (last !== undefined && marked.has(last.at))
    if (last !== undefined && !isMarked && goesOn(before, line.words, isWide))
      whole[whole.length - 1] = { ...last, words: `${last.words}${line.lead}${line.words}` }
    else whole.push(line)
    before = line.words
  }
  return whole
}

/** A text without the breaks within its sentences, and where each character of it stands in the text. */
export type Unwrapped = { text: string; originalOffset: (place: number) => number }

const BREAK = /\n\s*/gu

/** 买好器材，请来教练 / 指导: whether the second line of a task goes on from the first, and says nothing of its own. */
const goesOnInTask = (before: string, after: string): boolean =>
  before.length >= MIN_IN_TASK &&
  !SENTENCE_END.test(before) &&
  !/[|｜\t]/u.test(before + after) &&
  typedNumber(after) === null &&
  !isOwnerLine(after)
const MIN_IN_TASK = 6

/** Takes the breaks within sentences out of a block's text; others stay. Of what `isTask` alone, and no row of a table, every line that did not end goes on. */
export function unwrap(text: string, isTask = false): Unwrapped {
  if (!text.includes('\n')) return { text, originalOffset: (place) => place }
  const breaks = [...text.matchAll(BREAK)]
  const cuts: { place: number; skipped: number }[] = []
  let words = ''
  let from = 0
  let lineStart = 0
  let skipped = 0
  for (const [index, match] of breaks.entries()) {
    const end = match.index + match[0].length
    const line = text.slice(lineStart, match.index).trimEnd()
    const lineEnd = lineStart + line.length
    const after = text.slice(end, breaks[index + 1]?.index).trimEnd()
    lineStart = end
    if (!goesOn(line, after, widthOf(line) >= NARROWEST) && !(isTask && goesOnInTask(line, after))) continue
    // Latin words are parted by a space.
    const between = /[a-z,;]$/iu.test(line) && /^[a-z]/iu.test(after) ? ' ' : ''
    words += text.slice(from, lineEnd) + between
    skipped += end - lineEnd - between.length
    cuts.push({ place: words.length, skipped })
    from = end
  }
  words += text.slice(from)
  return { text: words, originalOffset: (place) => place + skippedBefore(cuts, place) }
}

/** How many characters were taken out before a place: the last cut that is not behind it says so. */
function skippedBefore(cuts: readonly { place: number; skipped: number }[], place: number): number {
  let low = 0
  let high = cuts.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((cuts[middle]?.place ?? 0) <= place) low = middle + 1
    else high = middle
  }
  return cuts[low - 1]?.skipped ?? 0
}
