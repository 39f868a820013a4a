/** Not every sum in a sentence is what its work costs. One counts only if its clause says so, and is otherwise a doubt. */
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../patterns.ts'
import { plainForm } from '../values/numbers.ts'
import { moneyIn, type Sum } from '../values/money.ts'

/** 经费3000元, 拿出2400元, 食材费750元, costing $275. */
const SPENT_BEFORE = withFlags(
  'i',
  words`费 预算 资金 成本 金额 花 投[入资] 安排 支[出付] 开[支销] 列支 需 拿出 拨 [出耗斥]资 [购买租] 添置`,
  /\b(?:budget|cost|spend|allocat|set aside|expens|hire|buy|purchas)/u,
)
/** 3000元用于购书, £900 set aside, £200 for prizes. */
const SPENT_AFTER =
  /^的?.{0,4}(?:经费|预算|资金|费用|列支)|^用于|^ (?:budget|set aside|allocated|for|on|to)\b/iu
/** 春游（3000元）, Quiz night - £200: the sum is set apart from the work, as in a list. */
const SET_APART = /(?:^|[:\t|–—-]|\p{Script=Han} ) ?(?:预计|estimated )?$/iu
/** 教师节慰问5000元, Summer picnic £900: the text is only a name and its sum. */
const NAME_ONLY = /^(?:[\p{Script=Han}\d“”]{1,10}|(?:[\w’'-]+ ){1,4})$/u

/** Before a sum, these overrule the rest. */
const NO_COST = withFlags(
  'i',
  // It comes in: 收缴会费24000元, 报名费50元
  words`(?<![验签接回招丰])收(?![看听集纳]) 缴 交(?![通流]) [捐募] 筹[集措款] 争取 自[付费理] 报名费 (?<![工动谈欢茶年])会费(?![中里用])`,
  /\b(?:rais|income|charg|donat|collect|subscription|entry|ticket)/u,
  // It is another year's: 去年花了6000元
  /[去上往前]年(?!级)|\blast year/u,
)
/** 两项活动各安排1500元, 分别投入5000元: the total is a multiple of it. */
const FOR_EACH = /各(?![项类种])|分别|(?<![平人])[均都]|每[个项]|\b(?:each|every|both)\b/iu
/** 超过2000元的开支须…: a threshold. */
const QUALIFIES = /^的(?!.{0,4}(?:经费|预算|资金))/u

/** 经费8000元，用于下列两项活动: the work that it pays for may list the same money again. */
const COVERS_OTHERS = withFlags(
  'i',
  pattern`${words`下列 [上下]述 如下 以[上下][各两二三四五六七八九十\d]`}|\b(?:below|above|following)\b(?! ?[\p{Sc}\d])`,
)

/** A sum is judged by this much of its sentence. */
const CONTEXT = 40

function isSpending(written: string, { start, end, role }: Sum): boolean {
  const lead = plainForm(written.slice(Math.max(0, start - CONTEXT), start))
  const before = lead.split(/[，,。;(\n]/u).at(-1) ?? ''
  const [after = ''] = plainForm(written.slice(end, end + CONTEXT)).split(/[。\n]|\. /u)
  if (NO_COST.test(before) || QUALIFIES.test(after) || COVERS_OTHERS.test(after)) return false
  if (role !== 'sum') return true
  const isListed = (SET_APART.test(before) || NAME_ONLY.test(lead)) && !/^ ?\p{L}/u.test(after)
  return !FOR_EACH.test(before) && (isListed || SPENT_BEFORE.test(before) || SPENT_AFTER.test(after))
}

/** The doubt about a text's sum, unless that is plainly spending. */
export function spendingDoubt(text: string, sum = moneyIn(text)[0]): MonthlyItem['doubt'] {
  if (sum === undefined || isSpending(text, sum)) return null
  return { reason: 'unclear-sum', readings: [text.slice(sum.start, sum.end)] }
}
