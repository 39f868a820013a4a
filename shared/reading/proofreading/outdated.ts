/** Past congresses and five-year plans, and repealed or misnamed laws. These findings ask, and never rewrite. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { pattern, withFlags } from '../reader/text.ts'
import {
  CHECKED,
  FIVE_YEAR_PLANS,
  MISNAMED_LAWS,
  PARTY_CONGRESSES,
  REPEALED_LAWS,
  type Terms,
  UNION_CONGRESSES,
} from './lists/dated.ts'
import { type ProofHit, matchableText, rangeOfMatch, type ProofRule } from './rule.ts'
import { inScript } from './script.ts'

const TEENS = '十[一二三四五六七八九]'
const NUMBER = `${TEENS}|[二三]十[一二三四五六七八九]?`
const NO_NUMERAL = '(?<![一二三四五六七八九十第\\d])'
const TERM = `${NO_NUMERAL}(${NUMBER})`
const ORDINAL = `第(${NUMBER})`
/** Other bodies number their congresses too. */
const NOT_PARTY = '(?<!(?:工会|全总|团|妇女|妇联|少先队|[省市县区州]委?)的?)'

type Series = {
  kind: 'past-congress' | 'past-five-year-plan'
  terms: Terms
  mention: RegExp
  name: (term: string) => string
}

const SERIES: readonly Series[] = [
  {
    kind: 'past-congress',
    terms: PARTY_CONGRESSES,
    mention: withFlags(
      'g',
      pattern`(?:党的|中共)${TERM}[大届]`,
      pattern`${NOT_PARTY}${TERM}(?:大(?=[”」]?(?:会议|重要)?(?:精神|报告|召开|和))|届[一二三四五六七、中]{2,12}全会)`,
      pattern`(?:共产党|党的)${ORDINAL}次全国代表大会`,
    ),
    name: (term) => `党的${term}大`,
  },
  {
    kind: 'past-congress',
    terms: UNION_CONGRESSES,
    mention: withFlags(
      'g',
      pattern`(?:中国工会|全总|(?<![省市县区州校育总])工会)[“「]?${TERM}大`,
      pattern`中国工会${ORDINAL}次全国代表大会`,
    ),
    name: (term) => `中国工会${term}大`,
  },
  {
    kind: 'past-five-year-plan',
    terms: FIVE_YEAR_PLANS,
    mention: withFlags(
      'g',
      // 二十五 is a number.
      pattern`${NO_NUMERAL}(${TEENS})五(?![一二三四五六七八九十日号点名人个项次万千百元])`,
      pattern`${ORDINAL}个五年规划`,
    ),
    name: (term) => `“${term}五”`,
  },
]

/** The clause looks back, or is about the change itself. */
const LOOKS_BACK = /以来|回顾|总结|过去|收官|圆满|结束|荣获|被评为|结题|废止|修订为|取代|原《/u

const clauseAround = (text: string, { start, end }: Pick<ProofHit, 'start' | 'end'>): string =>
  (text
    .slice(Math.max(0, start - 30), start)
    .split(/[，,。；;]/u)
    .at(-1) ?? '') + (text.slice(start, end + 30).split(/[，,。；;]/u)[0] ?? '')

type Mention = Omit<ProofHit, 'kind'> & { subject: Series | 'law'; name: string }

const mentionsIn = memoizeWeak((block: Block): Mention[] => {
  const text = matchableText(block)
  const find = (subject: Mention['subject'], mention: RegExp): Mention[] =>
    [...text.matchAll(mention)].map((match) => ({
      block,
      ...rangeOfMatch(match),
      subject,
      name: match.slice(1).join(''),
    }))
  return [
    ...(/十/u.test(text) ? SERIES.flatMap((series) => find(series, series.mention)) : []),
    ...find('law', /《([^《》]{2,30})》/gu),
  ].filter((mention) => !LOOKS_BACK.test(clauseAround(text, mention)))
})

const RIGHT_TITLES = new Map(
  Object.entries(MISNAMED_LAWS).flatMap(([right, wrong]) => wrong.map((title) => [title, right] as const)),
)

/** A plan is judged by its own start, and one without a year by the table's date. */
export const outdated: ProofRule = ({ plan, blocks }) => {
  const month = plan.period.from ?? plan.signedOn ?? CHECKED
  const mentions = blocks.flatMap(mentionsIn)
  const ask = (
    { block, start, end }: Mention,
    kind: ProofHit['kind'],
    group: string,
    detail: string,
  ): ProofHit => ({
    kind,
    block,
    start,
    end,
    group,
    detail: inScript(detail, plan.lang),
  })
  const pastTerms = SERIES.flatMap((series) => {
    const own = mentions.filter(({ subject }) => subject === series)
    const names = series.terms.map(([name]) => name)
    const current = series.terms.findLastIndex(([, since]) => since <= month)
    // A plan that names the current term, or a later one, names the earlier ones on purpose.
    if (own.some(({ name }) => (numeralValue(name) ?? 0) >= (numeralValue(names[current] ?? '') ?? 0)))
      return []
    const now = series.name(names[current] ?? '')
    return own.filter(({ name }) => names.includes(name)).map((one) => ask(one, series.kind, now, now))
  })
  // Taiwan, Hong Kong and Macao have laws of their own.
  const isMainland =
    plan.lang === 'zh-Hans' || !blocks.some(({ text }) => /民國|勞基法|勞動基準法|香港|澳門/u.test(text))
  const laws = mentions.flatMap((mention) => {
    if (mention.subject !== 'law' || !isMainland) return []
    const title = mention.name.replace(/^中华人民共和国/u, '')
    const repealed = REPEALED_LAWS.find(([name, since]) => name === title && since <= month)
    if (repealed) return [ask(mention, 'repealed-law', title, `《${repealed[2]}》`)]
    const right = RIGHT_TITLES.get(mention.name) ?? RIGHT_TITLES.get(title)
    return right === undefined ? [] : [ask(mention, 'misnamed-law', title, `《${right}》`)]
  })
  return [...pastTerms, ...laws]
}
