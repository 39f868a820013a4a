import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'

const NOTHING = words`无 (?:不需要?|无需)(?:经费|费用)? 免费 [-—–/／]{1,3} none nil free n/?a no\scost`
const OPEN_ANSWERS = [
  // Undecided: 待定, TBC
  words`[待未另]定 待(?:批|确定|确认|商定|通知) 另行(?:通知|确定|安排|申请|报批) 视情况?(?:而定)? TB[ACD]`,
  /[还尚暂]?[没未]有?确?定(?:人选?|时间)?|(?:人员|人选)待定|\p{Script=Han}{2,6}[后再][确商]定/u,
  /to be (?:decided|confirmed|agreed|announced|determined)/u,
  NOTHING,
  words`暂无 nobody`,
  // As it comes: 据实列支, as needed
  words`[据按]实(?:列支|报销|结算|支出) 实报实销 按需 不定期 随时 适时 机动`,
  /as (?:and when )?(?:needed|required|incurred)|ad hoc|at cost/u,
  // Without an end: 长期, ongoing
  words`(?:长期|常年|持续|常态化?)(?:坚持|开展|推进|进行)? 日常 平时 on-?going continuous`,
]
const OPEN_ANSWER = withFlags('i', pattern`^${OPEN_ANSWERS}[。.]?$`)

/** Whether words are a complete answer that has no value, and so draw no question. */
export const isOpenAnswer = (text: string): boolean => OPEN_ANSWER.test(toSimplified(text.trim()))

const COSTS_NOTHING = withFlags('i', pattern`^${NOTHING}$`)

/** Such a budget is not missing from a total. */
export const costsNothing = (text: string): boolean => COSTS_NOTHING.test(toSimplified(text))
