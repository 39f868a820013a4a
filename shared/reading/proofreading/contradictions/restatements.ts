/** The sentences that give a row of their own for a task which has one: "Jo is in charge of the book sale on 19 May". */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import type { PlanReading } from '../../reader/read.ts'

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
  return words.slice(words.at(-1)?.length === 1 ? -NAME_LENGTH : -2).join(' ')
}

/** The names that a title starts or ends with, as its subject or its object. */
const namesIn = memoizeWeak((item: MonthlyItem): Set<string> => {
  const words = wordsOf(item)
  const lengths = Array.from({ length: NAME_LENGTH }, (_, at) => at + 1)
  return new Set(
    lengths.flatMap((length) => [words.slice(0, length).join(' '), words.slice(-length).join(' ')]),
  )
})

/** Work in an earlier month, on no set day, may prepare the task: "Book a band for the street party in March". */
function hasOtherDate(item: MonthlyItem, other: MonthlyItem): boolean {
  if (!item.from || !item.to || !other.from || !other.to) return false
  return other.from > item.to || (other.to < item.from && other.from === other.to)
}

/** Each item, with the one sentence that dates it otherwise. A name that more rows have is a series, such as a meeting. */
export function restatementsOf({ plan, sourceOf }: PlanReading): [item: MonthlyItem, other: MonthlyItem][] {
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
    // Two sentences without days are as often two rounds of the same work.
    if (isSentence(item) && !(item.time && other.time)) return []
    if (item.recurrence || other.recurrence || !hasOtherDate(item, other)) return []
    listed.add(other)
    return [[item, other]]
  })
}
