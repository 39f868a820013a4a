/** 原定于4月举行的比赛推迟到6月: a rescheduled task has only its new date, and a cancelled one has none. */
import { pattern, words } from '../text/patterns.ts'

const ORIGINALLY = /原(?:定|计划|拟|安排)/u
const MOVE_VERBS = words`推迟 延迟 延期 延后 推后 顺延 提前 提早 调整 改期 改 移 统一 合并`
const MOVED_TO_MONTH = pattern`${MOVE_VERBS}(?:到|至|为|在|于)(?=[^，,。；;]{0,8}月)`
const CALLED_OFF = /推迟|延迟|延期|暂缓|取消|暂停|停办|不再|另行通知|另定|待定/u
const OLD_DATE_PREFIX = pattern`^${ORIGINALLY}(?:于|在)?[^，,的]{2,20}(?:进行|举行|举办|召开|开展)?的`

/** Masks the text up to the new date, or all of it if the task is called off. Offsets are unchanged. */
export function maskOldDates(simplified: string): string {
  const original = simplified.search(ORIGINALLY)
  if (original < 0) return simplified
  const moved = original + simplified.slice(original).search(MOVED_TO_MONTH)
  const end = moved >= original ? moved : CALLED_OFF.test(simplified) ? simplified.length : 0
  return `${'＊'.repeat(end)}${simplified.slice(end)}`
}

/** 原定于4月举行的比赛 → 比赛 */
export const withoutOldDate = (clause: string): string => clause.replace(OLD_DATE_PREFIX, '')

/** 统一于9月举行: a clause that only gives the new date. */
export const isNewDateOnly = (clause: string): boolean => clause.search(MOVED_TO_MONTH) === 0
