/** What was entered for a summary: the facts that an assistant may use, and that the text is checked against. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { formatReportDay, formatFigure, formatSpan, formatWhen } from '../progress/format.ts'
import { isMet } from '../progress/goalResult.ts'
import type { Progress } from '../progress/rollUp.ts'
import { ownTotals, type ProgressRow } from '../progress/rows.ts'
import { proposeSentence } from '../progress/sentence.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import type { Stamps } from '#shared/text/draftedFrom.ts'
import { type Context, createContext } from './context.ts'
import { timesDone } from './entries.ts'
import { summaryPeriodOf } from './frame.ts'
import { summaryOutlineOf } from './outline.ts'
import { monthAt } from './period.ts'
import { answerPoints } from './text.ts'

export type RowFacts = {
  row: ProgressRow
  /** Its name, time, status and reports. */
  line: string
  /** What members wrote about it. */
  notes: string
  /** It or one of its times was cancelled, postponed or not started, or it is a goal that was missed. */
  isSetback: boolean
  /** Null for a row without reports, and for one that a stored outline leaves out. */
  theme: string | null
}

export type Entered = {
  context: Context
  rows: RowFacts[]
  /** The plan's sentences that belong to no field of work. */
  guiding: string[]
  /** The total spending, and the answers. Each list has its name. */
  lists: { name: 'spending' | 'highlights' | 'honours' | 'shortcomings' | 'priorities'; lines: string[] }[]
  /** All that members wrote. */
  claims: string
  /** The plan's words. */
  plan: string
  /** The words that every summary of this period may use: its headings and statuses, and the next year. */
  frames: string
}

const SETBACKS: ReadonlySet<string | undefined> = new Set(['cancelled', 'postponed', 'not-started'])

function isSetback({ goal, status, occurrences }: ProgressRow): boolean {
  if (goal) return goal.verdict !== 'unreported' && !isMet(goal)
  return SETBACKS.has(status) || occurrences.some(({ statusReport }) => SETBACKS.has(statusReport?.status))
}

/** Without the planned day, which a tick does not vouch for. */
function monthsOf({ lang, words }: Context, row: ProgressRow): string {
  if (row.kind === 'standing') return formatWhen(row, lang)
  const times = row.occurrences.flatMap(({ span }) => {
    if (span === null) return []
    const [first, last] = [words.month(monthAt(span.first), false), words.month(monthAt(span.last), false)]
    return first === last ? first : words.range(first, last)
  })
  return [...new Set(times)].join(PROGRESS_WORDS[lang].separator)
}

/** The planned time counts as the actual one only for work that was done within it. */
function timeOf(context: Context, row: ProgressRow): string {
  const { span, status, statusReport, kind } = row
  if (span === null || kind === 'goal') return ''
  const { date = '', asPlanned } = statusReport ?? {}
  const isKept = status === 'done' && date <= span.last && (asPlanned || date >= span.first)
  return isKept ? monthsOf(context, row) : context.words.facts.planned(monthsOf(context, row))
}

function outcomeOf(context: Context, row: ProgressRow): string[] {
  const { lang, words } = context
  const terms = PROGRESS_WORDS[lang]
  const { goal, status, occurrences } = row
  if (goal === null) {
    const times = status === 'done' ? '' : timesDone(context, row)
    const delays = occurrences.flatMap(({ statusReport }) => statusReport?.until ?? [])
    return [
      terms.status[status],
      times && words.table.done(times),
      ...delays.map((day) => terms.until(formatDate(day, lang))),
    ]
  }
  const { actual, outOf, unit, verdict } = goal
  if (actual === null) return [terms.verdict[verdict]]
  const result =
    outOf === null ? terms.actual(formatFigure(actual, unit, lang)) : terms.complied(actual, outOf)
  return [terms.verdict[verdict], result]
}

/** The sentence counts only if someone reworded it: the proposed one repeats the other fields. */
function wordsOf({ lang }: Context, row: ProgressRow, report: Report): string {
  const { note = '', sentence } = report
  return sentence && sentence !== proposeSentence(row, report, lang) ? sentence : note
}

function lineOf(context: Context, row: ProgressRow, rewording: string): string {
  const { lang, words, progress } = context
  const { title, goal, span, reports, honours } = row
  const { participants, spent } = ownTotals(row)
  // A tick has the planned date, and a late report often has the day that it was typed.
  const dayOf = ({ date, asPlanned, status }: Report): string =>
    asPlanned || goal || !span || date > span.last || status !== 'done' ? '' : formatReportDay(date, lang)
  const parts = [
    title,
    timeOf(context, row),
    ...outcomeOf(context, row),
    ...reports.flatMap((report) => [dayOf(report), wordsOf(context, row, report)]),
    rewording,
    participants ? words.facts.attended(participants) : '',
    ...honours.map(words.facts.won),
    spent > 0 ? PROGRESS_WORDS[lang].spent(formatFigure(spent, progress.baseline.currency, lang)) : '',
  ]
  return [...new Set(parts)].filter(Boolean).join(PROGRESS_WORDS[lang].semicolon).replace(/\s+/gu, ' ')
}

export function enteredFor(latest: Progress, kind: SummaryKind, answers: SummaryAnswers): Entered {
  const context = createContext(latest, kind)
  const { lang, words, progress } = context
  const { baseline, budget } = progress
  const { opening, themes } = summaryOutlineOf(context, answers.outline)
  const entries = new Map(
    themes.flatMap(({ name, entries: own }) => own.map((one) => [one.row, { ...one, name }])),
  )
  const rows = [...new Set([...entries.keys(), ...context.rows])].map((row): RowFacts => {
    const entry = entries.get(row)
    const rewording = entry?.rewording ?? ''
    // A row's name may aim at an honour, which is not winning it.
    const notes = row.reports.flatMap(({ note, honour, sentence }) => [
      note,
      honour,
      sentence?.replace(row.title, ''),
    ])
    return {
      row,
      line: lineOf(context, row, rewording),
      notes: [...notes, rewording].filter(Boolean).join('\n'),
      isSetback: isSetback(row),
      theme: entry?.name ?? null,
    }
  })
  const answered = (['honours', 'shortcomings', 'priorities'] as const).map((name) => ({
    name,
    lines: answerPoints(answers[name] ?? ''),
  }))
  const written = [
    { name: 'highlights', lines: answerPoints(answers.highlights?.join('\n') ?? '') } as const,
    ...answered,
  ]
  const spending = budget.spent > 0 ? [formatFigure(budget.spent, baseline.currency, lang)] : []
  return {
    context,
    rows,
    guiding: opening.map(({ text }) => text),
    lists: [{ name: 'spending', lines: spending }, ...written],
    claims: [...rows.map(({ notes }) => notes), ...written.flatMap(({ lines }) => lines)].join('\n'),
    plan: [
      baseline.title,
      baseline.organisation,
      ...baseline.sections.map(({ heading }) => heading),
      ...themes.flatMap(({ name, entries: own }) => (own.length > 0 ? name : [])),
      ...baseline.prose.map(({ text }) => text),
      ...progress.rows.flatMap(({ quote, span }) => [quote, formatSpan(span, lang)]),
    ].join('\n'),
    frames: [
      words.opening('', summaryPeriodOf(context)),
      words.title[kind],
      words.closing.both,
      words.shortcomings,
      words.priorities,
      words.year(Number(baseline.span.last.slice(0, 4)) + 1, false),
    ].join('\n'),
  }
}

/** The reported rows that a summary should tell. */
export const toldRows = ({ rows }: Entered): RowFacts[] => rows.filter(({ theme }) => theme !== null)

/** A line for each of those, then the spending and the answers. */
export function sheetOf(entered: Entered): string[] {
  const { words, lang } = entered.context
  return [
    ...toldRows(entered).map(({ line }) => line),
    ...entered.lists.flatMap(({ name, lines }) =>
      lines.map((line) => words.facts[name] + PROGRESS_WORDS[lang].colon + line),
    ),
  ]
}

/** Changes when a row's reports do. Summaries store it, so it must not depend on any wording of ours. */
export function reportsStamp({ reports }: ProgressRow): string {
  const contents = reports.map((one) => [
    [one.date, one.status, one.until, one.note, one.sentence],
    [one.participants, one.honour, one.value, one.outOf, one.rating, one.spent],
  ])
  return reports.length === 0 ? '' : shortHashOf(JSON.stringify(contents))
}

/** For `markDraftedFrom`. Give the progress that the summary covers. */
export const stampsOf = ({ rows }: Progress): Stamps =>
  Object.fromEntries(rows.flatMap((row) => (row.reports.length > 0 ? [[row.key, reportsStamp(row)]] : [])))
