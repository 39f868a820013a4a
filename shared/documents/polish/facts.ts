/** Finds the figures, dates, names and honours in a text, under keys that survive rewording. */
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { narrow, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { Fact } from '#shared/text/factWarnings.ts'
import { splitNumber } from '../review/newBlocks.ts'
import { termsNameWork, termSet } from './terms.ts'

/** `slot` is the fact's place in its clause, whatever its value. `implies` has vaguer keys: 3月 for 3月18日. */
export type LocatedFact = Fact & { slot: string; implies: string[]; isArticle: boolean }

const NUMBER =
  '\\d+(?:,\\d{3})*(?:\\.\\d+)?(?:\\s?[万亿千](?![米克])(?:\\d(?![\\d.]))?)?|(?!十分)[〇零一二两三四五六七八九十][〇零一二两三四五六七八九十百千万亿]*'
const UNIT = `个?百分点|人次|场次|个?[小课学]时|分钟|平方米|公[里斤]|千[米克]|周年|季度|个月|月份|年度|等奖|[%％‰人名位个次场项件份户家所支批期届篇本册条张台套辆间门节堂幅对组队类种轮起例元分块年月日号天周岁米吨斤倍级桶箱袋盒]`
const [AT_LEAST, AT_MOST] = [/不[少低]于|至少|以上|[余多来](?!于)/u, /不超过|不[高多]于|[至最]多|以[下内]/u]
const FIGURE = `(?<lead>不[少低高多]于|不超过|至[少多]|最多|第|百分之)?(?:(?<from>${NUMBER})\\s?[-—–~～至到]+\\s?(?=(?:${NUMBER})(?:${UNIT})))?(?<number>${NUMBER})\\s?[余多来]?(?<unit>${UNIT})?(?:(?<=月份?)(?:(?<day>${NUMBER})[日号]|(?<third>[上中下]旬)))?(?:及?以[上下内])?`
const DATE = `(?:星期|周)[一二三四五六日]|每个?(?:[天周月年]|季度|学期)|元旦|春节|元宵|清明|端午|中秋|重阳|国庆|(?:教师|妇女|劳动|儿童|青年)节`
const WORDS = 'one two three four five six seven eight nine ten eleven twelve'.split(' ')
const COUNTED = new RegExp(
  `${DATE}|[壹贰叁肆伍陆柒捌玖拾佰仟]{2,}元|\\b(?:${[...ENGLISH_MONTHS, ...WORDS.slice(1)].join('|')})\\b|${FIGURE}`,
  'gu',
)
const SAME_UNITS = [
  '人 名 位 人次',
  '次 场 场次 期 轮 批 节 堂',
  '件 项 条 份 篇 幅',
  '户 家',
  '队 支 组',
  '元 块',
  '日 号',
  '月 月份',
  '年 年度',
  '% ％',
]
/** The key of a count or an amount: its number, and a unit that is no time, rank or share. */
const COUNT = /^([\d.]+)([^\d.%‰月年日天周届级分]?)[≤≥]?$/u

const PERSON =
  '[王李张刘陈杨黄赵吴徐孙胡朱郭罗郑梁宋唐韩冯邓曹彭肖袁潘蒋蔡杜魏吕沈姚卢姜崔谭廖汪贾邹孟秦邱侯薛]\\p{Script=Han}{0,2}?(?=同志|老师|主席|书记|校长|主任|经理|教授)'
const AWARD =
  '奖[状章杯]?(?![励金品])|[冠亚季]军|第.名|标兵|能手|[模示]范(?:职工[之小]家|单位|校|岗)?|(?:先进|优秀|文明)[^、，和及等]{0,6}?(?:集体|单位|个人|工作者|工会|组织|[之小]家|班组|校园)|先锋号|红旗[手单集][位体]?|文明岗'
const HONOUR = new RegExp(
  [
    '(?<=荣获|获评|评为|授予|荣膺)(?!了).+?(?=称号|并|$)',
    `(?<=获得?|[取赢夺摘]得|捧回|荣获|获评|评为)(?![得评]).*(?:${AWARD}|(?=称号))`,
    `(?<!(?:争|创建|申报|参评|评选|推荐).*)(?:全国|国家级|[省市区县])[^、省市区县]{0,8}(?:${AWARD})(?![^、]*评[选比])`,
    '(?<=\\b(?:won|awarded|received) ).*\\b(?:[Aa]ward|[Pp]rize|[Mm]edal|title)\\b',
  ].join('|'),
  'gu',
)

/** The form in which names and honours are looked up. */
export const bare = (text: string): string =>
  narrow(toSimplified(text))
    .toLowerCase()
    .replace(/[\s“”‘’‚‛"'「」『』《》了的级]|荣誉|称号|(?<=第.)名/gu, '')

/** 1万2 is 1.2万. */
const amountOf = (number: string): number | string =>
  numeralValue(number.replace(' ', '').replace(/^(\d+)([万千])(\d)$/u, '$1.$3$2')) ?? number

function keysOf({ 0: text, groups = {} }: RegExpExecArray): string[] {
  const { lead, from, number, unit = '', day, third } = groups
  if (number === undefined)
    return [
      WORDS.includes(text) ? String(WORDS.indexOf(text) + 1) : text.replace('星期', '周').replace('个', ''),
    ]
  // A Chinese numeral without a unit belongs to a word.
  if (unit === '' && lead !== '百分之' && !/\d|[万千百十]$/u.test(number)) return []
  // 个 says no more than a bare number.
  const same =
    unit === '个' ? '' : (SAME_UNITS.find((units) => units.split(' ').includes(unit))?.charAt(0) ?? unit)
  const key = `${lead === '第' && same === '人' ? lead : ''}${amountOf(number)}${lead === '百分之' ? '%' : same}`
  const detail = day
    ? `${numeralValue(day)}日`
    : (third ?? (AT_MOST.test(text) ? '≤' : AT_LEAST.test(text) ? '≥' : ''))
  const start = from && `${numeralValue(from) ?? from}${same}`
  return start ? [`${start}~${key}${detail}`, start, key, key + detail] : [key + detail, key]
}

const CLAUSE = /(?:《[^《》]*》|(?<=\d),(?=\d{3})|[.:](?=\d)|[^，。；：！？,.;:!?\t])+/gu

export const unnumberedClauses = (text: string): string[] =>
  text.split('\n').flatMap((line) => splitNumber(line.trim())[1].match(CLAUSE) ?? [])

/** `people` are the names to look for besides those that come with a title, such as 老师. */
export function factsIn(text: string, people: readonly string[]): LocatedFact[] {
  const names = people.map(bare).filter((name) => name.length > 1)
  const spaced = names
    .sort((a, b) => b.length - a.length)
    .map((name) => Array.from(name, (char) => RegExp.escape(char)).join('\\s*'))
  const named = new RegExp(
    ['《[^《》]*》', ...spaced.map((name) => `(?<![a-z])${name}(?![a-z])`), PERSON].join('|'),
    'giu',
  )
  return unnumberedClauses(text).flatMap((whole) => {
    const clause = splitNumber(whole.trim())[1]
    const found: (Omit<LocatedFact, 'slot'> & { index: number })[] = []
    // Each find is masked, because an honour or a name may hold a numeral.
    let rest = narrow(toSimplified(clause))
    const take = (kind: Fact['kind'], index: number, length: number, [key, ...implies]: string[]): void => {
      if (!key) return
      const words = clause.slice(index, index + length).trim()
      // 一项大事 and 三个方面 count nothing that anybody reported.
      const isArticle = /^一[^月届等]$/u.test(words) || rest.startsWith('方面', index + length)
      found.push({ kind, text: words, key, clause, implies, index, isArticle })
      rest = rest.slice(0, index) + '□'.repeat(length) + rest.slice(index + length)
    }
    for (const { 0: list, index } of rest.matchAll(HONOUR))
      for (const one of list.matchAll(/[^、]+/gu))
        take('honour', index + one.index, one[0].length, [bare(one[0])])
    for (const { 0: name, index } of rest.matchAll(named)) take('name', index, name.length, [bare(name)])
    for (const match of rest.matchAll(COUNTED)) take('figure', match.index, match[0].length, keysOf(match))
    const frame = rest.replace(/\s/gu, '').replace(/□+/gu, '□')
    return found
      .sort((a, b) => a.index - b.index)
      .map((fact, place) => ({ ...fact, slot: `${fact.kind} ${place} ${frame}` }))
  })
}

/** Whether the name of an honour is in a clause, perhaps with other words in between: 在区征文比赛中获二等奖. */
export function hasHonour(text: string): (key: string) => boolean {
  const clauses = unnumberedClauses(text).map((clause) => bare(clause))
  return (key) => {
    const letters = key.replace(/比赛|竞赛|评比|活动/gu, '').split('')
    const isIn = (clause: string): boolean => {
      let at = 0
      return letters.every((letter) => (at = clause.indexOf(letter, at) + 1) > 0)
    }
    return clauses.some(isIn)
  }
}

/** Whether a text states a fact. A number without a unit matches the same number with any: 2万 and 2万元. */
export function statesFact(text: string): (fact: Fact) => boolean {
  const keys = new Set(factsIn(text, []).flatMap(({ key, implies }) => [key, ...implies]))
  const counts = new Set([...keys].flatMap((key) => COUNT.exec(key)?.[1] ?? []))
  const [words, terms, isWon] = [bare(text), termSet(text), hasHonour(text)]
  const hasFigure = (key: string): boolean => {
    const [, number, unit] = COUNT.exec(key) ?? []
    if (keys.has(key)) return true
    return number !== undefined && (unit === '' ? counts : keys).has(number)
  }
  return ({ kind, key }) => {
    if (kind === 'figure') return key.split('~').every(hasFigure)
    if (kind === 'work') return termsNameWork(terms, key)
    return kind === 'honour' ? isWon(key) : words.includes(key)
  }
}

/** Whether two figures differ only in that one has a unit. */
export const isSameCount = (a: Fact, b: Fact): boolean =>
  a.kind === 'figure' && b.kind === 'figure' && statesFact(a.text)(b) && statesFact(b.text)(a)
