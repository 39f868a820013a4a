/** What a whole plan says about how to read its parts. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { ENGLISH_MONTHS, langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { monthsOfPeriod } from '#shared/plan/calendar/occurrences.ts'
import { isReadPeriod, type StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { spellTime } from '../values/time.ts'
import { currencyOf } from './amounts.ts'
import { type DateOrder, dateOrderIn, spellDates } from '../values/time/numericDates.ts'
import { englishPeriod } from './english.ts'
import { lineDateIn } from './lineDates.ts'
import { englishQuarter } from './quarters.ts'

export type Conventions = {
  isEnglish: boolean
  /** Of 04/06/2027, as a member has said it, or as the plan's other dates show it. */
  dateOrder: DateOrder | null
  /** The first month of Q1. */
  firstMonth: number
  /** Of a bare number. */
  currency: string
}

type Text = Pick<Block, 'text' | 'row'>
/** A plan states its period within this many lines. */
const OPENING_LINES = 6

const orderOf = memoizeWeak(({ text }: Text) => dateOrderIn(text))
/** In Chinese, 27.3.15 may start with its year. */
const orderWithFullYear = memoizeWeak(({ text }: Text) =>
  dateOrderIn(text.match(/\d\d?[./-]\d\d?[./-]20\d\d/gu)?.join(' ') ?? ''),
)

const dateOfTask = memoizeWeak(({ text, row }: Text) =>
  row === 'task' || row === 'chosenTask' ? lineDateIn(text) : undefined,
)
const STATED_ORDER = /\b(?:(dd?|day)\/(?:mm?|month)|(?:mm?|month)\/(?:dd?|day))\b/iu
const statedOrder = memoizeWeak(({ text }: Text): DateOrder | null => {
  const match = STATED_ORDER.exec(text)
  return match && (match[1] ? 'day' : 'month')
})

/** What a task's 19/06 shows, or else a note such as "Dates are dd/mm". It takes such a task to need either. */
function orderOfTasks(blocks: readonly Text[]): DateOrder | null {
  const dates = blocks.flatMap((block) => dateOfTask(block) ?? [])
  if (dates.length === 0) return null
  return dates.find(({ order }) => order)?.order ?? blocks.map(statedOrder).find(Boolean) ?? null
}

/** Q1 starts as `stored` records, or with its months if a member set them. `decided` is a member's answer about the dates. */
export function conventionsOf(
  blocks: readonly Text[],
  stored: StoredPeriod | null = null,
  decided?: DateOrder,
): Conventions {
  const currency = currencyOf(blocks)
  const isEnglish = langOfBlocks(blocks) === 'en'
  const order = isEnglish ? orderOf : orderWithFullYear
  const dated = blocks.find(order)
  const dateOrder = decided ?? (dated ? order(dated) : isEnglish ? orderOfTasks(blocks) : null)
  if (!isEnglish) return { isEnglish, dateOrder, firstMonth: 1, currency }
  const period = isReadPeriod(stored) ? null : stored
  const stated = period ?? blocks.slice(0, OPENING_LINES).flatMap(({ text }) => englishPeriod(text) ?? [])[0]
  const months = (stated && monthsOfPeriod(stated)) ?? []
  return {
    isEnglish,
    dateOrder,
    firstMonth: stored?.firstMonth ?? (months.length === 12 ? (months[0] ?? 1) : 1),
    currency,
  }
}

/** A cell with its numeric dates, or its quarter, as names of months. */
export function spellTimes(text: string, { isEnglish, dateOrder, firstMonth }: Conventions): string {
  if (!isEnglish)
    return dateOrder && /^[\d./-]{4,6}20\d\d$/u.test(text)
      ? spellTime(text, 'zh-Hans', { dateOrder }).join()
      : text
  const quarter = firstMonth === 1 ? null : englishQuarter(text, firstMonth)
  if (quarter?.end === text.length) return quarter.months.map((month) => ENGLISH_MONTHS[month - 1]).join(', ')
  return spellDates(text, dateOrder)
}
