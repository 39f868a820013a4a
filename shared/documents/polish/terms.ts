/** Compares wordings by their terms, which needs no dictionary of Chinese words. */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'

const NUMERAL = '[\\d一二两三四五六七八九十]+'
/** A day is a date only after its month: 一日游 and 一日捐 are names. */
const DAY = new RegExp(`(?<=月份?)${NUMERAL}[日号]`, 'gu')
/** Words that any plan or summary has, so they tell no work from other work. */
const COMMON = new RegExp(
  [
    '(?:教?职工|教工|教师|老师|会员|员工|干部|同志|人员|分?工会|[我全本][校系局厂院会]|学校|机关|单位|我们|大家|广大|全体|全员)',
    '(?:组织|开展|举[办行]|召开|进行|参[加与赛]|[做抓搞办开]好|完成|实[现施]|落实|推[进动]|加强|强化|深化|提[高升]|增强|促进|发挥|坚持|继续|确保|做到|达到|争取|力争|安排|围绕|通过)',
    '(?:认真|积极|深入|切实|努力|精心|广泛|持续|不断|充分|扎实|进一步|顺利|圆满|成功|各[项类种]|有关|相关|以及|其中|此外|同时|方面|情况)',
    '(?:活动|工作|比赛|竞赛|大赛|计划|任务|目标|全年|年度|今年|以[上下内])',
    DAY.source,
    // 五一期间 counts nothing.
    `${NUMERAL}(?:月份?|[个次项名人场年]|期(?!间))|期间`,
    '[的了等及与并在为对于共赛]',
    '\\b(?:the|and|for|with|our|all|was|were|has|have|had|will|from|that|this|staff|members?|hold|held|run|ran|organi[sz]ed?|work|year)\\b',
  ].join('|'),
  'gu',
)
const SHORT_FORMS: Readonly<Record<string, string>> = {
  教职工代表大会: '教代会',
  职工代表大会: '职代会',
  健康检查: '体检',
  身体检查: '体检',
}
const LONG_FORM = new RegExp(Object.keys(SHORT_FORMS).join('|'), 'gu')

export const normal = (text: string): string => toSimplified(text).toLowerCase()

/** Pairs of Chinese characters, and other words by their first letters. */
export const matchingTerms = (text: string): string[] =>
  [...normal(text).matchAll(/(?=(\p{Script=Han}{2}))|[a-z]{3,}|\d+/gu)].map(
    ([word, pair]) => pair ?? word.replace(/(?<=...)(?:s|ed|ing)$/u, '').slice(0, 6),
  )

const shortened = (text: string): string =>
  normal(text).replace(LONG_FORM, (long) => SHORT_FORMS[long] ?? long)

/** With those of the short forms, by which a text may name the same work. */
export const termSet = (text: string): Set<string> =>
  new Set([text, shortened(text)].flatMap((one) => matchingTerms(normal(one).replace(DAY, ' '))))

/** In lower case and Simplified Chinese, with spaces in the place of common words. */
export const withoutCommon = (text: string): string =>
  normal(text).replace(COMMON, ({ length }) => ' '.repeat(length))

/** The terms that tell a text from others. Figures are compared separately. */
export const keyTerms = memoize((text): string[] => [
  ...new Set(matchingTerms(withoutCommon(text).replace(/\d/gu, ' '))),
])

/** A name's key terms. Where common words leave only single characters, as in 教师节活动, their pairs serve. */
export const nameTerms = memoize((name): string[] => {
  if (keyTerms(name).length > 0) return keyTerms(name)
  const left = withoutCommon(name)
  return [...new Set(matchingTerms(name))].filter((term) =>
    term.split('').some((one) => /\p{Script=Han}/u.test(one) && left.includes(one)),
  )
})

/** So many terms name even the longest row. */
const ENOUGH = 4

/** Whether a text with these terms names the work. It may be reworded, so half of one of its clauses will do. */
export function termsNameWork(terms: ReadonlySet<string>, title: string): boolean {
  const found = (own: readonly string[]): number => own.filter((term) => terms.has(term)).length
  const all = nameTerms(title)
  // 工会活动 has only common words.
  if (all.length === 0) return [...termSet(title)].every((term) => terms.has(term))
  const clauses = [title, shortened(title)]
    .flatMap((name) => [name, ...name.split(/[，；：、,;:（()）]/u)])
    .map(keyTerms)
  return (
    found(all) >= ENOUGH || [all, ...clauses].some((own) => own.length > 0 && 2 * found(own) >= own.length)
  )
}
