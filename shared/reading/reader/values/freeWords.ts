/** A value may hold words that no rule lists: a name, a unit, a note. They must not change what its figure means. */
import { pattern, withFlags, words } from '../text/patterns.ts'
import { NUMBER_WORD } from './englishNumbers.ts'
import { BOUND_AFTER, BOUND_BEFORE } from './numbers.ts'

const english = (list: readonly string[]): RegExp => pattern`\b${list}\b`

/** The figure is a difference, an extra, or of another year. */
export const RELATIVE = withFlags(
  'i',
  words`(?<!评)比(?![赛例武率]) 较 [增减降涨另再扣欠剩] (?<!参)加 提[高升] 节[约省] 缩 延长 扩[大展] 提前 ^少$ [上下]调 [结其]余 超[支出] 缺口 额外 [去上往前明]年 原(?![创料则]) 已`,
  english(words`less fewer more extra additional another further plus minus than increased? decreased? reduced? cut
    saves? savings? up down off last previous next was remaining left`),
)

const CHANGES_MEANING = withFlags(
  'i',
  RELATIVE,
  // Another figure. 三八节 and 一线 are names.
  /[^\p{L} '’&、“”-]|[二两三四五六七八九十百千万亿半几倍折]|一(?!线)|^数$|[多余负]$|^[多余]/u,
  pattern`\b${NUMBER_WORD}`,
  english(
    words`hundreds? thousands? [mb]illions? trillion dozens? lakhs? crores? grand odd k mn? bn half thirds? quarters? fifths? double twice`,
  ),
  // A rate.
  words`[每各均] 单[价人次场] 标准(?!化) [日月周](?!年)`,
  english(
    words`per each every apiece an? pp unit head daily (?:hour|week|fortnight|month|quarter|term|year|annual)ly`,
  ),
  // A bound, a denial, a condition or the present state.
  pattern`${BOUND_BEFORE}(?<![a-z](?=[a-z]))|(?<![a-z](?=[a-z]))${BOUND_AFTER}`,
  words`[不未无非否没或若如除仅待] 视情 以外 之外 其中 部分 下列 [上下]述 取消 申请 批准 自[费付理] 个人(?:承担|支付|出) 保底 起步 目前 现有`,
  english(
    words`no not never or if unless except excl? excluding without but before after by which currently now
      exceed beat cap limit ish`,
  ),
)

/** Names that only look like a number or a bound (三八, 超市, follow-up) are neutral. */
export const isNeutral = (text: string): boolean =>
  !CHANGES_MEANING.test(
    text.replace(/生日|节日|超市|附近|[a-z]-up|(?:[Ss]et|[Ss]ign) up|三八|五[一四]|[六七八]一/gu, ''),
  )
