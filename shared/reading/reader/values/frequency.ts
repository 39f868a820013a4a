/** A frequency, read from its first character to its last: 每月三次, 每月（1、2月除外）, first Tuesday of the month. */
import { beforeRemarks, isArrangement } from './remarks.ts'
import { type Recurrence, wholeFrequency } from './time/frequencyRules.ts'

/** 每次2小时 is about one occurrence. */
const isHarmless = (remark: string): boolean => /^每[次期场][^每]+$/u.test(remark) || isArrangement(remark)

/** Null means that the value is kept as words. */
export const parseFrequency = (words: string): Recurrence | null =>
  beforeRemarks(words.trim(), wholeFrequency, isHarmless)
