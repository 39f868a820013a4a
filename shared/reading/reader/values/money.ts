/** A budget, read from its first character to its last. Null means that it is kept as words. */
import { times } from '#shared/plan/numerals.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { comparatorOf } from './figures.ts'
import { asWritten } from '../text/toSimplified.ts'
import { BUDGET_NOUNS, NAMES_BUDGET } from './budgetWords.ts'
import { HAS_CURRENCY, PREFIX, SUFFIX } from './currencies.ts'
import { isNeutral, RELATIVE } from './freeWords.ts'
import {
  BOUND_AFTER,
  BOUND_BEFORE,
  MAX_VALUE_LENGTH,
  NUMERAL,
  plainForm,
  plainValue,
  RANGE,
  RATE_AFTER,
  RATE_BEFORE,
  ratesIn,
  whole,
} from './numbers.ts'
import { CENTS, productOf, TIMES } from './price.ts'
import { beforeRemarks } from './remarks.ts'

const TOTAL = pattern`${[words`[合共总]计 [总一]共 共需? 全年 总额 =`, pattern`总${BUDGET_NOUNS}`, /\b(?:in |a )?total(?: of| cost)?/u]}[为:]? ?`
/** Says only that a budget follows: 预计需经费3000元. */
const LEAD_IN = withFlags(
  'i',
  pattern`^(?:${[BUDGET_NOUNS, words`预[计估] 估计 暂定 计划 拟 全年 安排 需要? 为 budget cost`]}:? ?)+`,
)
/** A name ends in who pays or what is bought. Others may be cases, which do not add up: 住院500元，生育800元. */
const NAME = withFlags(
  'i',
  pattern`${words`[费款金品料餐水服] 工会 行政 单位 公司 企业 学校 上级 财政 自筹 补[助贴] 赞助 支[出持付] 列支 承担 拨付 出资? 专项 预算
    场地 交通 住宿 餐饮 服装 器材 道具 设备 物资 宣传 印刷 保险 门票 图书 [租包]车 布置 培训 活动 蛋糕 水果 其他`}$`,
  pattern`\b${words`cost fee fund grant budget reserve hire venue hall room food drink catering refreshment prize gift travel
    transport coach printing material equipment supplies insurance union PTA school council employer sponsor`}s?$`,
)
/** 用于购书, 含税, 从工会经费列支, for prizes. */
const REMARK =
  /^(?:用于|含|包[含括]|由|从|[据按]实|实报实[销銷]$|以实际.*为准$|暂定$|预[计估]$|(?:for|from|incl?|including) |estimated?$|TBC$)/iu
const isRemark = (text: string): boolean => {
  const plain = text.replace(/[.:]/u, '')
  return (REMARK.test(plain) || NAME.test(plain)) && isNeutral(plain) && !HAS_CURRENCY.test(plain)
}

/** How a sum is approved or paid, who attends, and what it was last year. */
const TERMS =
  /^(?:超[支出](?:部分)?(?:自理|不补)|多退少补|参[加与]人数\d+人|专款专用|分.[次期批](?:拨付|支付)|[待需报].{0,6}(?:审?批|批准|审[核议])|subject to [a-z ]*approval|(?:已付|[去上]年(?:实际)?(?:为|花了?|实支|支出)?|[比较][去上]年(?:增加|减少|[多少])|last year:? )\p{Sc}?[\d,.]+万?元?)$/iu

const STARTS_PRICE = withFlags(
  'i',
  pattern`(?!(?:三?八|[五六七八]?一|五?四)(?:节|活动))${BOUND_BEFORE}?${[RATE_BEFORE, '控制在', PREFIX, NUMERAL]}`,
)
const BEFORE_REMARK = / (?=(?:for|from|incl?|including)\b)|(?=用于)|(?<=\d) (?=[a-z ]+$)/iu

/** 工会3000元, 奖品50元×20份, £200 for prizes. With `isAnyName`, the text itself says that it is a part. */
function partOf(text: string, unit: string, isAnyName: boolean): Amount | null {
  const plain = productOf(text, unit)
  if (plain !== null) return plain
  const start = Math.max(0, text.search(STARTS_PRICE))
  const name = text.slice(0, start).replace(/[为:]? ?$/u, '')
  if (name !== '' && !(isNeutral(name) && (NAME.test(name) || (isAnyName && /\p{L}$/u.test(name)))))
    return null
  const rest = text.slice(start)
  const end = rest.search(BEFORE_REMARK)
  const hasRemark = end > 0 && HAS_CURRENCY.test(rest) && isRemark(rest.slice(end).trim())
  return productOf(hasRemark ? rest.slice(0, end) : rest, unit)
}

/** Null for rates, for two currencies, and for bounds that point different ways. */
function add(one: Amount | null, other: Amount | null): Amount | null {
  if (one === null || other === null || one.per || other.per || one.unit !== other.unit) return null
  const comparator = one.comparator === '=' ? other.comparator : one.comparator
  if (other.comparator !== '=' && other.comparator !== comparator) return null
  const highest = times((one.valueMax ?? one.value) + (other.valueMax ?? other.value), 1)
  const value = times(one.value + other.value, 1)
  return { comparator, value, valueMax: comparator === 'range' ? highest : null, unit: one.unit }
}

const COMMA = / ?(?:[，;、\n]|,(?!\d)|(?<!\d),) ?/u
const PLUS = / ?\+ ?(?=.)| plus /iu
const LIST = withFlags('i', COMMA, PLUS, / and /u, /(?<=元)[ 和及]/u)
/** One sum may include the others (活动经费5000元，奖品2000元), or be an allowance for a case. */
const OVERALL = withFlags('i', pattern`总|慰问金|^(?:活动|项目)?${BUDGET_NOUNS}|^(?:budget|cost)|total`)

/** One part, or several that add up: 工会3000元，行政2000元; £200 + £50; 每人200元，40人. */
function arithmeticOf(text: string, unit: string, isAnyName = false): Amount | null {
  const single = partOf(text.replace(LEAD_IN, ''), unit, isAnyName)
  const parts = text.split(LIST)
  if (single !== null || parts.length === 1) return single
  if (parts.length === 2 && ratesIn(text).length > 0 && !PLUS.test(text)) {
    const product = partOf(
      parts.map((part) => part.replace(/^共计?(?=.*\D$)/u, '')).join('×'),
      unit,
      isAnyName,
    )
    if (product !== null && parts.every((part) => productOf(part, unit)?.per ?? !productOf(part, unit)))
      return product
  }
  const isSum = isAnyName || text.split(PLUS).length === parts.length
  if (!isSum && parts.some((part) => OVERALL.test(part) || productOf(part, unit) !== null)) return null
  const currency = parts.map((part) => partOf(part, '', true)?.unit).find(Boolean)
  // In 1+2万元 the scale may belong to both.
  if (parts.some((part) => /[\d]$/u.test(part) && !HAS_CURRENCY.test(part)) && /[万千]|\dk/iu.test(text))
    return null
  return parts.map((part) => partOf(part, currency ?? unit, isSum)).reduce(add)
}

/** 约 allows for rounding by this share. */
const ROUNDING = 0.1
const slack = ({ comparator, value }: Amount): number => (comparator === 'about' ? value * ROUNDING : 0)

const lowest = (one: Amount): number => (one.comparator === '<=' ? 0 : one.value - slack(one))
const highest = (one: Amount): number =>
  one.comparator === '>=' ? Infinity : (one.valueMax ?? one.value) + slack(one)

/** Whether a stated total agrees with the calculation beside it. A rate alone gives no sum to compare. */
function agrees(total: Amount, working: Amount | null): boolean {
  if (working === null || working.per !== total.per) return true

  return working.unit === total.unit && lowest(total) <= highest(working) && lowest(working) <= highest(total)
}

/** 每人200元，共12000元; 200元×80人=16000元; £5 a head, £200 in total. */
const TOTAL_LAST = [
  whole(pattern`(?:([^]*?)(?:${COMMA}| |(?==)|(?<=[元人])))??(?:预计|全年)?${TOTAL}([^=]+)`),
  // 每人150元，共120人，合计18000元
  whole(pattern`([^]*)${COMMA}${TOTAL}([^=]+)`),
  whole(pattern`(?:(.*)${COMMA})?(.+?) (?:in total|total|in all|altogether)`),
]
/** 3000元（工会经费）; 5000元，其中奖品2000元. */
const NOTED = [whole(/([^()]+?) ?\(([^()]+)\)/u), whole(pattern`(.+?)${COMMA}(.+)`)]
const INCLUDED = /^(?:其中|含|包[含括]|including |of which )[:，]?/iu
const LEADING_RATE = pattern`^${RATE_BEFORE}`
const STARTS_TOTAL = withFlags('i', pattern`^${TOTAL}`)

/** A total after its working. A bare one is in the working's currency. */
function totalAfter(working: string, written: string, unit: string): Amount | null {
  const total = productOf(written, sumsIn(working)[0]?.amount.unit ?? unit)
  if (total === null || working.length > MAX_VALUE_LENGTH) return total
  // 每班奖品200元、饮用水100元，共300元 is the total of one class.
  const shared = working.replace(LEADING_RATE, '')
  if (
    shared !== working &&
    !TIMES.test(shared) &&
    sumsIn(shared).length > 1 &&
    arithmeticOf(shared, unit, true)?.value === total.value
  )
    return null
  const units = [unit || total.unit, total.unit]
  return units.some((one) => agrees(total, arithmeticOf(working, one, true))) ? total : null
}

/** A sum before a remark, a qualifier, a part of it, or its working. */
function notedOf(head: string, note: string, unit: string, isBracket: boolean): Amount | null {
  const amount = arithmeticOf(head.replace(STARTS_TOTAL, ''), unit)
  if (amount === null || isRemark(note)) return amount
  const isTotal = isBracket || STARTS_TOTAL.test(head)
  const working = arithmeticOf(note.replace(INCLUDED, ''), amount.unit, true)
  if (working === null && !isBracket) return null
  // 300元（每人）, 每人200元（共40人）.
  if (working === null)
    return productOf(`${head} ${note}`, unit) ?? (amount.per ? arithmeticOf(`${head}，${note}`, unit) : null)
  if (INCLUDED.test(note)) return working.value <= amount.value ? amount : null
  return isTotal && amount.per === undefined && agrees(amount, working) ? amount : null
}

function budgetOf(text: string, unit: string): Amount | null {
  for (const rule of TOTAL_LAST) {
    const [, working = '', total = ''] = rule.exec(text) ?? []
    if (productOf(total, unit) === null) continue
    // 每人共200元 is the total of one person.
    const isOwn = sumsIn(working).length > 0 || ratesIn(` ${working}`).length === 0 || /\d/u.test(working)
    return isOwn && !RELATIVE.test(working) ? totalAfter(working, total, unit) : null
  }
  const noted = NOTED.map((rule) => {
    const [, head, note] = rule.exec(text) ?? []
    return head && note ? notedOf(head, note, unit, rule === NOTED[0]) : null
  })
  return noted.find(Boolean) ?? arithmeticOf(text, unit)
}

/** The author's total, which may follow any words: 据实列支（合计3000元）. */
const OWN_TOTAL = withFlags('i', pattern` ?\(${TOTAL}([^()]{1,60})\)$`)

/** Not （共40人）. */
function ownTotal(text: string): RegExpExecArray | null {
  const match = OWN_TOTAL.exec(text)
  return match !== null && productOf(match[1] ?? '', '') !== null ? match : null
}

/** In €1.500 the point may separate thousands. */
const GROUPING_POINT = /(?<![\d,])[1-9]\d{0,2}\.\d{3}(?!\d| ?[万千亿kmb])/iu

/** With the currency and rate in the script of `text`. */
function inWordsOf(text: string, { per, ...amount }: Amount): Amount {
  const unit = asWritten(text, amount.unit)
  // A Taiwanese plan's 元 is its 新臺幣.
  const isYuan = /^(?:|yuan|新?[台臺]幣)$/u.test(unit) && /\p{Script=Han}/u.test(text)
  const rates = per?.split('/').map((one) => asWritten(text, one))
  return {
    ...amount,
    unit: isYuan ? '元' : unit,
    ...(rates && { per: rates.join('/') }),
  }
}

/** A bare figure is in `unit` (元, 万元, £, k £). Without one, its unit is '' unless the words are Chinese. */
export function parseMoney(written: string, unit = ''): Amount | null {
  const [text, bareUnit] = [plainValue(written), plainForm(unit)]
  const own = ownTotal(text)
  const read = own?.[1] ?? text
  if (read.length > MAX_VALUE_LENGTH || (GROUPING_POINT.test(read) && !/^[万千k]/u.test(bareUnit)))
    return null
  const amount = own
    ? totalAfter(text.slice(0, own.index), read, bareUnit)
    : beforeRemarks(
        text,
        (sum) => budgetOf(sum, bareUnit),
        (remark) => TERMS.test(remark) || isRemark(remark),
      )
  return amount && inWordsOf(written, amount)
}

/** The words with the author's total beside them, in place of an earlier one. An empty `total` removes it. */
export function withTotal(written: string, total: string, lang: Plan['lang']): string {
  const trimmed = written.trim()
  const kept = trimmed.slice(0, ownTotal(plainForm(trimmed))?.index)
  if (kept === '' || total === '') return kept || total
  return (
    kept + { 'zh-Hans': `（合计${total}）`, 'zh-Hant': `（合計${total}）`, en: ` (total ${total})` }[lang]
  )
}

const COUNT = pattern`(?:(?<![\d.])\d{1,6}(?:,\d{3}|\.\d\d?)?|[一二两三四五六七八九十百]{1,5})(?:个?(?:人次|小时|分会|[人名位户家班组队次期场天晚周月年份个件本册套台辆桌间张箱盒])| (?!x\b)[a-z]{0,20}(?:s|people|children|staff)\b)?`
/** After the second number of what looks like a range: £40 - 3 March, £40 to 50 families. */
const NO_SUM =
  /[,.]?\d|st|nd|rd|th|[月日]| (?:[a-z]{3,20}s\b|jan|feb|mar|apr|may|ju[nl]|aug|sep|oct|nov|dec)/u
/** 经费1万5, budget 300: the figure ends its clause, so it counts nothing else. 2027 is a year. */
const BARE_BUDGET = pattern`
  (?<=${NAMES_BUDGET}(?:[为需]|[共预]计?)?)${BOUND_BEFORE}?(?!20[2-4][1-9](?!\d))(?=\d\d|[\d.一两二三四五六七八九十]{1,4}[百千万wk])
  ${NUMERAL}(?:${RANGE}${NUMERAL})?${BOUND_AFTER}?(?=$|[，。;)\n]|[,.](?!\d))`
/** Where a product stands in prose. It must name its currency, unless it is called a budget. */
const IN_PROSE = withFlags(
  'gi',
  pattern`
    (?:${COUNT}${TIMES}){0,4}${RATE_BEFORE}{0,4}${BOUND_BEFORE}?(?:between )?
    (?:${PREFIX}${NUMERAL}(?:${SUFFIX}?${RANGE}${PREFIX}?${NUMERAL}(?!${NO_SUM}))?${SUFFIX}?|
    ${NUMERAL}(?:${SUFFIX}?${RANGE}${NUMERAL})?${SUFFIX})
    ${CENTS}?${BOUND_AFTER}?${RATE_AFTER}{0,4}${BOUND_AFTER}?(?:${TIMES}${COUNT}){0,4}`,
  BARE_BUDGET,
)
/** A sum is judged by this much of its clause. */
const CONTEXT = 40
const ENDS_IN_TOTAL = withFlags('i', pattern`${TOTAL}${BUDGET_NOUNS}?$`)
const DIFFERENCE =
  /(?:增加|减少|[增核调压削][减增长]|节[约省]|提高|降低|[另追]加|比.{1,6}[多少])了?$|\b(?:extra|additional|by) $/iu
const EARLIER_RATES = withFlags('gi', RATE_BEFORE, / per [a-z]+/u)
/** A price for each of what was counted: 10名学生各1000元; 40人，标准200元. */
const PRICED =
  /[\d两二三四五六七八九十]([人名位户个家份])[^\d。;]{0,8}(?:各[^\d，,项类种]{0,2}|标准为?|单价)$/u

export type Sum = Span & { amount: Amount; role: 'total' | 'sum' | 'rate' | 'difference' }

/** Every sum in prose. Its bound and rate may stand earlier in its clause: 每人最多补助200元. */
export function sumsIn(written: string): Sum[] {
  const text = plainForm(written)
  if (!HAS_CURRENCY.test(text) && !NAMES_BUDGET.test(text)) return []
  return [...text.matchAll(IN_PROSE)].flatMap(({ 0: found, index: start }): Sum[] => {
    const amount = productOf(found, '')
    if (amount === null) return []
    const end = start + found.length
    const [before, after] = [text.slice(Math.max(0, start - CONTEXT), start), text.slice(end, end + CONTEXT)]
    const clause = before.split(/[，,。;(\n]|全年/u).at(-1) ?? ''
    const isTotal = ENDS_IN_TOTAL.test(clause) || /^ (?:in total|total|in all)\b/iu.test(after)
    const isWorkedOut = TIMES.test(found) || (isTotal && HAS_CURRENCY.test(clause))
    const per =
      amount.per ??
      (isWorkedOut ? undefined : PRICED.exec(before)?.[1]) ??
      (isWorkedOut ? '' : ratesIn(clause.match(EARLIER_RATES)?.join('') ?? '').join('/'))
    const bound = comparatorOf(clause, null, false, false)
    if (amount.comparator === '=' && (bound === '<=' || bound === '>=')) amount.comparator = bound
    const isDifference = DIFFERENCE.test(clause) || /^ (?:less|more|extra)\b/iu.test(after)
    const role = isDifference ? 'difference' : per ? 'rate' : isTotal ? 'total' : 'sum'
    const near = written.slice(start - before.length, end + CONTEXT)
    return [{ start, end, role, amount: inWordsOf(near, per ? { ...amount, per } : amount) }]
  })
}

/** The sums in prose that can be its budget: its stated totals, or else its plain sums, or else its rates. */
export function moneyIn(text: string): Sum[] {
  const sums = Map.groupBy(sumsIn(text), ({ role }) => role)
  return sums.get('total') ?? sums.get('sum') ?? sums.get('rate') ?? []
}
