import { isLabelledLine } from '#shared/plan/fields/fields.ts'
import { pattern, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'

const OWNERS = pattern`${words`负责 责任 牵头 承办 主办 协办`}${words`人 者 方 单位 部门 科室 学校 分会`}?`
const DETAILS = pattern`(?:活动|会议|培训|比赛)?${words`时间 日期 地点 场所 对象 (?:参加|参与)(?:人员|对象|范围)`}`
const DETAIL_LINE = pattern`^(?:${OWNERS}\s?[:：]|${DETAILS}\s?[:：]\s*\S)`

/** Whether a line gives a detail of the task above it (地点：礼堂, 主办方：区总工会), and so is no task. */
export const isDetailLine = (line: string): boolean => DETAIL_LINE.test(toSimplified(line.slice(0, 20)))

/** 制定人：王芳 starts a signature. */
export const isAuthorLine = (line: string): boolean =>
  /^(?:(?:制[定订表]|起草|填[报表]|编制)人|(?:工会)?主席)[:：]/u.test(toSimplified(line.slice(0, 8)))

/** 日期：2027年1月5日, as a document is signed. */
export const isSigningDate = (line: string): boolean =>
  /^(?:制[定订表]|填[报表])?日\s*期[:：]\s*\d{4}/u.test(line)

/** 团委：植树 is that body's own task. */
const BODY_LABEL = /^[^:：]*(?:[部处處室科办辦]|[工分委协協][会會]|[^评評]委|[^分][组組])[:：]/u

/** Whether a line starts with a label that is no time (下旬：, 第二周：), no body and no bullet. */
export const hasOtherLabel = (line: string): boolean =>
  /^\p{L}/u.test(line) &&
  isLabelledLine(line) &&
  !BODY_LABEL.test(line) &&
  !/^[^:：]*(?:[年月旬周週季节節]|day\b|week)/iu.test(line)
