import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { oneOf } from '../../text/patterns.ts'

export const FULL_YEAR = /(?:19|20)\d\d/u
/** A template's placeholder: 20xx, ××年. */
const MASKED_YEAR = /20[xX×*_\d][xX×*_]?(?<=[xX×*_])|[xX×*~～]{1,4}(?=\s?(?:年|学年))/u
/** 二〇二五, with any character that is typed for zero. */
const CHINESE_YEAR = /二[〇零○0oOＯ][〇零○0oOＯ一二三四五六七八九xX×]{2}/u
export const YEAR = oneOf(FULL_YEAR, MASKED_YEAR, CHINESE_YEAR)
/** Add this to a year of the Minguo calendar, used in Taiwan, to get the Western year. */
export const MINGUO_OFFSET = 1911

/** The value of a year written digit by digit, in either script: 二〇二五, 一一二. */
export const yearOfDigits = (written: string): number | null =>
  numeralValue(
    written.replace(
      /[一二三四五六七八九〇零○oOＯ]/gu,
      (digit) => `${Math.max('〇一二三四五六七八九'.indexOf(digit), 0)}`,
    ),
  )

/** Rewrites years in Chinese numerals as digits, keeping offsets: 二〇二五至二〇二六学年. */
export const yearsInDigits = (line: string): string =>
  line.replace(
    /二[〇零○0oOＯ][〇零○0oOＯ一二三四五六七八九]{2}(?=\s?(?:[年学]|[-—–~～至到]))/gu,
    (year) => `${yearOfDigits(year)}`,
  )

/** The same for a Minguo year: 一一四学年度. */
export const minguoInDigits = (line: string): string =>
  line.replace(
    /(?<![一二三四五六七八九〇零○])一[〇零○一二三四五六七八九]{2}(?=学?年)/u,
    (year) => `${yearOfDigits(year)}`,
  )

export const twoDigits = (value: number | string): string => String(value).padStart(2, '0')

/** An end of a period: 2026-03. */
export const yearMonth = (year: number | string, month: number | string): string =>
  `${year}-${twoDigits(month)}`
