/** The parts of a plan that is issued as a notice: its title and its addressee (主送机关). */
import { pattern, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** 关于开展读书月活动的通知, 校工会春季活动安排的通知. */
const NOTICE_TITLE = pattern`
  ^(?![现特请根按详见])(?=[^，,。；;：:]{8,90}$)(?:.{0,20}关于.{4,}的(?:通知|公告|意见|函|请示)|.+的通知)$`

export const isNoticeTitle = (line: string): boolean => NOTICE_TITLE.test(toSimplified(line))

const RECIPIENTS = words`
  工会 分会 小组 委员会? 单位 部门 处室 科室 支部 学校 学院 公司 企业 车间 班组 年级组? 教研组 [县区市镇局办]
  会员 代表 教?职工 教师 老师们? 同志们?`
const ADDRESSEE = pattern`^(?:各|全体|[^，,。；;：:]{2,16}[、，]各)[^。；;：:]{0,60}${RECIPIENTS}[）)]?\s?[:：]$`

/** 各分工会、各部门： */
export const isAddressee = (line: string): boolean => ADDRESSEE.test(toSimplified(line.trim()))

const ANY_ADDRESSEE = pattern`^[^。；;：:]{0,80}${RECIPIENTS}[）)]?\s?[:：]$`

/** Also a single one (区总工会：), which only its place below the title tells from a label. */
export const mayBeAddressee = (line: string): boolean => ANY_ADDRESSEE.test(toSimplified(line))
