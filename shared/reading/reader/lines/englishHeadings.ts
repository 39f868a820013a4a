/** English headings that only their shape and their neighbours tell from tasks. */
import type { HeadingLevel } from '#shared/plan/block.ts'
import { typedNumber } from '#shared/plan/numbering.ts'
import { sectionKind } from '../front/sections.ts'
import { isListLine } from '../items/routine.ts'
import { type Line, TABLE } from '../text/lines.ts'
import { datesIn } from '../phrases/dates.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { statesWork } from './lineKinds.ts'
import { endsSchedule } from './scheduleEnds.ts'

/** A few words without punctuation. */
const LABEL = /^[A-Z][\w’'&/-]*(?:,? [\w’'&/-]+){0,7}:?$/u
const TERM =
  /^(?:(?:spring|summer|autumn|fall|winter|first|second|third|michaelmas|lent|easter) (?:term|semester)(?: [\d/–-]{4,9})?|(?:term|semester) (?:\d|one|two|three|four))\s?:?$/iu
const SENTENCE = /^\S+(?: \S+){2,}[.!?]$/u

const isLabel = (text: string): boolean =>
  LABEL.test(text) && datesIn(text).length === 0 && !statesWork(text, false)
const isMonthAlone = (text: string): boolean => monthHeadingOf(text)?.length === text.length

/** 1. Purpose / a paragraph / 2. Social events / a paragraph: a series of labels, each above its own text. */
function numberedHeadings(texts: readonly string[]): number[] {
  const labels = texts.flatMap((text, index) => {
    const number = typedNumber(text)
    const label = text.slice(number?.text.length)
    if (number?.level !== 3 || !isLabel(label)) return []
    const [above = '', below] = [texts[index - 1], texts[index + 1]]
    const isInList =
      typedNumber(below ?? '')?.value === number.value + 1 ||
      (typedNumber(above)?.value === number.value - 1 && sectionKind(label) === 'measures')
    return below === undefined || isInList || isMonthAlone(above) ? [] : { index, value: number.value }
  })
  const found: number[] = []
  let next = labels.find(({ value }) => value === 1)
  while (next !== undefined) {
    const last = next
    const after = (step: number): typeof next =>
      labels.find(({ index, value }) => index > last.index && value === last.value + step)
    found.push(last.index)
    // 1, 2, 4: a section was deleted. The number is skipped only if no label has it.
    next = after(1) ?? after(2)
  }
  return found.length > 1 ? found : []
}

/** Labels after the last month that do not look like its tasks. The first of them ends the schedule. */
function headingsAfterSchedule(lines: readonly Line[], texts: readonly string[]): number[] {
  const months = texts.flatMap((text, index) => (monthHeadingOf(text) === null ? [] : index))
  const [first = 0, last = texts.length] = [months[0], months.at(-1)]
  const hasPlainTasks =
    first === last ||
    texts.slice(first, last).some((text) => !isListLine(text) && !TERM.test(text) && !monthHeadingOf(text))
  const hasSentences = texts.slice(first, last).some((text) => SENTENCE.test(text) && !isListLine(text))
  const found: number[] = []
  for (let index = last + 1; index < texts.length - 1; index++) {
    const [above = '', text = '', below = ''] = texts.slice(index - 1, index + 2)
    if (!isLabel(text) || isMonthAlone(above) || endsSchedule(text) || endsSchedule(above)) continue
    const hasBody = SENTENCE.test(below) || below === TABLE || isListLine(below)
    const isSetOff = /^[^a-z]{5,}$/u.test(text) || /\n\s*\n/u.test(lines[index]?.lead ?? '')
    const isHeading =
      found.length > 0
        ? hasBody || (isSetOff && found.at(-1) !== index - 1)
        : !hasPlainTasks ||
          (hasBody && (isSetOff || (SENTENCE.test(below) && !SENTENCE.test(above) && !hasSentences)))
    if (isHeading) found.push(index)
  }
  return found
}

/** Their levels by line index. `isHeading` says whether another rule makes a line a heading. */
export function englishHeadings(
  lines: readonly Line[],
  titleIndex: number,
  isHeading: (line: Line) => boolean,
): ReadonlyMap<number, HeadingLevel> {
  const texts = lines.map(({ text }) => text)
  const numbered = numberedHeadings(texts)
  const level = lines.slice(titleIndex + 1, numbered[0] ?? 0).some(isHeading) ? 3 : 1
  return new Map<number, HeadingLevel>([
    ...(numbered.length > 0 ? [] : headingsAfterSchedule(lines, texts)).map((index) => [index, 1] as const),
    ...numbered.map((index) => [index, level] as const),
    ...texts.flatMap((text, index) => (TERM.test(text) ? [[index, 2] as const] : [])),
  ])
}
