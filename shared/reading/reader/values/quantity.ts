/** A target, read from its first character to its last. Null means that it is kept as words. */
import type { Goal } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { figuresIn } from './figures.ts'
import { asWritten } from '../text/toSimplified.ts'
import { englishUnit } from './englishUnits.ts'
import { isNeutral } from './freeWords.ts'
import { parseMoney } from './money.ts'
import {
  BOUND_AFTER,
  BOUND_BEFORE,
  MAX_VALUE_LENGTH,
  measureOf,
  numberOf,
  NUMERAL,
  plainValue,
  NUMBER_RANGE_JOINER,
  RATE_AFTER,
  RATE_BEFORE,
  ratesIn,
  STRICT_BOUND,
  whole,
  withBounds,
} from './numbers.ts'
import { CURRENCY_AFTER, HAS_CURRENCY, PREFIX } from './currencies.ts'
import { beforeRemarks } from './remarks.ts'
import { ENGLISH_MONTH, MONTH_NUMBER } from './time/months.ts'

export type Quantity = Pick<Goal, 'comparator' | 'strict' | 'value' | 'valueMax' | 'unit' | 'per' | 'change'>

const ALL = whole(words`全部 全员?覆盖 全员(?:参[与加])? 所有 all everyone`)
const ZERO = whole(/零(?![点星散售])\p{Script=Han}{0,4}|无|none(?: at all)?|zero(?: [a-z]+)?/u)

/** Other ways to write a figure, and the plain one. */
const SPELLINGS: readonly [RegExp, (...groups: string[]) => string][] = [
  [/^一(?=(?:年|学期|季度|个月|周).)/gu, () => '每'],
  [/百分之?百/gu, () => '100%'],
  // 百分之八十至九十
  [
    withFlags('g', pattern`百分之(${NUMERAL}(?:${NUMBER_RANGE_JOINER}(?!百分)${NUMERAL})?)`),
    (_, figure) => `${figure}%`,
  ],
  // 八成五
  [
    /(?<![\d十.])([一二两三四五六七八九1-9])成([一二三四五六七八九半])?(?![员果])/gu,
    (_, tenths, rest = '0') => `${numberOf(tenths)}${numberOf(rest) ?? 5}%`,
  ],
  [/个百分点| ?per ?cent(?:age points?)?\b/giu, () => '%'],
  [/\b(?:(once)|twice)\b/giu, (_, once) => (once ? '1 time' : '2 times')],
  // Only where it ends is a target: 从40%提高到55%, from 40% to 55%.
  [/[从由][\d.]+[^\d到至]{0,2}(?=[提增降减].?[到至])|\bfrom [\d.,]+%? to /giu, () => ''],
  // How things stand: 90% (currently 82%).
  [/ ?\((?:currently|now|last year|目前|现有|[去上]年|20\d\d年)[^()\d]*\d[^()]*\)$/giu, () => ''],
]

const INCREASE = [
  words`\+ 增[长加] 提[高升] 上升 [新净]增`,
  /\b(?:(?:an )?increase|grow(?:th)?|rise|up(?! to)|more(?! than))\b/u,
]
const DECREASE = [
  words`[-−](?=\d) 减少 下降 降低 压[减缩]`,
  /\b(?:decrease|reduce|reduction|cut|down|(?:fewer|less)(?! than))\b/u,
]
/** Each takes its words out of the text around the figure. What is left must be neutral. */
const LEVEL = /(?:提[高升]|增[长加]?|[下]?降低?|减少?)[到至]|\b(?:increase|grow|reduce|cut) to\b/iu
const CHANGE = pattern`(${INCREASE})|${DECREASE}`
/** 比上年增长10%, reduce waste by 10%; not 提高满意度至90%. */
const LEADING_CHANGE = withFlags(
  'i',
  pattern`(?:同比|[比较][上去]年)?(?<![a-z]-)(?<!(?:set|sign) )${CHANGE}(?=[a-z ]* by $|(?: of)? ?$|(?<=[新净]增))`,
)
/** 20% more members; not 3 follow-up visits. */
const TRAILING_CHANGE = withFlags('i', pattern`(?<=^%? ?)${CHANGE}(?!-)`)
const LEADING_RATES = withFlags('g', pattern`平?均?${RATE_BEFORE}`)
const TRAILING_RATES = withFlags('i', pattern`${RATE_AFTER}+$`)
/** A verb may follow a bound (至少举办3场), unless it is one character that may start a name (超市3家). */
const LEADING_BOUND = withFlags('i', pattern`${BOUND_BEFORE}(?=$|(?<![超约近逾低高a-z ])[一-鿿]+$)`)
/** At the end, or right after the unit; not 3家市级以上先进, nor 50岁以上职工. */
const TRAILING_BOUND = withFlags(
  'i',
  // 150+ members, 90%+ satisfaction, 200人+
  /(?<=^[%\p{Script=Han}]{0,2})\+/u,
  pattern`(?!起)(?<![a-z](?=[a-z]))${BOUND_AFTER}(?=$|[ /])(?! (?!per|a |each))`,
  pattern`(?<=^[^岁年a-z]?)(?!起)${BOUND_AFTER}`,
  // 7个工作日内办结
  /(?<=^(?:个?工作日|个?小时|分钟|个月|[天日周]))[之以]?内/u,
)

/** 30, 4—6, 3次至5次, £5–8k, two or three. The 一 of 一线职工 is no figure. */
const FIGURE = withFlags(
  'i',
  pattern`(?:between )?${PREFIX}?(?!一[线批]|三八|十分(?!钟))(${NUMERAL})(?:([%\p{Script=Han}]{0,2}?)${[NUMBER_RANGE_JOINER, ' or ']}${PREFIX}?(${NUMERAL}))?`,
)
/** A target with a month in it also gives a time, which has its own field. */
const NAMES_MONTH = pattern`(?<![每隔第])${MONTH_NUMBER} ?月(?![饼刊息薪租])|\b${ENGLISH_MONTH}`
/** Units with a word that is otherwise not neutral. */
const PLAIN_UNIT = /^(?:[%‰㎡倍周起]|个月|个工作日|[千]?[米克瓦])/u
const CURRENCY_NAME = withFlags('i', pattern`^(?=[a-z])${CURRENCY_AFTER}`)

/** 覆盖率达到95% is a level. After other words a percentage may be a change: 节电10%, 扩大20%. */
const NAMES_SHARE = /[率度面]|比[例重]|覆盖|[达占到至在为]|实现|完成|力争|确保|保持|参[加与]|满意|合格/u

/** The unit among the words after a figure: the 台 of 台冰箱, the members of "new members". */
function unitOf(noun: string, isOne: boolean): string | null {
  const plain = (PLAIN_UNIT.exec(noun) ?? CURRENCY_NAME.exec(noun))?.[0]
  const unit = /^[a-z]/iu.test(noun) ? englishUnit(` ${noun}`, isOne) : figuresIn(`2${noun}`)[0]?.unit
  return plain ?? unit ?? (noun || null)
}

/** 不少于30人, 每学期2次, 覆盖率95%以上, 比上年增长10%, +20%, 150+, at least 30 new members a year. */
function wholeQuantity(written: string): Quantity | null {
  if (written.length > MAX_VALUE_LENGTH) return null
  const text = SPELLINGS.reduce((rest, [rule, spell]) => rest.replace(rule, spell), plainValue(written))
  if (ALL.test(text)) return { comparator: 'all', value: null, valueMax: null, unit: null }
  if (ZERO.test(text)) return { comparator: 'zero', value: 0, valueMax: null, unit: null }
  const match = FIGURE.exec(text.replace(/(?<=\d)千(?=[米克瓦])/u, '＿'))
  if (match === null || NAMES_MONTH.test(text)) return null
  const [figure, low = '', lowUnit = '', high] = match
  const around = { before: text.slice(0, match.index), after: text.slice(match.index + figure.length) }
  const take = (side: keyof typeof around, rule: RegExp): string[] => {
    const found = around[side].match(rule)
    around[side] = around[side].replace(rule, '')
    return found ?? []
  }
  const bounds = [...take('before', LEADING_BOUND), ...take('after', TRAILING_BOUND)]
  if (bounds.length === 0 && !high && /控制在|降[到至]/u.test(around.before)) bounds.push('以内')
  const rates = ratesIn([...take('before', LEADING_RATES), ...take('after', TRAILING_RATES)].join(''))
  take('before', LEVEL)
  const [change, increase] = LEADING_CHANGE.test(around.before)
    ? take('before', LEADING_CHANGE)
    : take('after', TRAILING_CHANGE)
  const [name, noun] = [around.before.replace(/[:=] ?$|(?<= )by $/u, ''), around.after.trim()]
  if (change === undefined && around.before.endsWith('by ')) return null
  if (!isNeutral(name) || !isNeutral(noun.replace(PLAIN_UNIT, '')) || !noun.startsWith(lowUnit)) return null
  // A rank, a date or a part of a word: 前3名, top 10, 2027年, 3rd, Q4.
  if (
    /(?:[第前a-z-]|\b(?:top|level|grade) )$/iu.test(name) ||
    /^(?:[等星级号-]|st\b|[nr]d\b|th\b)/iu.test(noun)
  )
    return null
  if (/^(?:19|20)\d\d年|^[1-9]\d{0,2}\.\d{3}(?![\d%万亿])/u.test(low + noun)) return null
  if (noun.startsWith('%') && change === undefined && /\p{Script=Han}/u.test(name) && !NAMES_SHARE.test(name))
    return null
  // Without digits it takes a known unit to make a figure: not 争创一流, nor "one per class".
  const isCounted = /^[a-z%倍]/iu.test(noun) || figuresIn(`二${noun}`).length > 0
  if (!/\d/u.test(figure) && !isCounted && name + noun + rates.join('') !== '') return null

  const isMoney = HAS_CURRENCY.test(figure + noun.replace(/(?<=\S) .*|单元/u, ''))
  const money = isMoney
    ? (parseMoney(figure + around.after) ?? parseMoney(figure + (noun.startsWith('元') ? '元' : '')))
    : null
  const measure = isMoney ? money : measureOf(low, high)
  const bounded = measure && withBounds(measure, ...bounds)
  if (bounded === null) return null
  const unit = money?.unit || unitOf(noun, bounded.value === 1)
  return {
    ...bounded,
    ...(bounds.length > 0 && bounds.every((one) => STRICT_BOUND.test(one.trim())) && { strict: true }),
    unit: unit && asWritten(written, unit),
    ...(rates.length > 0 && { per: rates.map((one) => asWritten(written, one)).join('/') }),
    ...(change !== undefined && { change: increase === undefined ? 'decrease' : 'increase' }),
  }
}

/** A part of the target (其中省级1个), or how things stand. */
const isHarmless = (remark: string): boolean =>
  /^(?:其中|含|包[含括]|[去上]年为?\d|目前|including |of which |currently )/iu.test(remark)

export const parseQuantity = (written: string): Quantity | null =>
  beforeRemarks(written, wholeQuantity, isHarmless)
