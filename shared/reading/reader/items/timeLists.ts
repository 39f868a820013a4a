/** Sentences that pair several dates with several tasks. */
import type { Part } from '#shared/plan/plan.ts'
import { clausesOf, type Span } from '../text/clauses.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { itemOf, type ItemReading, NO_ITEM_CONTEXT, trimTask } from './items.ts'
import { markerLength } from './proseTask.ts'

/** A time in a sentence. A loose one names no month: it is a festival, quarter, half-year or end of the year. */
export type TimeInSentence = Span & { months: number[]; part: Part | null; isLoose: boolean }

const RESPECTIVELY = /分别|分別/u

/** 4月知识竞赛、10月技能比武: one task after each date; null for any other sentence. */
export function itemsOfTimeList(sentence: string, times: readonly TimeInSentence[]): ItemReading[] | null {
  const isList =
    times.length > 1 &&
    times.every(
      ({ start, isLoose }, index) =>
        !isLoose && (index === 0 ? /^$|[：:]$/u : /[^、]{4}、$/u).test(sentence.slice(0, start)),
    )
  if (!isList) return null
  return times.map(({ start, end, months, part }, index) => {
    const next = times[index + 1]?.start ?? sentence.length
    const task = sentence.slice(end, next)
    const item = itemOf(task, { months, part })
    return { ...item, months, part, task: trimTask(task), start, end: next }
  })
}

/** 五一和国庆期间分别举办A和B: the tasks after 分别, one per month; null for any other sentence. */
export function respectiveItems(sentence: string, times: readonly TimeInSentence[]): ItemReading[] | null {
  const [time] = times
  const match = RESPECTIVELY.exec(toSimplified(sentence))
  if (match === null || times.length !== 1 || time === undefined || time.months.length < 2) return null
  // 组织两次义诊，分别安排在4月和10月: one task in all the months.
  if (time.start > match.index) {
    const item = itemOf(sentence, NO_ITEM_CONTEXT)
    const task = trimTask(sentence.slice(markerLength(sentence), match.index)) || item.task
    return [{ ...item, months: time.months, task }]
  }
  const verbStart = match.index + match[0].length
  const verbEnd = verbStart + 2
  const verb = sentence.slice(verbStart, verbEnd)
  const list = clausesOf(sentence.slice(verbEnd), 'sentence')[0]
  if (list === undefined) return null
  const objects = sentence.slice(verbEnd, verbEnd + list.end).split(/和|以及|与|及/u)
  if (objects.length !== time.months.length) return null
  return objects.map((object, index) => ({
    ...itemOf(object, NO_ITEM_CONTEXT),
    months: time.months.slice(index, index + 1),
    task: trimTask(`${verb}${object}`),
    start: time.start,
    end: verbEnd + list.end,
  }))
}
