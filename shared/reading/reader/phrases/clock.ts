import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { joinLines, type SourceLine } from '../text/lines.ts'
import { pattern, words } from '../text/patterns.ts'
import { isDetailLine } from './details.ts'

/** Times of day (下午4:20-5:00), and lines that hold nothing else. */

const WEEKDAY = /(?:双|单|每)?(?:周|星期)[一二三四五六日末天]?/u
const DAY_PART = words`早上 上午 下午 晚上? 中午`
const TIME = /\d{1,2}[:：]\d{2}/u
const END_TIME = pattern`\s?[-—–~～至]\s?${TIME}`
/** Any further ranges after a time: 7:00-7:30、4:00-4:30. */
const MORE_TIMES = pattern`(?:[、，,和及与]${DAY_PART}?\s?${TIME}${END_TIME}(?![\d:：]))*`
/** 7:30 alone may be a ratio, so a time needs a part of the day or an end. */
const CLOCK = pattern`
  ${WEEKDAY}?(?:${DAY_PART}\s?${TIME}${END_TIME}?|(?<![\d:：])${TIME}${END_TIME}(?![\d:：]))${MORE_TIMES}`

/** The first group of times of day in a text, with its weekday. */
export const clockIn = (text: string): string | null => CLOCK.exec(text)?.[0] ?? null

const DAYS = /每[天日晚]|(?:双|单|每)?(?:周|星期)[一二三四五六日末天至到、]{0,6}/u
const TIME_LINE = pattern`^[（(]?${DAYS}?\s?${DAY_PART}?\s?${TIME}${END_TIME}?${MORE_TIMES}[)）]?[。；;]?$`
const MAX_TIME_LINE = 30

const isTimeLine = (line: string): boolean => line.length <= MAX_TIME_LINE && TIME_LINE.test(line)

/** A task without the last lines that only give a time of day or a labelled detail. */
export function withoutDetailLines(task: string): string {
  const lines = task.split('\n')
  const last = lines.findLastIndex(
    (line) =>
      !isTimeLine(line.trim()) && !isDetailLine(line.trim()) && !isFieldLine(line) && line.trim() !== '',
  )
  return last === lines.length - 1
    ? task
    : lines
        .slice(0, Math.max(0, last) + 1)
        .join('\n')
        .trimEnd()
}

/** Joins a line that only gives a time of day to the numbered task above it (1、晨跑). */
export function joinTimeLines(lines: readonly SourceLine[]): readonly SourceLine[] {
  const result: SourceLine[] = []
  for (const line of lines) {
    const last = result.at(-1)
    const isTask =
      last !== undefined && (typedNumber(last.text)?.level ?? 0) > 2 && !/[：:]$/u.test(last.text)
    if (isTask && isTimeLine(line.text)) result[result.length - 1] = joinLines([last, line])
    else result.push(line)
  }
  return result
}
