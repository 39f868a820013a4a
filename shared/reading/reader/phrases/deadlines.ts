import type { Deadline } from '#shared/plan/plan.ts'
import { withFlags, words } from '../text/patterns.ts'
import { timesIn } from './times.ts'
import type { Span } from '../text/clauses.ts'
import { wholeTime } from '../values/time.ts'
import { datesIn, monthPhrases } from './dates.ts'

/** The halves and the end of the year, in order of precedence. */
const YEAR_PARTS = [
  // Not a reference to earlier results: 在巩固上半年成果的基础上.
  /上半年(?!\p{Script=Han}{0,8}(?:成果|成绩|基础|情况|未完成|结果|经验|遗留))|first half/iu,
  /下半年|second half/iu,
  /年底|年末|年终|(?<![一二三四五六七八九十两\d])年[内內]|岁末|year[- ]end|end of (?:the|this) year/iu,
]
/** 7—8月雨季前: the deadline is the start of something that fills these months. */
const BEFORE_EVENT = /^(?![之以]?前)[^，,。；;]{1,4}前/u

/** The deadline in a text: its last month, or else a half or the end of the year. */
export function deadlineOf(text: string): Deadline | null {
  const phrase = monthPhrases(text).at(-1)
  if (phrase !== undefined)
    return BEFORE_EVENT.test(text.slice(phrase.end))
      ? { month: phrase.months[0] ?? null, part: phrase.part }
      : phrase.deadline
  const yearPart = YEAR_PARTS.find((name) => name.test(text))?.exec(text)?.[0]
  if (yearPart !== undefined) return wholeTime(yearPart, {})?.deadline ?? null
  // 五一前, 二季度末, by Q3
  const times = /[前末底]|\b(?:by|before)\b/iu.test(text) ? timesIn(text) : []
  return times.findLast(({ end }) => /[前末底\w]/u.test(text.charAt(end - 1)))?.time.deadline ?? null
}

/** Marks a date as a deadline: 6月底前完成, 时限：6月. */
export const DEADLINE_WORD = /前|完成|完毕|时限|时间|期限|截止|达标|到位|投入使用|投用|交付/u
const DEADLINE_FILLERS = words`
  \p{Script=Han}{0,2}完毕 年[底末终内] 上半年 下半年 [以之]?前 完成 时限 时间 期限 截止 达标 到位 全部 全面 力争
  争取 确保 要求 任务 目标 完工 投入使用 投用 交付使用 建成 实现 务必 必须 今年 本年 要 须 [一-龥]?于 在 到 [：:]`
const DEADLINE_FILLER = withFlags('g', DEADLINE_FILLERS)

/** Whether a clause only gives the deadline of the clause before it: 6月底前全部完成. */
export function isDeadlineOnly(clause: string): boolean {
  const [phrase] = datesIn(clause)
  const rest = phrase === undefined ? clause : clause.slice(0, phrase.start) + clause.slice(phrase.end)
  if (/^(?:by|before)\s*$/iu.test(rest)) return true
  return DEADLINE_WORD.test(clause) && rest.replace(DEADLINE_FILLER, '').length <= 2
}

/** A sentence that is all in brackets: （12月底以前）. */
export const BRACKETED = /^[（(][^（）()]{2,30}[）)]$/u

/** 到年底，…, 力争6月底前，…. */
const LEADING_DEADLINE = /^(?:确保|力争|争取|计划)?(?:[到至][^，,]{2,16}|[^，,]{2,16}前)(?=[，,])/u

/** A deadline that starts a sentence also applies after its semicolons: 到年底，…；…；…. Maps those parts to it. */
export function inheritedDeadlines(text: string, sentences: readonly Span[]): Map<Span, Deadline> {
  const found = new Map<Span, Deadline>()
  let deadline: Deadline | null = null
  for (const [index, sentence] of sentences.entries()) {
    const before = sentences[index - 1]
    const followsSemicolon = before !== undefined && /^[；;]/u.test(text.slice(before.end, before.end + 1))
    if (followsSemicolon && deadline !== null) found.set(sentence, deadline)
    if (followsSemicolon) continue
    const time = LEADING_DEADLINE.exec(text.slice(sentence.start, sentence.start + 30))?.[0]
    deadline = time === undefined ? null : deadlineOf(time)
  }
  return found
}

/** The deadline in the rest of an English sentence: 90% turnout, by the end of the year. */
export const trailingEnglishDeadline = (rest: string): Deadline | null =>
  /\d/u.test(rest) || !/\b(?:by|before|until)\b/u.test(rest) ? null : deadlineOf(rest)
