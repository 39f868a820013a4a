/**
 * What money and quantities share: a whole number in either language, its range, its bound and its rate.
 * The rules apply to `plainForm(text)`, with the `i` flag.
 */
import { times, numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { type PatternPart, pattern, withFlags, words } from '../text/patterns.ts'
import { ENGLISH_NUMBER, englishValue, NUMBER_WORD } from './englishNumbers.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** A longer value is kept as words, which also bounds the work of every rule. */
export const MAX_VALUE_LENGTH = 160

/** Simplified and half-width, at the same offsets. ， stays, since it rarely separates thousands. */
export const plainForm = (text: string): string =>
  toSimplified(text).replace(/[！-＋－-～\u3000﹪]/gu, (char) => char.normalize('NFKC'))

/** A value without its padding and full stop. */
export const plainValue = (text: string): string =>
  plainForm(text)
    .trim()
    .replace(/[。.;]$|(?<=\d)[，\p{Zs}](?=\d{3}(?!\d))(?<=(?<![\d.])\d{1,3}.)/gu, '')
    .replace(/\p{Zs}+/gu, ' ')

/** Matches a text from its first character to its last. */
export const whole = (...alternatives: PatternPart[]): RegExp => withFlags('i', pattern`^${alternatives}$`)

const FORMAL = '壹贰貳叁参肆伍陆柒捌玖拾佰仟〇wW'
const ORDINARY = '一二二三三四五六七八九十百千零万万'
const NUMERALS = '〇零一二两三四五六七八九十百千万亿壹贰貳叁肆伍陆柒捌玖拾佰仟'
const DIGITS = /\d{1,15}(?:[,\u00A0\u202F]\d{3}| 000){0,4}(?:\.\d{1,6})?(?!\d)/u
/** Without a currency, 5m is metres. */
const SCALE_WORD = /[ -](?:hundred|thousand|[mb]illion|dozen)|[kw]|bn|(?<=[£$€¥₹][\d., –-]{1,16})m/u
/** The characters of a number; `numberOf` says whether they make one. 1,200, 3万5, 十余万, 一点五万, 2w, 5k, sixty. */
export const NUMERAL = pattern`
  (?<![a-z])(?:half )?(?:a )?${NUMBER_WORD}(?:[ -](?:and a half|(?:and )?${NUMBER_WORD})){0,12}|
  (?:(?<!\d\.?)${DIGITS}|(?<![${NUMERALS}数几])[${NUMERALS}])
  (?:(?<=\d)${SCALE_WORD}(?![a-z])|(?<!\d)点?[${NUMERALS}]|(?<=\d) ?[十百千万亿]|个亿|[多余来]|(?<=[百千万亿零])${DIGITS}){0,24}`

const DIGIT = /[\d.]+|[一二两三四五六七八九]/u
const BELOW_MYRIAD = pattern`(?:零?${DIGIT}千)?(?:零?${DIGIT}百)?(?:零?${DIGIT}?十)?(?:零?${DIGIT})?`
const IN_ORDER = whole('零', pattern`(?:${BELOW_MYRIAD}亿)?(?:${BELOW_MYRIAD}万)?${BELOW_MYRIAD}`)
/** Digits that do not fill their places: 1万25, 1.5万3, 007. */
const UNCLEAR = /万(?!\d{4}$)[\d.]{2,}$|千(?!\d{3}$)[\d.]{2,}$|百[\d.]{3}|亿[\d.]+$|\.\d+\D+\d|^0\d/u
/** Speech leaves out the last place: 三千五, 1万5, 一百二万. */
const SPOKEN = /([百千万亿])[1-9一二两三四五六七八九](?=[万亿]|$)/gu
const NEXT_PLACE: Record<string, string> = { 百: '十', 千: '百', 万: '千', 亿: '千万' }
const DECIMAL = /^([^点万亿]+)点([零一二三四五六七八九]+)/u
const ENGLISH = whole(ENGLISH_NUMBER, /[\d.]+m/u)

/** The value of a NUMERAL, or null if it is malformed. */
export function numberOf(written: string): number | null {
  // Saves compiling the English grammar for a Chinese plan.
  if (/^(?:0|[1-9]\d*)(?:\.\d+)?$/u.test(written)) return Number(written)
  if (!/[一-鿿]/u.test(written) && ENGLISH.test(written))
    return /^0\d/u.test(written) ? null : englishValue(written)
  const text = written
    .replace(/[多余来个 ]|,(?=\d{3})/gu, '')
    .replace(/./gu, (char) => ORDINARY[FORMAL.indexOf(char)] ?? char)
    .replace(
      DECIMAL,
      (_, ones: string, rest: string) => `${numeralValue(ones)}.${Array.from(rest, numeralValue).join('')}`,
    )
    .replace(SPOKEN, (spoken, place: string) => `${spoken}${NEXT_PLACE[place]}`)
  return IN_ORDER.test(text) && !UNCLEAR.test(text) ? numeralValue(text) : null
}

export type Measure = Pick<Amount, 'comparator' | 'value' | 'valueMax'>

export const NUMBER_RANGE_JOINER = / ?(?:[-—–~〜]{1,2}|至|到|\bto\b|(?<=\bbetween [^\n]{1,40})and\b) ?/u
export const SCALE = /(?:[百千佰仟]?[万亿]|[百千佰仟]|hundred|thousand|[mb]illion|(?<=\d)(?:[kmw]|bn))$/iu
/** Neighbouring digits are a range: 两三千, 五六个. */
const NEIGHBOURS = /^(.*?)(一[二两]|[二两]三|三[四五]|四五|五六|六七|七八|八九)(.*)$/u

/** One NUMERAL, or the two of a range that goes up. A last scale applies to both ends in 2-3万, not in 5000-1万. */
export function measureOf(low: string, high?: string): Measure | null {
  const from = numberOf(low)
  if (high === undefined) {
    if (from !== null)
      return { comparator: /[多余来]/u.test(low) ? 'about' : '=', value: from, valueMax: null }
    const [, head, pair, tail] = NEIGHBOURS.exec(low) ?? []
    return pair ? measureOf(`${head}${pair[0]}${tail}`, `${head}${pair[1]}${tail}`) : null
  }
  const valueMax = numberOf(high)
  if (from === null || valueMax === null || from >= valueMax) return null
  const scale = SCALE.exec(high)?.[0] ?? ''
  const [scaled = from, other] = [...new Set([scale, scale.replace(/^.(?=[万亿])/u, '')])]
    .map((one) => times(from, numberOf(`1${one}`) ?? englishValue(`1${one}`)))
    .filter((one) => one < valueMax)
  // 二到三百万 may start at 二万 or at 二百万.
  return other === undefined ? { comparator: 'range', value: scaled, valueMax } : null
}

/** The bounds that exclude their figure. */
const ABOVE = [words`> 超过? [高多大]于 逾`, /\b(?:(?:more|higher|greater) than|over|above)/u]
const BELOW = [words`< [少小低]于 不[到足]`, /\b(?:(?:less|fewer|lower) than|under|below)/u]
export const STRICT_BOUND = whole(ABOVE, BELOW)

/** Each comparator's words before a figure, and after it. */
const BOUNDS: readonly [Measure['comparator'], PatternPart, PatternPart][] = [
  [
    '>=',
    [
      words`>= [≥≧⩾] 至少 最[少低] 起[码碼] 不[得能应]?[少小低]于 不下于?`,
      /\b(?:at least|not? (?:less|fewer) than|(?:a )?min(?:imum|\.)?(?: of)?)/u,
      ABOVE,
    ],
    [
      /(?:\(含\)|[及或])?以上(?:\(含\))?|起(?![一-鿿])|\+(?! ?[a-z一-鿿£$€¥￥\d])/u,
      /(?:(?:or|and) (?:more|above|over)|minimum|at least)\b/u,
    ],
  ],
  [
    '<=',
    [
      words`<= [≤≦⩽] 至多 (?:最[多高])?不[得能应]?(?:超过?|[多高大]于|突破) 最[多高] 上限 限额`,
      /\b(?:at most|up to|not? more than|not (?:to exceed|exceeding|over))/u,
      /\b(?:(?:a )?max(?:imum|\.)?(?: of)?|within|capped at)/u,
      BELOW,
    ],
    [
      /(?:\(含\)|及)?(?:以[内下]|之内)(?:\(含\))?|内(?![一-鿿])|封顶|为限/u,
      /(?:or (?:less|fewer|below|under)|max(?:imum)?|at most)\b/u,
    ],
  ],
  [
    'about',
    [
      words`[~≈] 大[约概] (?<![签续解履节预合])约为? [将接]?近`,
      /\b(?:about|around|approx(?:imately|\.)?|roughly|some|nearly|almost|circa|ca?\.|est(?:imated|\.))/u,
    ],
    [/左右|上下/u, /(?:or so|approx(?:imately)?)\b/u],
  ],
]
export const BOUND_BEFORE = pattern`${BOUNDS.map(([, before]) => before)} ?`
export const BOUND_AFTER = pattern` ?${BOUNDS.map(([, , after]) => after)}`
export const UPPER_BOUND = pattern`${BOUNDS.flatMap(([comparator, ...sides]) => (comparator === '<=' ? sides : []))}`
const BOUND_WORDS = BOUNDS.map(([comparator, ...sides]) => ({ comparator, rule: whole(sides) }))

/** Null if the bounds disagree: 至少30人以内, 不超过2-3万. A range is rough already. */
export function withBounds<T extends Measure>(measure: T, ...bounds: (string | undefined)[]): T | null {
  const stated = BOUND_WORDS.filter(({ rule }) => bounds.some((one) => one && rule.test(one.trim())))
  const [{ comparator } = measure, other] = stated
  if (other !== undefined) return null
  if (measure.comparator !== 'range') return { ...measure, comparator }
  return comparator === 'about' || comparator === 'range' ? measure : null
}

/** What a rate can be for. */
const PER = pattern`${[
  words`人次 人天 场次 学[期年] 季度 半年 小时 课时 星期 班[级组] 小组 分会 部门 单位 车间 科室 支部 项目 职工 会员 教师 公[斤里] 平方?米`,
  '[人位名户家班组队校次期场届天日晚周月季年份个件本册套台辆车桌间张箱盒袋瓶斤项篇节餐]',
]}`
/** 每人, 每个分会, 人均. */
export const RATE_BEFORE = pattern`每[个位名]?${PER}|[人户月年场次日班]均`
/** /人, 每人, 一份, per meeting, a head, each, monthly. */
export const RATE_AFTER = pattern`
  ${/ ?[/·] ?每?| ?每个?|一(?=.(?![一-鿿]))/u}${PER}|
  (?: ?/ ?| (?:per|for each|for every|every) )[a-z]{2,20}\b|
  ${/ (?:an?|each) /u}${words`head person child member ticket time session meeting hour day night week month quarter term year`}\b|
  ${/ ?(?:each|apiece|pp|pcm|p\.?a|daily|weekly|monthly|quarterly|termly|yearly|annually)\b/u}`
const RATES = withFlags('gi', RATE_BEFORE, RATE_AFTER)
const RATE_MARK = /^[ /·]*(?:每(?:[个位名](?=.))?|一|(?:[a-z]+ )+)?|均$|ly$/giu
const SHORT_RATES = new Map(
  Object.entries({
    pp: 'person',
    pa: 'year',
    yr: 'year',
    mo: 'month',
    pcm: 'month',
    'p.a': 'year',
    annual: 'year',
    dai: 'day',
  }),
)

/** What the rates in a text are for: 每人每天 gives 人 and 天. */
export const ratesIn = (text: string): string[] =>
  (text.match(RATES) ?? [])
    .map((rate) => rate.replace(RATE_MARK, ''))
    .map((per) => SHORT_RATES.get(per) ?? per)
