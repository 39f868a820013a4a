/** Who the summary is by and what time it covers: its title, its opening sentence and its signature. */
import { monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { Context } from './context.ts'
import { monthAt } from './period.ts'
import { asName } from './text.ts'

const PLAN_WORD =
  /(?:工作|[实實]施)?(?:[计計][划劃畫]|要[点點]|思路|安排|方案|打算|[规規][划劃]|任[务務]清[单單])(?!生育)[^”」》]*$|\b(?:annual )?(?:work )?plan\b/iu
const UNION = /工[会會]/u
/** 中学 in 2026中学工会 stands for the author. */
const ANY_EMPLOYER = /(?<=^[\d—年度]*)(?:[学學]校|[中小][学學]|[单單]位|公司|局)(?=工[会會])/u
/** xx小学 is nobody's name. */
const MASK = /(?<![a-z])[x×*_]+(?![a-z])/iu

const has = (text: string, pattern: RegExp): boolean => pattern.test(toSimplified(text))

function isCalendarYear({ span }: Baseline): boolean {
  const from = monthAt(span.first)
  return monthOf(from) === 1 && monthAt(span.last) === from + 11
}

export function summaryPeriodOf({ progress: { baseline }, words, cutoff, lang }: Context): string {
  const [from, to] = [monthAt(baseline.span.first), monthAt(cutoff ?? baseline.span.last)]
  if (isCalendarYear(baseline)) return words.year(yearOf(from), cutoff !== undefined)
  if (cutoff === undefined && has(baseline.title ?? '', /学期/u)) return words.thisTerm
  const end = words.month(to, lang === 'en' || yearOf(to) !== yearOf(from))
  return from === to ? words.month(from, true) : words.range(words.month(from, true), end)
}

/** Who signs. The school that signs its union's plan did not do the union's work. */
export function summarySigner({ progress, lang }: Context, committee: string): string {
  const { organisation, title } = progress.baseline
  const name = asName(
    organisation === null || MASK.test(organisation) || has(organisation, /^(?:每个|各级?)/u)
      ? committee
      : organisation,
  )
  return name === '' || lang === 'en' || UNION.test(name) ? name : name + (UNION.exec(title ?? '')?.[0] ?? '')
}

/** Who, when and what: 某某小学2026年工会工作总结. */
export function summaryTitleOf(context: Context, author: string): string {
  const { words, cutoff, progress, lang } = context
  const { baseline } = progress
  const half = isCalendarYear(baseline) ? 'half-year' : 'interim'
  const name = words.title[cutoff === undefined ? 'year-end' : half]
  const own = asName(baseline.title ?? '').replace(/[\dxX×]{0,3}[xX×]年度?/u, '')
  // The title of a plan that also reviews the time before it names both periods.
  const base = MASK.test(own) || has(own, /总结|回顾/u) ? '' : own
  const title = PLAN_WORD.test(base) ? base.replace(PLAN_WORD, name) : (base + words.space + name).trim()
  if (lang === 'en') return title
  const [from, to] = [yearOf(monthAt(baseline.span.first)), yearOf(monthAt(baseline.span.last))]
  const year = has(title, /[\d〇○]|学期/u) ? '' : from === to ? words.year(from, false) : `${from}—${to}年度`
  const unit = author.replace(/工[会會](?:委[员員][会會])?$/u, '')
  if (title.includes(unit) && unit !== '') return title.replace(name, year + name)
  // Only a title that opens with its period or with 工会 is sure to name no one.
  const isAnonymous = has(title, /^(?:\d|二[〇○零]|(?:学校|单位|公司|局)?工会|工作|年度|上半年|中期)/u)
  if (!isAnonymous) return title.replace(name, year + name)
  const rest = title.replace(ANY_EMPLOYER, '')
  const dated = year + (year === '' ? rest : rest.replace(/年度(?=工作)/u, ''))
  // 县总工会 is one name, and 某某工会2026年工作总结 is the usual order.
  if (UNION.test(author) && (has(unit, /总$/u) || has(dated, /^[\d—]+(?:年度?)?(?:[上下]半年)?工会/u)))
    return author + dated.replace(UNION, '')
  return (UNION.test(rest) ? unit : author) + dated
}

export const signatureOf = ({ words }: Context, author: string, today: string): string[] =>
  [author, words.date(monthAt(today), Number(today.slice(8)))].filter(Boolean)
