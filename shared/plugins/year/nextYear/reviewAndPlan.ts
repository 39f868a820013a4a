/** A document that reviews one period and plans the next: 2026年上半年工作总结及下半年工作计划. */
import { REPORT_AND_PLAN } from '#shared/reading/reader/lines.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import { changesTerm, type Shift, shiftLabel, shiftOf } from './years.ts'

const YEAR = /(?:\d{4}|二[〇○零][〇○零一二三四五六七八九]{2})(?:\s?[-—–~～至/]+\s?\d{2,4})?[学學]?年?度?/u
const TERM = /[上下]半年|第?[一二12上下][学學]期|[春秋]季[学學]期/u

/** What the new document calls its two periods. It may plan a whole year, where the old one planned a half. */
export type Periods = { reviewed: string; planned: string; isWholeYear: boolean }

function partsOf(title: string): [review: string, plan: string] | null {
  const planned = REPORT_AND_PLAN.exec(toSimplified(title))?.[2]
  return planned === undefined ? null : [title.slice(0, -planned.length), title.slice(-planned.length)]
}

/** Null unless such a document moves to the other half of a year. A move by whole years keeps the title's form. */
export function periodsOf(title: string, shift: Shift): Periods | null {
  const [review = '', plan = ''] = (changesTerm(shift) && partsOf(title)) || []
  const year = (YEAR.exec(plan) ?? YEAR.exec(review))?.[0]
  const term = TERM.exec(plan)?.[0]
  if (year === undefined || term === undefined) return null
  const period = { from: null, to: null, text: null }
  const own = shiftOf({ title: year + term, period, signedOn: null }, 0)
  if (own === null) return null
  // After the mid-year review comes the year's own.
  if (term === '下半年') {
    const after = (by: number): string => shiftLabel(year, { ...own, by })
    const by = Math.floor(shift.by)
    return { reviewed: after(by), planned: after(by + 1), isWholeYear: true }
  }
  const after = (by: number): string => shiftLabel(year + term, { ...own, by })
  return { reviewed: after(shift.by - 0.5), planned: after(shift.by), isWholeYear: false }
}

export const termIn = (text: string): string | undefined => TERM.exec(text)?.[0]

/** Replaces the period that a heading, or one part of the title, names. */
export const renamePeriod = (text: string, period: string): string =>
  YEAR.test(text) ? text.replace(TERM, '').replace(YEAR, period) : text.replace(TERM, period)

export function nextTitle(title: string, shift: Shift): string {
  const [periods, parts] = [periodsOf(title, shift), partsOf(title)]
  return periods && parts
    ? renamePeriod(parts[0], periods.reviewed) + renamePeriod(parts[1], periods.planned)
    : shiftLabel(title, shift)
}
