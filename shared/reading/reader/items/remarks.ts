/** A task is a name, an order or a promise. These are the grammatical signs of a sentence that is none of them. */
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { timesIn } from '../phrases/times.ts'
import { maskQuoted } from '../text/clauses.ts'
import { type PatternRule, patternRule } from '../text/namedRule.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** The words before the verb of a main clause. */
const SUBJECT = /^(?:(?!wh|that |sure |[Ee]nsure |[Cc]heck |if |so |once |to |and )[\w’'£$-]+ ){1,5}/u

export const REMARK_SIGNS: readonly PatternRule[] = [
  patternRule(
    'negation',
    '本月不安排',
    withFlags(
      'i',
      /^(?:no(?:ne|thing|body)?),? (?!later)|^[^,;(]*(?:(?:do|does|will) not|(?:do|wo)n['’]t|be no) /u,
      /(?:不|暂无|没有)(?:再|安?排|[搞办开])|暂[无停](?:$|[。，])|^[没无]有?(?:$|活动|安排)/u,
    ),
  ),
  patternRule(
    'past',
    'Attendance averaged 34',
    withFlags(
      '',
      pattern`${SUBJECT}(?:was|were|had|already|[a-z]{3,}ed (?:\d+|the|an?|us))\b|^[^,;(]*\blast (?:year|time|[A-Z][a-z]+\b(?<!day))`,
      /^[（(]?(?:[去前往]年|上一?[次届])|^[^，,（(]{0,10}已/u,
    ),
  ),
  patternRule(
    'address',
    'Please tell Ann',
    /^[^(]*\b(?:(?<!-)[Yy]ou|I|me|[Pp]lease|[Kk]indly|[Tt]hanks)\b|^(?:\S+ ){3,}\S+\?$|[请迎](?:大家|各|于)|^[^，]*(?:如有|的话)|^谢谢|^祝|[找跟诉]我|[吗哦哈啦呀～][。！]?$/u,
  ),
  patternRule(
    'the plan itself',
    '本计划可调整',
    /\b[Tt]h(?:is plan|e above)\b|本(?:计划|方案)|^(?:以上|上[述面])/u,
  ),
  patternRule(
    'state',
    'The key is in the shed',
    withFlags(
      '',
      pattern`${SUBJECT}(?:(?:is|are|has|have) (?![a-z]+ing |to |on |due|in charge|responsible|(?:[a-z]+ly )?[a-z]+ed (?:to|for|on|in)|(?:(?:in|at) )?(?:\W|$))|(?:can|may|must) )`,
      /^[^，,（(]{0,10}(?:可以|可参|须|都[在是]|还[缺没]|太(?!极|阳|湖))/u,
    ),
  ),
]

/** A sentence shows what it is within this many characters. */
const HEAD = 160

/** The name of the first sign that these words have, apart from their times, fields and quotations. */
export const remarkSign = memoize((written): string | undefined => {
  const text = maskQuoted(toSimplified(withoutLabelled(written.slice(0, HEAD))))
  // "Last May" stays a sign of the past.
  const words = timesIn(text)
    .reduceRight(
      (rest, { start, end }) =>
        rest.slice(0, start) + (rest.endsWith('last ', start) ? 'year' : '') + rest.slice(end),
      text,
    )
    .replace(/^[\s:：，,–—-]+|^\w+(?: \w+)?, (?=(?:we|the|there|nothing) )/u, '')
  return REMARK_SIGNS.find(({ matches }) => matches(words))?.name
})
