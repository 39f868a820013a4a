/** A value may be followed by a remark that leaves it as it is: 200人（含家属）, monthly (online). */
import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { MAX_TIME_LENGTH } from './time/tokens.ts'

const REMARK_START = /[（(，；;]|,(?!\d)| (?=(?:at|in) the )|(?<=[日号午\d]) (?=\p{Script=Han})/gu

/** Only these kinds of remark are passed over. Any other makes the value words. */
const ARRANGEMENT = withFlags(
  'i',
  pattern`^${[
    // Where: 在礼堂举行, at the village hall
    /(?:地点)?[^\d月年季周改或不]{0,12}(?:[室馆堂场厅楼园]|中心)(?:举[行办]|进行|召开)?|线[上下]|online|in person/u,
    pattern`(?:(?:at|in) the )?(?:[a-z]+ )?${words`hall room library park cent(?:re|er) office school canteen`}`,
    // Who: 全体职工参加, 由各分会轮办
    /(?:全体|全员|自愿)\p{Script=Han}{0,5}参加|由[^\d月年季周]{2,10}(?:负责|组织|[承主轮]办)/u,
    // What is still open: 具体日期另行通知, 遇雨顺延
    /(?:具体)?(?:时间|日期|安排|地点)?(?:待定|另定|另行通知|以\p{Script=Han}{0,4}通知为准)|暂定|(?:遇雨|雨天)顺延(?:一[天周])?|视(?:天气|情况?)(?:调整|而定)/u,
    /(?:(?:exact )?(?:date|day|time|venue) )?(?:TB[ACD]|to be confirmed)|provisional|weather permitting/u,
  ]}$`,
)

/** Whether a remark only says where, with whom, or what is still open. */
export const isArrangement = (remark: string): boolean => ARRANGEMENT.test(remark)

/** Parses all of the words, or else those before a bracket or a comma if every later clause is harmless. */
export function beforeRemarks<T>(
  text: string,
  parse: (text: string) => T | null,
  isHarmless: (remark: string) => boolean,
): T | null {
  const value = parse(text)
  if (value !== null || text.length > MAX_TIME_LENGTH) return value
  const start = [...text.matchAll(REMARK_START)].at(-1)?.index
  if (!start) return null
  const remark = toSimplified(text.slice(start + 1).replace(/[)）]$/u, '')).trim()
  return isHarmless(remark) ? beforeRemarks(text.slice(0, start).trimEnd(), parse, isHarmless) : null
}
