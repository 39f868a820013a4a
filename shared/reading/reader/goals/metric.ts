import { pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn } from '../phrases/dates.ts'
import type { Figure } from '../values/figures.ts'
import { asWritten, toSimplified } from '../text/toSimplified.ts'
import { COMMITMENT } from './goalWords.ts'

/** A goal's metric: what it counts, in the words of its clause. */

const TIME_WORDS = words`全年 年内 年底前? 今年 本年度? 本学期 每年 [上下]半年 第[一二三四1-4]季度`
const INTENT_WORDS = words`至少 最少 力争 争取 确保 实现 做到 要 将`
const LEADING_FILLER = pattern`^${['其中', TIME_WORDS, INTENT_WORDS, words`再 并 的 \s`]}+`
const BOUND_WORDS = words`不(?:得|能|应)?(?:[少低小高多大]于|超过) 至少 最少 达到 达 超过`
const LINKING_WORDS = words`[“"「『][一二两三四五六七八九\d]个 (?<!节)约 占 为 共 计 在 以 的 ： : [≥≧⩾≤≦⩽＞＜><=＝] \s`
const TRAILING_FILLER = pattern`${[BOUND_WORDS, LINKING_WORDS]}+$`

/** 由3家增至, 提高到. */
const CHANGE_TO =
  /(?:[由从][^由从，,]{1,8}?)?(?:增[长加]?|提[高升]|成长|发展|壮大|扩[大充展]|延长|上升|降低?|下降|减少|压缩|控制)[到至]\s*$/u

/** … evenings with 150 participants, … members by March. */
const ENGLISH_DETAIL = /(?<=\S)\s(?:with|by|before|until)\s.*$/iu
const PREPOSITION = /^(?:of|by|in|at|for|from|before|to|towards?|within|on)\b/iu
const GOAL_LABEL = /^(?:goal|objective|target|aim) ?\d{0,2} ?[:.=–-] ?/iu
const OF_ALL = /^of (?:all )?(?:the |our )?/iu
const ENGLISH_MINIMUM = ['more than', 'over', 'above', 'no fewer than', 'no less than', 'a minimum of']
const ENGLISH_FILLERS = [
  words`from to by at least most`,
  ENGLISH_MINIMUM,
  words`about around approximately up`,
]
const ENGLISH_FILLER = withFlags('i', pattern`(?:\b${ENGLISH_FILLERS}\s*)+$`)

/** A clause without its leading deadline and words of intent: 力争6月底前建会 gives 建会. */
export function stripLeadIn(clause: string): string {
  const bare = clause.trim().replace(LEADING_FILLER, '')
  const [phrase] = datesIn(bare.slice(0, 40))
  const rest = phrase?.start === 0 ? bare.slice(phrase.end).replace(/^之?前?/u, '') : bare
  return rest.replace(LEADING_FILLER, '')
}

/** The other entries of a list of figures: 新建工会20家、发展会员300名. */
const LISTED_BEFORE = /^.*(?:\d[^、\d号楼]{1,3}|[一二两三四五六七八九十][家个名次场户间项件所])、/u
const LISTED_AFTER = /、(?=[^、]*(?:\d|[一二两三四五六七八九十]+[家个名次场户间项件所])).*$/u
const FUNCTION_WORD = /^(?:有|使|让|以|由|在|从|对|为|把|将|与|和|及|给|向|于)$/u
/** A longer text before the figure is reduced to its last verb. */
const MAX_ACTION_LENGTH = 8
const LAST_VERB = pattern`${COMMITMENT}[了到出好]?$`
const NOT_AN_ACTION = /年|学期|每人|人均|名额|计划|做到|达|实现/u

/** The action in the words before a figure: 新建 in 新建二十家工会. */
function actionOf(before: string): string {
  if (before.length <= MAX_ACTION_LENGTH) return FUNCTION_WORD.test(before) ? '' : before
  const verb = LAST_VERB.exec(before)?.[0] ?? ''
  return NOT_AN_ACTION.test(verb) ? '' : verb
}

/** What is counted follows the figure, unless a preposition does: Raise membership to 95% of staff. */
function englishMetric(clause: string, lead: string, rest: string, unit: string | null): string {
  const before = lead.replace(GOAL_LABEL, '')
  const after = rest.replace(/\s?\(.*$/u, '')
  if (after.length >= 2 && !PREPOSITION.test(after)) return after.replace(ENGLISH_DETAIL, '')
  if (before.includes(' ')) return before
  // Answer 100% of the proposals, Raise £500 for the library: the verb alone says too little.
  if (unit === '%' && before !== '' && OF_ALL.test(after))
    return `${before} ${after.replace(OF_ALL, '').replace(ENGLISH_DETAIL, '')}`
  return clause
    .replace(GOAL_LABEL, '')
    .replace(ENGLISH_DETAIL, '')
    .replace(/\s?\(.*$/u, '')
    .trim()
}

/** The action and the noun around a figure: 新建二十家工会 gives 新建工会. */
export function metricOf(written: string, { start, end, unit }: Figure): string {
  const clause = toSimplified(written)
  const after = clause
    .slice(end)
    .replace(LISTED_AFTER, '')
    .replace(/^(?:[/／][年人次月]|[（(][^（）()]{1,3}[)）]|[的\s])+/u, '')
    .replace(/^为.*$/u, '')
    .trim()
  const before = stripLeadIn(clause.slice(0, start).replace(LISTED_BEFORE, ''))
    .replace(CHANGE_TO, '')
    .replace(TRAILING_FILLER, '')
    .replace(ENGLISH_FILLER, '')
    .trim()
  if (!/\p{Script=Han}/u.test(clause)) {
    return englishMetric(clause, before, after, unit)
  }
  // No noun follows the figure. In 全年共四期 none precedes it either, so the whole clause is used.
  if (after.length < 2) return before === '' ? written.trim() : asWritten(written, before)
  return `${asWritten(written, actionOf(before))}${asWritten(written, after)}`
}
