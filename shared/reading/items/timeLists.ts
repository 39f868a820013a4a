import type { Part } from '../../plan/plan.ts'
import { clausesOf, type Span } from '../phrases/clauses.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { itemOf, type ItemReading, trimTask } from './items.ts'
import { markerLength } from './proseTask.ts'

const SHARED_OUT = /分别|分別/u

/** 4月知识竞赛、10月技能比武: as many things as times, each behind its own; null where that is not what the words say. */
export function itemsOfTimeList(
  words: string,
  times: readonly (Span & { months: number[]; part: Part | null; isLoose: boolean })[],
): ItemReading[] | null {
  const isList =
    times.length > 1 &&
    times.every(
      ({ start, isLoose }, index) =>
        !isLoose && (index === 0 ? /^$|[：:]$/u : /[^、]{4}、$/u).test(words.slice(0, start)),
    )
  if (!isList) return null
  return times.map(({ start, end, months, part }, index) => {
    const until = times[index + 1]?.start ?? words.length
    const thing = words.slice(end, until)
    const item = itemOf(thing, { months, part, columns: [] })
    return { ...item, months, part, task: trimTask(thing), start, end: until }
  })
}

/** 五一和国庆期间分别举办A和B: as many things as times, one each; null where that is not what the words say. */
export function respectiveItems(
  words: string,
  times: readonly (Span & { months: number[] })[],
): ItemReading[] | null {
  const [time] = times
  const match = SHARED_OUT.exec(toSimplified(words))
  if (match === null || times.length !== 1 || time === undefined || time.months.length < 2) return null
  const at = match.index + match[0].length
  // 组织两次义诊，分别安排在4月和10月: one task in all the months.
  if (time.start > match.index) {
    const item = itemOf(words, { months: [], part: null, columns: [] })
    return [
      {
        ...item,
        months: time.months,
        task: trimTask(words.slice(markerLength(words), match.index)) || item.task,
      },
    ]
  }
  const verb = words.slice(at, at + 2)
  const things = clausesOf(words.slice(at + 2), 'sentence')[0]
  if (things === undefined) return null
  const parts = words.slice(at + 2, at + 2 + things.end).split(/和|以及|与|及/u)
  if (parts.length !== time.months.length) return null
  return parts.map((part, index) => ({
    ...itemOf(part, { months: [], part: null, columns: [] }),
    months: time.months.slice(index, index + 1),
    task: trimTask(`${verb}${part}`),
    start: time.start,
    end: at + 2 + things.end,
  }))
}
