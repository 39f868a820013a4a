/** An entry's cells in the task table. Each has the author's words, unless a heading or a correction gives the value. */
import { isBlankValue, withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { budgetWords, type BudgetEntry } from '../budget/total.ts'
import type { Cells } from '../reader/matchRows.ts'
import { trimTrailing } from '../reader/text.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { numericDates, parseQuantity, parseTime } from '../reader/values.ts'
import { formatMonths, showAmount } from '../render/notes.ts'

type Lang = Plan['lang']

export type { Cells }

const ALL: Record<Lang, string> = { 'zh-Hans': '全部', 'zh-Hant': '全部', en: 'all' }

const unlessBlank = (words = ''): string => (isBlankValue(words) ? '' : words)

/** A time limit, or a bound that excludes its figure. */
const NOT_UP_TO = /^(?:within|under|below|fewer|less|<(?!=))/iu

/** Whether an English figure and its noun would misstate a target: "within 5 working days" is not "up to 5 days". */
function needsWords({ comparator, value, unit, quote }: Goal, written: string): boolean {
  if (!/^[a-z]/iu.test(unit ?? '') || parseQuantity(written)?.comparator !== comparator) return false
  const isUpperLimit = comparator === '<='
  if (isUpperLimit && NOT_UP_TO.test(written)) return true
  if (!/\d [a-z-]+ [a-z]/iu.test(written) || written.replaceAll(',', '').includes(`${value} ${unit}`))
    return false
  // "12 school weeks" is not 12 weeks. A target that the sentence has is printed there in full.
  return isUpperLimit || (/(?:hour|day|week)s$/u.test(written) && !withoutLabelled(quote).includes(written))
}

function targetOf(goal: Goal, lang: Lang): string {
  const { comparator, value, valueMax, unit, per, change, strict, targetEntered, words, fixed } = goal
  const written = fixed.includes('value') ? undefined : words?.target
  if (comparator === 'zero') return written ?? '0'
  if (value === null) return written ?? (comparator === 'all' ? ALL[lang] : '')
  if (written !== undefined && (per || change || strict || targetEntered || needsWords(goal, written)))
    return written
  // Prose may state the bound apart from the figure.
  const bound = comparator === 'all' ? '=' : comparator
  return showAmount({ comparator: bound, value, valueMax, unit: unit ?? '' }, lang)
}

function timeOf(entry: BudgetEntry, lang: Lang): string {
  const { month = null, part = null } = 'task' in entry ? { part: entry.part } : (entry.deadline ?? {})
  const numbers = 'task' in entry ? entry.months : month === null ? [] : [month]
  const [due, time] = [unlessBlank(entry.words?.due), entry.time ?? '']
  const said = parseTime(due, { isEnglish: lang === 'en' })
  // The month that was picked for marked words is no correction of a date in that month.
  const isPicked = isMarked(entry) && said?.months?.join() === numbers.join()
  if (!isPicked && ['months', 'part', 'deadline'].some((field) => entry.fixed.includes(field)))
    return formatMonths(numbers, part, lang)
  const frequency = 'task' in entry ? (entry.recurrence?.text ?? '') : ''
  // Only the plan knows the order of 11/5/2027.
  const isNumeric = numericDates(due).length > 0
  // 3月8日 may be only the reader's form of 2027-03-08.
  const isInDue = due.includes(time) || said?.time === time || isNumeric
  const own = (isInDue ? [due] : time.includes(due) ? [time] : [due, time]).filter(
    (words) => !frequency.includes(words),
  )
  // 8日 and 下午3点 take their month from the heading.
  const hasMonth = isNumeric || own.some((words) => parseTime(words)?.months)
  const months = formatMonths(numbers, own.includes(due) && said?.part ? null : part, lang)
  return (hasMonth ? own : [months, ...own]).filter(Boolean).join(' ')
}

function frequencyOf({ recurrence, words, fixed }: MonthlyItem): string {
  return (fixed.includes('recurrence') ? undefined : words?.frequency) ?? recurrence?.text ?? ''
}

/** A copied sentence may be broken anywhere, and Chinese needs no space there. */
export const onOneLine = (text: string): string =>
  text.replace(/(?<=\p{Script=Han})\n+(?=\p{Script=Han})/gu, '').replace(/\n+/gu, ' ')

/** `blockText` is given for a goal that is all of its block. */
export function cellsOf(entry: BudgetEntry, lang: Lang, blockText?: string): Cells {
  const { owners, words, fixed, quote, title } = entry
  const isItem = 'task' in entry
  const sentence = trimTrailing(withoutLabelled(blockText ?? ''), '。.；;')
  return {
    title: onOneLine(sentence || title || withoutLabelled(isItem ? entry.task : quote) || quote),
    target: isItem ? '' : unlessBlank(targetOf(entry, lang)),
    time: timeOf(entry, lang),
    frequency: isItem ? unlessBlank(frequencyOf(entry)) : '',
    owners:
      owners.join(lang === 'en' ? ', ' : '、') ||
      (fixed.includes('owners') ? '' : unlessBlank(words?.owners)),
    budget: unlessBlank(budgetWords(entry, lang)),
  }
}
