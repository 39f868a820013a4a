/** Periods that only an import reads. It stores them, so older drafts keep their rows. */
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { MINGUO_OFFSET } from '../values/time/years.ts'
import { explicitPeriod, SPLIT_YEAR } from './periodOfLine.ts'
import type { StatedPeriod } from './schoolYears.ts'

const MAX_LINE = 60
/** 执行期间：, 预算执行期：. A 日期 or a 假期 is that of one event. */
const LABELLED = /^\p{Script=Han}{2,6}(?<![日假])期[间限]?\s?[:：]\s?自?(.+?)止?。?$/u
const MINGUO_YEAR = /(?:(?:中华)?民国\s?)?(?<!\d)(1[01]\d)(?=\s?年)/gu

/** The period of a line that has only a label and a range of dates, also in years of the Republic. */
export function labelledPeriod(line: string): StatedPeriod | null {
  const dates = line.length > MAX_LINE ? undefined : LABELLED.exec(toSimplified(narrow(line.trim())))?.[1]
  const range = dates?.replace(MINGUO_YEAR, (_, year: string) => String(Number(year) + MINGUO_OFFSET)) ?? ''
  const period = explicitPeriod(range)
  return period?.text === range && period.from !== period.to ? period : null
}

export const namesTwoYears = (title: string): boolean => SPLIT_YEAR.test(title.trim())
