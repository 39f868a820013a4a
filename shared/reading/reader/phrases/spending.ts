/** Not every sum in a sentence is what its work costs. One counts only if its clause says so, and is otherwise a doubt. */
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { BUDGET_NOUNS, BUDGET_WORD } from '../values/budgetWords.ts'
import { isNeutral } from '../values/freeWords.ts'
import { BOUND_BEFORE, plainForm } from '../values/numbers.ts'
import { moneyIn, type ProseSum } from '../values/proseSums.ts'
import { isBarePrice, isKnownCost } from './knownCost.ts'

/** Between a word for spending and its sum: 预算约为, a budget of up to. */
const LINK = pattern`(?:${[BUDGET_NOUNS, words`[为是约共需] 共?计 预[计估] 资金 控制在 of is at will be`, /[: ]/u, BOUND_BEFORE]}){0,8}$`
/** These say it wherever they stand in the clause: 为宿舍添置洗衣机需9000元, which will cost £180. */
export const SPENDS = withFlags(
  'i',
  pattern`${[
    words`需要? 拿出 投入 安排 预算 列支 编列 [出耗斥]资 花费`,
    /\b(?:budget(?:ed)?|cost(?:s|ing)?|spend(?:ing)?|allocated?|set aside)/u,
  ]}${LINK}`,
)
/** These say it only in a clause that has little else: 食材费750元, 购买图书3000元; not 一年可少花印刷费4200元. */
const NAMES_COST = withFlags(
  'i',
  pattern`^(.{0,6}?)(?:${[BUDGET_WORD, words`费 资金 成本 款 [奖礼用问念]品 材料 物资 器材 花 支付 开销 拨[给付]?`]}|(?:[购买租]|添置).{0,6}?)${LINK}`,
)
/** 3000元用于购书, £900 set aside; and for a sum that opens its clause, £200 for prizes. */
const SPENT_AFTER = withFlags(
  'i',
  pattern`^的?.{0,4}${[BUDGET_NOUNS, '资金', '列支']}`,
  /^(?:用于|[购买]|添置)|^ (?:budget|set aside|allocated)\b/u,
)
const PURPOSE = /^ (?:for|on|to)\b/iu
/** 春游（3000元）, Quiz night - £200: the sum is set apart from the work, as in a list. */
const SET_APART = /(?:^|[:\t|–—-]|\p{Script=Han} ) ?(?:预计|estimated )?$/iu
/** 教师节慰问5000元, Summer picnic £900: the text is only a name and its sum. */
const NAME_ONLY = /^(?:[\p{Script=Han}\d“”]{1,10}|(?:[\w’'-]+ ){1,4})$/u

/** The money comes in: 收缴会费24000元, 报名费50元. */
export const COMES_IN = withFlags(
  'i',
  words`(?<![验签接回招丰])收(?![看听集纳]) 缴 交(?![通流]) [捐募] 筹[集措款] 争取 [少省][花用] 自[付费理] 报名费 (?<![工动谈欢茶年])会费(?![中里用])`,
  /\b(?:rais|pay|income|charg|donat|collect|subscription|entry|ticket)/u,
)
/** Before a sum, these overrule the rest. */
const NO_COST = withFlags(
  'i',
  COMES_IN,
  // It is another year's: 去年花了6000元
  /[去上往前]年(?!级)|\blast year/u,
)
/** 两项活动各安排1500元, 分别投入5000元: the total is a multiple of it. */
const FOR_EACH = /各(?![项类种])|分别|(?<![平人])[均都]|每[个项位]|\b(?:each|every|both)\b/iu
/** 超过2000元的开支须…: a threshold. */
const QUALIFIES = /^的(?!.{0,4}(?:经费|预算|资金))/u

/** 经费8000元，用于下列两项活动: the work that it pays for may list the same money again. */
const COVERS_OTHERS = withFlags(
  'i',
  pattern`${words`下列 [上下]述 如下 以[上下][各两二三四五六七八九十\d]`}|\b(?:below|above|following)\b(?! ?[\p{Sc}\d])`,
)

/** A sum is judged by this much of its sentence. */
const CONTEXT = 40
const LEADING_DATE = /^.*(?:[\d一二三四五六七八九十](?:月份?|[日号])|全年)/u

/** `before` is the part of `lead` that is in the sum's clause. */
function wordsAround(
  written: string,
  { start, end }: ProseSum,
): { lead: string; before: string; after: string } {
  const lead = plainForm(written.slice(Math.max(0, start - CONTEXT), start))
  const [after = ''] = plainForm(written.slice(end, end + CONTEXT)).split(/[。\n]|\. /u)
  return { lead, before: lead.split(/[，,。;(\n]|\. /u).at(-1) ?? '', after }
}

/** Whether a sum's clause has a sign that it is spent, perhaps on each of several things. */
export function isSpent(written: string, sum: ProseSum): boolean {
  const { lead, before, after } = wordsAround(written, sum)
  if (NO_COST.test(before) || QUALIFIES.test(after)) return false
  if (sum.role !== 'sum') return sum.role !== 'difference'
  if (SET_APART.test(before) || NAME_ONLY.test(lead)) {
    if (!/^ ?\p{L}/u.test(after) || (before.trim() === '' && PURPOSE.test(after))) return true
  }
  const clause = before.replace(FOR_EACH, '').replace(LEADING_DATE, '')
  const name = NAMES_COST.exec(clause)?.[1]
  return SPENDS.test(clause) || SPENT_AFTER.test(after) || (name !== undefined && isNeutral(name))
}

/** A sum's sentence, in plain form: the words before the sum, its own, and those after it. */
function sentenceParts(written: string, sum: ProseSum): [lead: string, sum: string, after: string] {
  const { lead, after } = wordsAround(written, sum)
  return [lead.split(/[。\n]|\. /u).at(-1) ?? '', plainForm(written.slice(sum.start, sum.end)), after]
}

/** Whether a sum counts without asking: it is spent, and no unknown word may make it something else. */
export const isCost = (written: string, sum: ProseSum): boolean =>
  isSpent(written, sum) && isKnownCost(...sentenceParts(written, sum))

/** Whether no word governs a task's sum, or only a limit does. A minimum is more often a target. */
function isTaskPrice(written: string, sum: ProseSum): boolean {
  if (sum.role !== 'sum' || sum.amount.comparator === '>=' || sum.start >= CONTEXT) return false
  const parts = sentenceParts(written, sum)
  return !NO_COST.test(parts.join('')) && isBarePrice(...parts)
}

/** Whether a sum is a threshold, a price for each of several things, or covers work that is listed elsewhere. */
export function isQualified(written: string, sum: ProseSum): boolean {
  const { before, after } = wordsAround(written, sum)
  return QUALIFIES.test(after) || COVERS_OTHERS.test(after) || (sum.role === 'sum' && FOR_EACH.test(before))
}

/** The doubt about a text's sum, unless that is plainly all that its work costs. */
export function spendingDoubt(text: string, sum = moneyIn(text)[0]): MonthlyItem['doubt'] {
  if (sum === undefined) return null
  if (!isQualified(text, sum) && (isCost(text, sum) || isTaskPrice(text, sum))) return null
  return { reason: 'unclear-sum', readings: [text.slice(sum.start, sum.end)] }
}
