/**
 * Parses a budget field from its first character to its last, and returns null for one that is kept as words.
 * From the bottom up: `parseMoney` tries the author's own total, then `budgetOf` a total beside its calculation or a
 * note, `arithmeticOf` a list of parts, and `partOf` one named price.
 */
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { BUDGET_NOUNS, FUND_NAME, TOTAL } from './budgetWords.ts'
import { HAS_CURRENCY, inWordsOf, PREFIX } from './currencies.ts'
import { isNeutral, RELATIVE } from './freeWords.ts'
import {
  BOUND_BEFORE,
  MAX_VALUE_LENGTH,
  NUMERAL,
  plainForm,
  plainValue,
  RATE_BEFORE,
  ratesIn,
  whole,
} from './numbers.ts'
import { productOf, TIMES } from './price.ts'
import { sumsInProse } from './proseSums.ts'
import { beforeRemarks } from './remarks.ts'

/** Words that say only that a budget follows: 预计需经费3000元. */
const LEAD_IN = withFlags(
  'i',
  pattern`^(?:${[BUDGET_NOUNS, words`预[计估] 估计 暂定 计划 拟 全年 安排 需要? 为 budget cost`]}:? ?)+`,
)
/** A part's name ends in who pays or what is bought. Other names may be alternatives, which do not add up: 住院500元，生育800元. */
const NAME = withFlags(
  'i',
  FUND_NAME,
  pattern`${words`[品料餐水服] 工会 行政 单位 公司 企业 学校 上级 财政 自筹 补[助贴] 赞助 支[出持付] 列支 承担 拨付 出资? 专项 预算
    场地 交通 住宿 餐饮 服装 器材 道具 设备 物资 宣传 印刷 保险 门票 图书 [租包]车 布置 培训 活动 蛋糕 水果 其他`}$`,
  pattern`\b${words`hire venue hall room food drink catering refreshment prize gift travel
    transport coach printing material equipment supplies insurance union PTA school council employer sponsor`}s?$`,
)
/** Remarks that leave a sum unchanged: 用于购书, 含税, 从工会经费列支, for prizes. */
const REMARK =
  /^(?:用于|含|包[含括]|由|从|[据按]实|实报实[销銷]$|以实际.*为准$|暂定$|预[计估]$|(?:for|from|incl?|including) |estimated?$|TBC$)/iu
const isRemark = (text: string): boolean => {
  const plain = text.replace(/[.:]/u, '')
  return (REMARK.test(plain) || NAME.test(plain)) && isNeutral(plain) && !HAS_CURRENCY.test(plain)
}

/** Remarks on how a sum is approved or paid, who attends, or what it was last year. */
const TERMS =
  /^(?:超[支出](?:部分)?(?:自理|不补)|多退少补|参[加与]人数\d+人|专款专用|分.[次期批](?:拨付|支付)|[待需报].{0,6}(?:审?批|批准|审[核议])|subject to [a-z ]*approval|(?:已付|[去上]年(?:实际)?(?:为|花了?|实支|支出)?|[比较][去上]年(?:增加|减少|[多少])|last year:? )\p{Sc}?[\d,.]+万?元?)$/iu

const STARTS_PRICE = withFlags(
  'i',
  pattern`(?!(?:三?八|[五六七八]?一|五?四)(?:节|活动))${BOUND_BEFORE}?${[RATE_BEFORE, '控制在', PREFIX, NUMERAL]}`,
)
const BEFORE_REMARK = / (?=(?:for|from|incl?|including)\b)|(?=用于)|(?<=\d) (?=[a-z ]+$)/iu

/**
 * Parses one price with its name or remark: 工会3000元, 奖品50元×20份, £200 for prizes.
 * `isAnyName` accepts a name that NAME lacks, where the text shows that this is a part of a sum.
 */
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

/** Adds two amounts. The result is null for rates, for two currencies, and for bounds that point different ways. */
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
/** A part with these words is not added: it may include the others (活动经费5000元，奖品2000元), or be an alternative. */
const OVERALL = withFlags('i', pattern`总|慰问金|^(?:活动|项目)?${BUDGET_NOUNS}|^(?:budget|cost)|total`)

/** Parses one part, or several that add up: 工会3000元，行政2000元; £200 + £50; 每人200元，40人. */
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
export function agreesWithCalculation(total: Amount, calculation: Amount | null): boolean {
  if (calculation === null || calculation.per !== total.per) return true
  return (
    calculation.unit === total.unit &&
    lowest(total) <= highest(calculation) &&
    lowest(calculation) <= highest(total)
  )
}

/** A calculation and then its total: 每人200元，共12000元; 200元×80人=16000元; £5 a head, £200 in total. */
const TOTAL_LAST = [
  whole(pattern`(?:([^]*?)(?:${COMMA}| |(?==)|(?<=[元人])))??(?:预计|全年)?${TOTAL}([^=]+)`),
  // 每人150元，共120人，合计18000元
  whole(pattern`([^]*)${COMMA}${TOTAL}([^=]+)`),
  whole(pattern`(?:(.*)${COMMA})?(.+?) (?:in total|total|in all|altogether)`),
]
/** A sum and then a note: 3000元（工会经费）; 5000元，其中奖品2000元. */
const NOTED = [whole(/([^()]+?) ?\(([^()]+)\)/u), whole(pattern`(.+?)${COMMA}(.+)`)]
const INCLUDED = /^(?:其中|含|包[含括]|including |of which )[:，]?/iu
const LEADING_RATE = pattern`^${RATE_BEFORE}`
const STARTS_TOTAL = withFlags('i', pattern`^${TOTAL}`)

/** Parses a total that follows its calculation, if the two agree. A bare total takes the calculation's currency. */
function totalAfter(calculation: string, written: string, unit: string): Amount | null {
  const total = productOf(written, sumsInProse(calculation)[0]?.amount.unit ?? unit)
  if (total === null || calculation.length > MAX_VALUE_LENGTH) return total
  // 每班奖品200元、饮用水100元，共300元 is the total of one class.
  const shared = calculation.replace(LEADING_RATE, '')
  if (
    shared !== calculation &&
    !TIMES.test(shared) &&
    sumsInProse(shared).length > 1 &&
    arithmeticOf(shared, unit, true)?.value === total.value
  )
    return null
  const units = [unit || total.unit, total.unit]
  return units.some((one) => agreesWithCalculation(total, arithmeticOf(calculation, one, true)))
    ? total
    : null
}

/** Parses a sum whose note is a remark, a qualifier, a part of the sum or its calculation. */
function notedOf(head: string, note: string, unit: string, isBracket: boolean): Amount | null {
  const amount = arithmeticOf(head.replace(STARTS_TOTAL, ''), unit)
  if (amount === null || isRemark(note)) return amount
  const isTotal = isBracket || STARTS_TOTAL.test(head)
  const calculation = arithmeticOf(note.replace(INCLUDED, ''), amount.unit, true)
  if (calculation === null && !isBracket) return null
  // 300元（每人）, 每人200元（共40人）.
  if (calculation === null)
    return productOf(`${head} ${note}`, unit) ?? (amount.per ? arithmeticOf(`${head}，${note}`, unit) : null)
  if (INCLUDED.test(note)) return calculation.value <= amount.value ? amount : null
  return isTotal && amount.per === undefined && agreesWithCalculation(amount, calculation) ? amount : null
}

function budgetOf(text: string, unit: string): Amount | null {
  for (const rule of TOTAL_LAST) {
    const [, calculation = '', total = ''] = rule.exec(text) ?? []
    if (productOf(total, unit) === null) continue
    // 每人共200元 is the total of one person.
    const isOwn =
      sumsInProse(calculation).length > 0 ||
      ratesIn(` ${calculation}`).length === 0 ||
      /\d/u.test(calculation)
    return isOwn && !RELATIVE.test(calculation) ? totalAfter(calculation, total, unit) : null
  }
  const noted = NOTED.map((rule) => {
    const [, head, note] = rule.exec(text) ?? []
    return head && note ? notedOf(head, note, unit, rule === NOTED[0]) : null
  })
  return noted.find(Boolean) ?? arithmeticOf(text, unit)
}

/** The author's total, which may follow any words: 据实列支（合计3000元）. */
const OWN_TOTAL = withFlags('i', pattern` ?\(${TOTAL}([^()]{1,60})\)$`)

/** Finds a bracketed total at the end, unless it counts something else: （共40人）. */
function ownTotal(text: string): RegExpExecArray | null {
  const match = OWN_TOTAL.exec(text)
  return match !== null && productOf(match[1] ?? '', '') !== null ? match : null
}

/** In €1.500 the point may separate thousands. */
const GROUPING_POINT = /(?<![\d,])[1-9]\d{0,2}\.\d{3}(?!\d| ?[万千亿kmb])/iu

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
