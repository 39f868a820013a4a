/**
 * Whether the words around a sum are known to be about a cost. Income, balances and limits have too many wordings to
 * list, so these lists name costs instead. A word that they lack then gives a question, not a wrong total. Only a
 * task's bare price, which no word governs, needs none of them.
 */
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import {
  BUDGET_NOUNS,
  FUND_NAME,
  INCOME_WORD,
  MONEY_GOAL,
  MONEY_WORD,
  SUBTOTAL,
} from '../values/budgetWords.ts'
import { isNeutral, RELATIVE } from '../values/freeWords.ts'
import { BOUND_AFTER, BOUND_BEFORE, RATE_BEFORE } from '../values/numbers.ts'

/** 共花900元, but not 插花900元. */
const SPEND = /(?<![^\s共只要将需计约拟])花/u
/** The sum is the object of these, whatever stands before them. */
const SPENDS = withFlags(
  'i',
  words`所?需要? 拿出 投入 列支 编列 [出耗斥]资 花费 用款`,
  SPEND,
  /\b(?:costs?|costing|spend|set aside)\b/u,
)
const CALLS_IT_COST = withFlags(
  'i',
  BUDGET_NOUNS,
  words`开支 支出 安排`,
  /\b(?:budget(?:ed)?|spending|allocated?)\b/u,
)
const LINKS = pattern`${[
  words`[合共总]计 [总一]共 总[额价]? 金额 预[计估] 控制在 计划 本[项次] 各项 专项 资金 [为是共拟]`,
  pattern`\b${words`a an the of is are at will be with estimated total`}\b`,
  /[\s:(【|–—-]/u,
  BOUND_BEFORE,
  RATE_BEFORE,
]}`
/** The words between a name and its sum. */
const GOVERNS = withFlags('i', pattern`(?:${[SPENDS, CALLS_IT_COST, LINKS]}){0,10}$`)

const BUYS = withFlags(
  'i',
  pattern`${words`(?<![自团])[购买] 添置 租[用赁借车] 印制 制作 慰问`}|\b${words`buy purchase hire`}\b`,
)
/** Verbs of work that costs money. */
const DOES = withFlags(
  'i',
  pattern`${words`举[办行] 开[展办设] 组织 召开 走访 表彰 发放 更[换新] [维装]修 改[造建] 建设 布置`}|\b${words`hold host run organi[sz]e (?:re)?build (?:re)?paint repair replace support`}\b`,
)
/** A name that ends in an event, or in something that is bought. */
const COSTS_MONEY = withFlags(
  'i',
  pattern`${words`
    [赛游展课品餐] 食材 (?<![工分])会 活动 培训 讲座 体检 疗?休养 演出 汇演 联[欢谊] 观影 参观 健步走 比武 灯谜 送温暖 送清凉
    场地 交通 住宿 餐饮 服装 器材 道具 设备 物资 材料 宣传 印刷 图书 包车 布置 蛋糕 水果 饮用水 横幅 奖[状杯金]`}费?$`,
  /^\p{Script=Han}{1,2}费$/u,
  pattern`\b${words`
    day evening night part(?:y|ie) picnic dinner lunch barbecue trip outing quiz match tournament workshop training meeting
    venue hall food drink catering refreshment prize gift travel transport coach printing material equipment supplies`}s?$`,
)

/** What may follow a sum in its clause: its bound, its purpose, or the fund that pays. */
const KNOWN_AFTER = withFlags(
  'i',
  pattern`^(?:${BOUND_AFTER}|整)?${[
    /\s*(?:$|[^\p{L}\s])/u,
    words`用[于作] [购买] 添置`,
    pattern`的?.{0,4}${[BUDGET_NOUNS, '资金']}`,
    pattern`[由从在](?:本会|工会)`,
    pattern` ${words`for on to from over per each in.total total budget set.aside allocated`}\b`,
  ]}`,
)
/** 拿出900元慰问职工: after these, the rest of the clause says what the sum is for. */
const TAKES_PURPOSE = oneOf(words`拿出 投入 安排 [出耗斥]资 花费`, SPEND)
/** 超过2000元 is a threshold more often than a budget. */
const THRESHOLD = /^(?:超|[高多大]于|逾|over|above|more)/iu
const OTHER_YEAR = /[去上往前]年(?!级)|决算|\blast year/iu
const SEEKS_MONEY = withFlags(
  'i',
  INCOME_WORD,
  words`申[请领] 补[助贴] 收 缴 捐 卖 借支 盈余 结存`,
  /\b(?:appl[yi]|grant|rais|collect|sell|sold|subsid|bursar|loan|borrow|refund|deposit|receiv|claim|takings)/u,
  /\b(?:sales?|subs|owe[sd]?|cash|gift aid|(?:carr\w+|brought) (?:forward|over))\b/u,
)

const CLAUSE_END = /[，;]|(?<![合兼])并|,(?!\d)/u
/** A date or a rate before a name: 3月, 每次. */
const LEAD_IN = pattern`^(?:.*(?:[\d一二三四五六七八九十](?:月份?|[日号])|全年)[\s)]*)?${RATE_BEFORE}?`
/** 春游（3000元）, Quiz night - £200: a price list sets its prices apart like this. */
const SETS_APART = /^\s*[(【|–—-]/u

/** 购买图书, but not 购买设备超过 or 自购年卡可便宜. */
function isPurchase(name: string): boolean {
  const verb = BUYS.exec(name)
  return verb !== null && isNeutral(name.slice(verb.index))
}

const isWork = (text: string): boolean =>
  !SEEKS_MONEY.test(text) &&
  text.split(CLAUSE_END).some((clause) => [COSTS_MONEY, BUYS, DOES].some((sign) => sign.test(clause)))

/** 教师节慰问品, 棋赛场地费; not 可省场地费, since a verb can stand before a fee. */
function namesCost(name: string): boolean {
  const before = name.slice(0, COSTS_MONEY.exec(name)?.index)
  return before !== name && (!name.endsWith('费') || before.length < 2 || isWork(before))
}

/** The three parts of the sum's sentence are in plain form. */
export function isKnownCost(lead: string, sum: string, after: string): boolean {
  const earlier = lead.split(CLAUSE_END)
  const clause = (earlier.pop() ?? '').replace(LEAD_IN, '')
  const [rest = ''] = after.split(CLAUSE_END)
  if (THRESHOLD.test(sum) || OTHER_YEAR.test(clause + rest)) return false
  const [link = ''] = GOVERNS.exec(clause) ?? []
  // Words in the sum's own brackets say what it is, whatever the work.
  const name = clause.slice(0, clause.length - link.length).replace(/.*\((?!.*\))/u, '')
  // 购置时花费900元, 投入9万元建成的书屋: a subordinate clause describes something else than the work.
  if (name.endsWith('时') || /^(?!的|用[于作]).+的/u.test(rest)) return false
  if (isPurchase(name) && isNeutral(rest.replace(/[)】].*/u, ''))) return true
  if (!KNOWN_AFTER.test(rest) && !TAKES_PURPOSE.test(link)) return false
  if (SPENDS.test(link)) return true
  // A count times a price is a bill: 10张×2元.
  if (/[×*]/u.test(sum)) return !SEEKS_MONEY.test(lead)
  const isCalledCost = CALLS_IT_COST.test(link)
  if (SETS_APART.test(link)) return isCalledCost || isWork(name)
  if (/\p{L}/u.test(name)) return namesCost(name) || (isCalledCost && DOES.test(name))
  // A clause without a name of its own is about the earlier ones.
  if (OTHER_YEAR.test(earlier.at(-1) ?? '')) return false
  if (isCalledCost || /\p{L}/u.test(rest) || earlier.length === 0) return true
  return isWork(lead)
}

/** One name, and then a space, punctuation or a limit. A second name would be the sum's label: 清点球台 残值 900元. */
const NAME_THEN_GAP =
  /^\s*((?:[\p{L}\d'’“”"《》&、-]|(?<!\p{Script=Han}) (?![\s–—-]))*?[\p{L}\d'’”"》])((?:[\s，,:(【|–—-]|控制在)*)$/u
/** Without punctuation, these make the sum an object: "Tickets for £900", "Stall should make £900". */
const TAKES_OBJECT = /\b(?:for|on|to|from|of|at|with|is|are|(?:to|will|should|must|[Ww]e) [a-z]+)$/u
/** The name is one of money, or says what happens to it. The last character shows that in 资助, 利息 and 残值. */
const NAMES_MONEY = withFlags(
  'i',
  FUND_NAME,
  MONEY_WORD,
  MONEY_GOAL,
  SUBTOTAL,
  RELATIVE,
  /(?<!福)[助息利值额票励]$/u,
)

/**
 * Whether a task is only a name and its price: 插花 1200元, "Summer fair, up to £400". A Chinese name must be set apart,
 * or be followed by a limit, because its last word may be a verb: 退回900元. The parts are as for `isKnownCost`.
 */
export function isBarePrice(lead: string, sum: string, after: string): boolean {
  const [, name, gap = ''] = NAME_THEN_GAP.exec(lead.replace(LEAD_IN, '')) ?? []
  if (name === undefined || /^\s*\p{L}/u.test(after)) return false
  if (gap === '' && BOUND_BEFORE.exec(sum)?.index !== 0) return false
  if (gap.trim() === '' && TAKES_OBJECT.test(name)) return false
  return !NAMES_MONEY.test(name) && !SEEKS_MONEY.test(lead + after) && !OTHER_YEAR.test(after)
}

/** A price's own name has at most so many characters, or English words. A longer one is a sentence about the sum. */
const MAX_NAME = { characters: 8, words: 4 }
const AFTER_OWN_PRICE =
  /^(?:块|ish|左右|吧|算| (?:and|plus|or so|[Ii] think|max|all in|(?:ex|in)cl\w*)\b| [\p{Script=Han}\p{Lu}])/u
const NAME_END =
  /[，;。:(|]|,(?!\d)|\.\s|\s[-–—>/]\s|——|(?<=\p{Script=Han}{2})\/|(?<=\p{Script=Han}) +(?=\p{L})/u

/**
 * Whether no word makes the sum of a row anything but its price. It stands alone, or after a short name: 春游（张强，1.2万）,
 * "Fete. Marquee hire £450". The parts are as for `isKnownCost`, and end at the sums beside it.
 */
export function isUngoverned(lead: string, sum: string, after: string): boolean {
  const clause = lead.split(NAME_END).at(-1) ?? ''
  // A sum that stands alone is the price of all that is before it.
  const isAlone = !/\p{L}/u.test(clause)
  const name = (isAlone ? (lead.split(NAME_END).findLast((one) => /\p{L}/u.test(one)) ?? '') : clause)
    .replace(LEAD_IN, '')
    .replace(/^\s*(?:加|plus |and )/u, '')
    .replace(/(?:共计?|大概|预计)?[\s\p{P}]*$/u, '')
    .trim()
  if (THRESHOLD.test(sum) || SEEKS_MONEY.test(isAlone ? lead : clause) || name.startsWith('退')) return false
  // Only the end of a name says what its sum is.
  const head = /\p{Script=Han}{1,4}$|(?:\S+ )?\S+$/u.exec(name.slice(-40))?.[0] ?? ''
  if (NAMES_MONEY.test(head) && !/[门车]票$/u.test(name)) return false
  if (!KNOWN_AFTER.test(after) && !AFTER_OWN_PRICE.test(after)) return false
  if (isAlone) return true
  if (/\p{Script=Han}/u.test(name)) return /\s$/u.test(clause) || name.length <= MAX_NAME.characters
  // The line's first clause is the task itself.
  return !TAKES_OBJECT.test(name) && (clause === lead || name.split(' ').length <= MAX_NAME.words)
}

/** The function words of a statement. A name has none: 帮扶专户现存, "The float stays at". */
const STATES = withFlags(
  'i',
  /(?<![功技才节])能|(?<![响对适])应(?![急届])|(?<!不)可|[已将须凡尚仍还是得到了着我]|有$|来$|[现目][在前]|[现结留]存/u,
  pattern`\b${words`is are was were be has have had will would may must should can we us there it no from`}\b`,
  /\b(?:for|on|to|from|of|at|with|in|by)$/u,
)
const MAX_LISTED_NAME = { characters: 16, words: 8 }
/** A name that ends in money or a trade, and not in a thing, an event or a fee, does not say which way it goes. */
const ENDS_IN_MONEY = pattern`(?:${[/[金款额息贴助余值]/u, words`资产 分成 出[租售] [义变]卖`]})$`
const GIVEN = oneOf(words`帮扶 [救互]助 助学 困难 保障 奖 礼 酬 劳务`)

/** Money that is named after what it pays for: 体检补贴, 购书款, 帮扶资金. */
function namesItsUse(name: string): boolean {
  const use = name.replace(/(?:资?金|款|[补津][贴助])$/u, '')
  return use !== name && (isWork(use) || GIVEN.test(use))
}

/** The last words before a listed sum: the 往年节余 of 往年节余，计900元. */
export function listedName(lead: string): string {
  const clauses = lead.replace(/\([^()]*\)/gu, '').split(NAME_END)
  const names = clauses.map((one) => one.replace(/(?:^\s*共?计|约)?[\s=]*$/u, ''))
  return (names.findLast((one) => /\p{L}/u.test(one)) ?? '').replace(LEAD_IN, '').trim()
}

/**
 * Whether a budget lists the sum under a name, as in 教工之家1.2万 and "Insurance - £420, due in June". A sentence about it
 * may tell of anything. The parts are as for `isUngoverned`.
 */
export function isListedPrice(lead: string, sum: string, after: string): boolean {
  const name = listedName(lead)
  if (THRESHOLD.test(sum) || STATES.test(name)) return false
  if (ENDS_IN_MONEY.test(name) && !namesItsUse(name)) return false
  if (!KNOWN_AFTER.test(after) && !AFTER_OWN_PRICE.test(after)) return false
  return /\p{Script=Han}/u.test(name)
    ? name.length <= MAX_LISTED_NAME.characters
    : name.split(' ').length <= MAX_LISTED_NAME.words
}

/** Whether a listed sum's name is known to be one of a cost: 秋游, 场地费, "Coach hire". Any other may be an income's. */
export function isNamedCost(lead: string): boolean {
  const name = listedName(lead)
  return isWork(name) || namesItsUse(name) || (name.endsWith('费') && !SEEKS_MONEY.test(name))
}

/** A body or people other than the committee. A word for going or giving makes them the object. */
const STARTS_WITH_PAYER = pattern`^(?:(?!${words`[给向为赴到去与和付交缴] 参加 慰问 看望`})\p{Script=Han}){0,6}?${words`
  (?<=..)工会 工联会 [省市区县]总 上级 总部 集团 公司 企业 行政 [校院厂]方 学校 党委 政府 财政 街道 社区 家长`}`
const PREPOSITION = pattern` ${words`of for on to by at in`} `
/** The main noun of an English name stands before its first preposition. These are money or a trade, and not a thing. */
const NAMES_PAYMENT = withFlags(
  'i',
  pattern`^(?!.*\b(?:cost|spend))(?:(?!${PREPOSITION}).)*\b${words`
    (?:letting|stall|raffle|ticket|payment|award|bequest|reimbursement|contribution|subscription|share)s? rents fees held`}(?: approx| about|${PREPOSITION}.*)?$`,
  /s us$/u,
)

/**
 * Whether a budget's line may tell what others pay: 街道支持, "Plot rents". One that starts with another body may also name
 * work or a thing, as 学校运动会 does.
 */
export function mayBePaidByOthers(lead: string): boolean {
  const [first = ''] = lead.split(NAME_END)
  // A remark may stand between the name and its sum: "Subscriptions, at the present rate: £900".
  return [listedName(lead), listedName(first)].some(
    (name) =>
      NAMES_PAYMENT.test(name) ||
      (STARTS_WITH_PAYER.test(name) && (!isWork(name) || /[费金]$|资助/u.test(name))),
  )
}

/** Whether the words say that money is sought or taken in. */
export const seeksMoney = (text: string): boolean => SEEKS_MONEY.test(text)

const ARRIVES = oneOf(words`[进到入]账 [划转]入 奖补`)

/** The same for a budget's line. A union pays its 困难补助, so that word is no sign there. */
export const bringsMoney = (text: string): boolean =>
  ARRIVES.test(text) || seeksMoney(text.replaceAll(/补[助贴]/gu, ''))
