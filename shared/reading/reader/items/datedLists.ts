/** Lines that give their months to the list below them. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isFieldLine, withoutScoped } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { announcesTime } from '../front/front.ts'
import { sectionKind } from '../front/sections.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { isDetailLine } from '../phrases/details.ts'
import { NO_MONTHS } from './readerState.ts'
import { MAX_TASK_MONTHS } from './datedItems.ts'
import { markerLength } from './proseTask.ts'
import { startsWithListMarker } from './routine.ts'
import { LEADING_BULLET } from './schedule.ts'
import { futureStart } from './tense.ts'
import { isAction } from './workWords.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { parseTime, type TimeValue } from '../values/time.ts'

const MAX_LABEL = 80

const timeAlone = (line: string): TimeValue | null =>
  parseTime(
    withoutScoped(line)
      .slice(markerLength(line))
      .replace(/\s?[:：]$/u, ''),
  )

/** MARCH 9, 3月9日（周二）：: the day of a line that is only a day; null for other lines. */
export const dayOfLabel = memoize((line): string | null => timeAlone(line)?.time ?? null)

/** Listening: January – March, 调研摸底（1月—3月）: a name, and months that are set off from it. One day dates an event instead. */
export const monthsOfLabel = memoize((text): readonly number[] => {
  const dates = monthPhrases(text)
  const [first, last] = [dates[0], dates.at(-1)]
  if (first === undefined || last === undefined) return NO_MONTHS
  const months = [...new Set(dates.flatMap((date) => date.months))]
  const [before, after] = [text.slice(0, first.start), text.slice(last.end)]
  const isSetOff =
    before === ''
      ? /^\s?[:：|–—-]/u.test(after)
      : /(?:[:：(（[【,|–—-]\s?| in |(?<! [a-z]{2,6}) )$/u.test(before) && /^[)）\]】]?[:：]?$/u.test(after)
  const isName = !/[。；;]|\d\d|\d[%\p{Script=Han}]/u.test(before + after) && sectionKind(text) !== 'goals'
  const isDay = months.length === 1 && first.time !== null
  // 举办运动会（10月） is the work itself, and its list gives details.
  if (isDay || (months.length === 1 && isAction(before)) || futureStart(toSimplified(text)) !== 0)
    return NO_MONTHS
  return isSetOff && isName && months.length <= MAX_TASK_MONTHS ? months : NO_MONTHS
})

/** The kind of a line's marker: a number's level, or 5 for a bullet; 0 for none. */
export const listDepth = (text: string): number =>
  typedNumber(text)?.level ?? (LEADING_BULLET.test(text) ? 5 : 0)

/** A day with its year, right under the title, says when the plan was made. */
const isDateline = (blocks: readonly Block[], index: number): boolean =>
  blocks[index - 1]?.level === 0 && /\d{4}|年/u.test(blocks[index]?.text ?? '')

/** The months of a heading or line that has a list of work below it; empty for other blocks. */
export function monthsOfList(blocks: readonly Block[], index: number): readonly number[] {
  const [head, next, second] = [blocks[index], blocks[index + 1], blocks[index + 2]]
  if (!head || !next || head.text.length > MAX_LABEL || !(head.level || head.kind === 'paragraph'))
    return NO_MONTHS
  // Under a heading, a line of introduction or a subheading may come first.
  const mayLead = head.level && (next.level ?? 5) > head.level && !startsWithListMarker(next.text)
  const entry = mayLead ? second : next
  if (entry?.kind !== 'paragraph' || listDepth(entry.text) <= listDepth(head.text)) return NO_MONTHS
  const words = entry.text.slice(markerLength(entry.text))
  const label = withoutScoped(head.text).slice(markerLength(head.text))
  if ([words, label].some((text) => isDetailLine(text) || isFieldLine(text))) return NO_MONTHS
  // Below 活动时间, a day dates the event, and not the list that follows it.
  if (dayOfLabel(head.text) !== null && !announcesTime(blocks[index - 1]?.text) && !isDateline(blocks, index))
    return timeAlone(head.text)?.months ?? NO_MONTHS
  // Hold the fair in May: outside a heading, that is a sentence.
  return !head.level && / in [A-Z]/u.test(label) ? NO_MONTHS : monthsOfLabel(label)
}
