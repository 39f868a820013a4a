/** Doubled words, and words and idioms that are written wrongly. */
import { pattern, withFlags, words } from '../reader/text.ts'
import { WRONG_WORDS } from './lists/wrongWords.ts'
import { blockRule, rangeOfMatch, type ProofRule } from './rule.ts'
import { inScript } from './script.ts'

const ENTRIES = new Map(
  WRONG_WORDS.map((entry) => {
    const [wrong = '', right = '', ...innocent] = entry.split(/[>!]/u)
    return [wrong, { right, innocent }]
  }),
)
const WRONG = withFlags(
  'g',
  [...ENTRIES.keys()].toSorted((a, b) => b.length - a.length),
)

/** Whether `word` is in the text so that it overlaps the range. */
const overlaps = (text: string, word: string, start: number, end: number): boolean =>
  text.slice(Math.max(0, start - word.length + 1), end + word.length - 1).includes(word)

const misspelt = blockRule((text) =>
  [...text.matchAll(WRONG)].flatMap((match) => {
    const { start, end } = rangeOfMatch(match)
    const entry = ENTRIES.get(match[0])
    if (entry === undefined || entry.innocent.some((word) => overlaps(text, word, start, end))) return []
    return [{ kind: 'wrong-word', start, end, replacement: entry.right, group: match[0] }]
  }),
)

export const wrongWords: ProofRule = (text) =>
  misspelt(text).flatMap((hit) => {
    const replacement = inScript(hit.replacement ?? '', text.plan.lang)
    // Both spellings may be one in Traditional characters.
    return replacement === hit.block.text.slice(hit.start, hit.end) ? [] : [{ ...hit, replacement }]
  })

/** Repeated on purpose (研究研究, 一步一步), or as two parts of speech (代表代表职工, 管理管理人员). */
const REPEATABLE = words`
  [一两几每很好太多越][\p{Script=Han}]{1,3} [\p{Script=Han}]{1,2}[啊呀吧哈] 研究 讨论 商量 考虑 了解 休息 放松 锻炼 热闹 高兴
  非常 特别 许多 永远 慢慢 加油 代表 领导 服务 保障 组织 监督 教育 影响 改革`
const IS_REPEATABLE = pattern`^${REPEATABLE}$`
const DOUBLED_WORD =
  /(\p{Script=Han}{2,6})\1(?![员者师]|人员|对象|负责人|[材资]料|经费|内容|计划|方案|制度|时间)/gu
const DOUBLED_PARTICLE = withFlags(
  'g',
  /(?<![目标])的的(?![确士])/u,
  /(?<![为除不明])了了(?![解之结])/u,
  /(?<![共温缓柔平总饱祥亲调])和和(?![谐睦美平气])/u,
  /(?<![现存所实正内潜旨重自健好贵意])在在(?![职校岗线编建册读场家外座训])/u,
  /(?<![参给赠])与与(?![会时其之众])/u,
  /(?<![普涉以顾惠])及及(?![时早格])/u,
  /(?<![合一吞])并并(?![不非未没且行])/u,
  // 好 completes the verb before it, unlike in 好好休息, and starts no word of its own, unlike in 做好好事.
  pattern`(?<=${words`[抓做办搞建管用写选] 落实 发挥 维护 开展`})好好(?![人事书声学干的地]|[家作习][风品惯])`,
  /各各(?!有)|把把(?![关握脉控])|将将(?![来近军要])/u,
)
const DOUBLED_ENGLISH = /\b(the|an?|of|to|and|for|with|will|be) \1\b/gu
const DOUBLED_STOP = /[，、；：。](?:[，、；]+|(?<!。)[：。](?!。)|(?<!。。)。(?!。))/gu

/** A quoted slogan or title may repeat itself. */
const isQuoted = (text: string, start: number): boolean =>
  /[“「《][^”」》]*$/u.test(text.slice(Math.max(0, start - 12), start))

export const doubledWords = blockRule((text, block) => {
  const keep = (match: RegExpExecArray, length: number) => ({
    kind: 'doubled' as const,
    ...rangeOfMatch(match),
    replacement: block.text.slice(match.index, match.index + length),
  })
  const isSlip = ({ 1: word = '', index }: RegExpExecArray): boolean =>
    !IS_REPEATABLE.test(word) &&
    new Set(word).size > 1 &&
    !/^[一二三四五六七八九十〇零]+$/u.test(word) &&
    !isQuoted(text, index)
  return [
    ...[...text.matchAll(DOUBLED_WORD)].filter(isSlip).map((match) => keep(match, match[0].length / 2)),
    ...[...text.matchAll(DOUBLED_PARTICLE)].map((match) => keep(match, 1)),
    ...[...text.matchAll(DOUBLED_ENGLISH)].map((match) => keep(match, match[1]?.length ?? 0)),
    ...[...text.matchAll(DOUBLED_STOP)].map((match) => ({
      ...keep(match, 1),
      ...(match[0].includes('。') && { replacement: '。' }),
    })),
  ]
})
