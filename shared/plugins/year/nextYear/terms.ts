/** Moves a plan for a term or half-year to the other half of a year. */
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import { TERM } from '#shared/plan/calendar/halfYear.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Month, Plan } from '#shared/plan/plan.ts'
import type { NodeTextEdit } from './editNodes.ts'
import { printLike, SMALL_NUMBER } from './ordinals.ts'

/** `year` is the calendar year in which it starts. */
export type Term = { year: number; isAutumn: boolean }

const OPPOSITES = [
  '上下',
  '一二',
  '12',
  '春秋',
  ['Spring', 'Autumn'],
  ['Spring', 'Fall'],
  ['spring', 'autumn'],
  ['spring', 'fall'],
]
const MONTHS = new RegExp(
  `${SMALL_NUMBER}(?=(?:\\s?[-—–~～至到、，,]+\\s?${SMALL_NUMBER})*\\s?月)|元(?=月)`,
  'gu',
)
/** What does not simply move by six months. */
const SEASONAL = new RegExp(
  `${SMALL_NUMBER}\\s?月|[春夏秋冬][季游遊节節]|[寒暑][假期]|踏青|清[凉涼明]|防暑|元[旦宵]|端午|中秋|重[阳陽]|[国國][庆慶]|三[·.]?八|五[一四]|[六七八]一|(?:教[师師]|[妇婦]女|[劳勞][动動]|青年|[儿兒]童)[节節]|年[终終末底初]|迎新|[毕畢][业業]|[中高]考`,
  'gu',
)

/** Null unless the plan's name says which half of a year it covers. */
export function termOfPlan(
  { title, period }: Pick<Plan, 'title' | 'period'>,
  firstYear: number,
): Term | null {
  const name = `${period.text ?? ''} ${title ?? ''}`
  const [word] = name.match(TERM) ?? []
  if (word === undefined) return null
  const isSchoolYear = /[学學]年|\d\s?[-—–~～－/]+\s?\d+\s?年?度?第?.[学學]期/u.test(name)
  if (period.from !== null) {
    if (parseMonth(period.to ?? period.from) - parseMonth(period.from) > 8) return null
    return { year: Number(period.from.slice(0, 4)), isAutumn: Number(period.from.slice(5)) >= 7 }
  }
  const isFirst = /[上一1]/u.test(word)
  if (isSchoolYear && /[上下一二12]/u.test(word))
    return { year: firstYear + Number(!isFirst), isAutumn: isFirst }
  return { year: firstYear, isAutumn: !isFirst && !/春|spring/iu.test(word) }
}

/** Turns 上学期 into 下学期, and so on. */
export const otherTerm = (text: string): NodeTextEdit[] =>
  [...text.matchAll(TERM)].map(({ 0: word, index: start }) => {
    const [one, other] = OPPOSITES.find((pair) => pair[0] === word || pair[1] === word) ?? []
    return { start, end: start + word.length, text: (one === word ? other : one) ?? word }
  })

export const otherHalf = (month: Month): Month => ((month + 5) % 12) + 1

/** Moves the months of a month heading by six. */
export const otherMonths = (heading: string): string =>
  heading.replace(MONTHS, (month) => printLike(month, otherHalf(numeralValue(month) ?? 1)))

export const seasonalWord = (text: string): string | undefined => text.match(SEASONAL)?.[0]
