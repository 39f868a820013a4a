/** The sentences that give a row of their own for a task which has one: "Jo is in charge of the book sale on 19 May". */
import { includesDays } from '#shared/plan/calendar/days.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { markerLength } from '../../reader/entries.ts'
import { datesIn, parseTime, placeDates } from '../../reader/values.ts'
import type { BlockSource, PlanReading } from '../../reader/read.ts'
import { cellsOf } from '../../table/cells.ts'
import type { Setting } from './agreement.ts'

/** A name is compared by this many characters, or by two words. A shorter part is too common to tell. */
const NAME_LENGTH = 4

/** The words of a title's first clause, without its date. Short English words link the others, and are left out. */
const wordsOf = memoizeWeak(({ title, task, words }: MonthlyItem): string[] => {
  const undated = (title ?? withoutLabelled(task)).replace(words?.due ?? '', '')
  const clause = /\p{L}[^，,（(]*/u.exec(undated)?.[0] ?? ''
  return clause.toLowerCase().match(/\p{Script=Han}|(?!the\b)\p{Script=Latin}{3,}/gu) ?? []
})

/** The end of a title, which leaves out its verb. */
function nameOf(item: MonthlyItem): string {
  const words = wordsOf(item)
  // 举办运动会 has only three characters after its verb.
  const characters = words.length === NAME_LENGTH + 1 ? NAME_LENGTH - 1 : NAME_LENGTH
  return words.slice(words.at(-1)?.length === 1 ? -characters : -2).join(' ')
}

/** The names that a title starts or ends with, as its subject or its object. With a day, those inside it count too. */
const namesIn = memoizeWeak((item: MonthlyItem): Set<string> => {
  const words = wordsOf(item)
  const names = new Set<string>()
  for (let length = 1; length <= Math.min(NAME_LENGTH, words.length); length++) {
    const starts = item.time && length > 1 ? words.keys() : [0, words.length - length]
    for (const start of starts) names.add(words.slice(start, start + length).join(' '))
  }
  return names
})

/** Work in an earlier month, on no set day, may prepare the task: "Book a band for the street party in March". */
function hasOtherDate(item: MonthlyItem, other: MonthlyItem, { range, conventions }: Setting): boolean {
  const [own = [], stated = []] = [item, other].map((one) => {
    const time = parseTime(cellsOf(one, conventions.isEnglish ? 'en' : 'zh-Hans').time, conventions)
    return placeDates(time?.dates ?? [], range) ?? []
  })
  const [first, last] = [own[0]?.first, stated.at(-1)?.last]
  if (!first || !last || includesDays(own, stated) || includesDays(stated, own)) return false
  return other.time !== null || last.month >= first.month
}

/** A line below a date, or after one (8 May: Book sale), is an entry of a calendar, which may come back to a subject. */
function isCalendarEntry({ block, context }: BlockSource): boolean {
  if (context.stageMonths.length > 0) return true
  const line = block.text.slice(markerLength(block.text))
  const [date] = datesIn(line)
  return date?.start === 0 && /^ ?[:：|\t–—-]/u.test(line.slice(date.end))
}

/** Each item, with the one sentence that dates it otherwise. A name that more rows have is a series, such as a meeting. */
export function restatementsOf(
  { plan, sourceOf }: PlanReading,
  setting: Setting,
): [item: MonthlyItem, other: MonthlyItem][] {
  const isSentence = ({ block }: MonthlyItem): boolean => sourceOf(block)?.block.kind === 'paragraph'
  if (!plan.monthly.some(isSentence)) return []
  const byName = Map.groupBy(
    plan.monthly.flatMap((item) => Array.from(namesIn(item), (name) => ({ name, item }))),
    ({ name }) => name,
  )
  const listed = new Set<MonthlyItem>()
  return plan.monthly.flatMap((item): [MonthlyItem, MonthlyItem][] => {
    const naming = byName.get(nameOf(item)) ?? []
    const other = naming.length === 2 ? naming.find((one) => one.item !== item)?.item : undefined
    if (!other || listed.has(item) || other.block === item.block || !isSentence(other)) return []
    const source = sourceOf(other.block)
    if (source && isCalendarEntry(source)) return []
    // Two sentences without days are as often two rounds of the same work.
    if (isSentence(item) && !(item.time && other.time)) return []
    if (item.recurrence || other.recurrence || !hasOtherDate(item, other, setting)) return []
    listed.add(other)
    return [[item, other]]
  })
}
