import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'

const MIN_RANGE = 3
const MONTH_NAME = new RegExp(`\\b(?:${ENGLISH_MONTHS.join('|')})\\b`, 'gu')

/** A row's time as it fits a chip: 1—6月, 30 Jun, Nov–Jan. */
export function shortTime(words: string, months: readonly number[], lang: Plan['lang']): string {
  const isRange =
    months.length >= MIN_RANGE &&
    months.every((month, at) => at === 0 || month === ((months[at - 1] ?? 0) % 12) + 1)
  const ends = formatMonths([...months.slice(0, 1), ...months.slice(-1)], null, lang)
  const range = ends.replace('、', '—').replace(', ', '–')
  const time = isRange ? words.replace(formatMonths(months, null, lang), range) : words
  return time.replace(MONTH_NAME, (name) => name.slice(0, 3))
}
