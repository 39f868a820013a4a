/** Finds dates more loosely than the reader does, since a date that it missed is what a gap looks like. */
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { namesWork } from '../items/workWords.ts'
import type { Span } from '../text/clauses.ts'
import { datesIn, monthPhrases } from '../phrases/dates.ts'
import { numericDates } from '../values/time/numericDates.ts'

/** `months` is empty for a time that names none, such as a school week. */
export type LooseDate = Span & { months: readonly number[] }

/** Times that name no month: a school week, a part of the term or a season. */
const WEEK =
  /^(?:第\s?[\d一二三四五六七八九十、—–~～至-]{1,7}\s?[周週]|week \d{1,2}\b|(?:[学學]?期[初中末]|[开開][学學][初前后後]|[春夏秋冬]季)(?=$|[\s：:]))[\s：:（(]*/iu
/** 2026/3, 2026-03-08, 3.8, 03/08; not 1.5万, 3-5名 or 1.2.3. */
const NUMERIC =
  /^(?:20\d\d[-./](\d\d?)(?:[-./]\d\d?)?|(\d\d?)[./](?:[0-2]?\d|3[01])|(0\d|1[0-2])-[0-3]\d)(?![\d.%万千亿元倍米人名个次件项])/u
/** 13月, 正月, 腊月: no calendar month, but a date if work follows. */
const MONTH_LIKE = /^[\d一二三四五六七八九十正腊]{1,2}\s{0,4}月(?!一[次期])/u

/** The date that a text starts with, after a school week or a word such as 于 or Before. */
export function leadingDate(written: string): LooseDate | null {
  const text = narrow(written.slice(0, 60))
  const week = WEEK.exec(text)?.[0].length ?? 0
  const rest = text.slice(week)
  const [phrase] = datesIn(rest)
  if (
    phrase !== undefined &&
    /^(?:[\s\p{P}]*|\p{Script=Han}{1,2}|[A-Z][a-z]+ (?:\w+ )?)$/u.test(rest.slice(0, phrase.start))
  )
    return { start: 0, end: week + phrase.end, months: monthsIn(rest.slice(0, phrase.end)) }
  const [unclear] = numericDates(rest)
  if (unclear?.start === 0 && unclear.spelled === null && /[A-Za-z]/u.test(rest))
    return { start: 0, end: week + unclear.end, months: [] }
  const numeric = NUMERIC.exec(rest)
  const month = Number(numeric?.[1] ?? numeric?.[2] ?? numeric?.[3])
  if (numeric !== null && month >= 1 && month <= 12)
    return { start: 0, end: week + numeric[0].length, months: [month] }
  const length = week + (namesWork(rest) ? (MONTH_LIKE.exec(rest)?.[0].length ?? 0) : 0)
  return length === 0 ? null : { start: 0, end: length, months: [] }
}

/** 春游（4.15）, but not （1.5万）. */
const IN_BRACKETS = /[（(](1[0-2]|0?[1-9])[./](?:[0-2]?\d|3[01])(?:[-—~～][\d./]{1,5})?日?[）)]/u

/** The months of the first date anywhere in a text; empty if it has none. */
export function monthsIn(text: string): readonly number[] {
  const month = IN_BRACKETS.exec(text)?.[1]
  return monthPhrases(text)[0]?.months ?? (month === undefined ? [] : [Number(month)])
}
