/** The appended table: counts, goals, money and scores, and the rows that the committee hid or re-timed. */
import { formatLeftOut } from '#shared/reading/budget/words.ts'
import { remainderOf } from '../progress/yearBudget.ts'
import { formatAmount, targetInWords } from '#shared/reading/render/notes.ts'
import { ScoreColumn } from '#shared/record/progress/events.ts'
import { formatChange, formatFigure } from '../progress/format.ts'
import { isInventedNote } from '../progress/invented.ts'
import { isCountedRow } from '../progress/rollUp.ts'
import type { GoalProgress, ProgressRow } from '../progress/rows.ts'
import { isCopied, SCORE_WORDS } from '../progress/scores/words.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { Context } from './context.ts'
import { asName } from './text.ts'

/** What it is about, what was planned, and what happened. */
type Line = readonly [string, string, string]

const NONE = '—'

function workLines({ rows, words }: Context): Line[] {
  const count = ({ length }: readonly ProgressRow[]): string => words.items(length)
  const done = rows.filter(({ status, goal }) => status === 'done' && goal === null)
  const planned = (['monthly', 'standing', 'measure'] as const).flatMap((kind): Line[] => {
    const isOwn = (row: ProgressRow): boolean =>
      isCountedRow(row) && (row.kind === 'added' ? 'measure' : row.kind) === kind
    const [all, finished] = [rows.filter(isOwn), done.filter(isOwn)]
    const isReported = all.some(({ status }) => status !== 'unreported')
    return isReported ? [[words.table[kind], count(all), words.table.done(count(finished))]] : []
  })
  const unplanned = done.filter(({ origin }) => origin === 'unplanned')
  const people = sum(rows.map(({ participants, goal }) => (goal ? 0 : participants)))
  return [
    ...planned,
    ...(unplanned.length > 0
      ? [[words.table.unplanned, NONE, words.table.done(count(unplanned))] as const]
      : []),
    ...(people > 0 ? [[words.table.participants, NONE, words.attendances(people)] as const] : []),
  ]
}

function targetText({ lang }: Context, { comparator, value, valueMax, unit }: GoalProgress): string {
  const shown = comparator === 'about' ? comparator : '='
  return formatAmount({ comparator: shown, value: value ?? 0, valueMax, unit: unit ?? '' }, lang)
}

/** A goal's target and result, with the notes and honours that no sentence has. */
export function goalLine(context: Context, goal: GoalProgress): Line {
  const { words, lang } = context
  const { title, actual, outOf, comparator, value, measure, verdict } = goal
  const { complied, noted, semicolon, verdict: verdicts } = PROGRESS_WORDS[lang]
  const unit = goal.unit ?? (comparator === 'zero' ? words.incidentUnit : null)
  const result =
    actual === null
      ? verdicts[verdict]
      : outOf === null
        ? formatFigure(actual, unit, lang)
        : complied(actual, outOf)
  const notes = goal.reports
    .filter(({ work, adds }) => !work && !adds)
    .flatMap(({ note = '', honour = '', sentence = '' }) =>
      [note, honour].filter((text) => !sentence.includes(asName(text))),
    )
    .filter((text) => !isInventedNote(text))
  const hasTarget = value !== null && measure !== 'units' && measure !== 'rating'
  return [
    asName(title),
    targetInWords(goal) ?? (hasTarget ? targetText(context, { ...goal, unit }) : NONE),
    notes.length > 0 ? noted(result, [...new Set(notes.map(asName))].join(semicolon)) : result,
  ]
}

/** Says nothing without reported spending, which is not the same as having spent nothing. */
function moneyLines({ words, lang, progress }: Context): Line[] {
  const { planned, spent, basis, leftOut = 0 } = progress.budget
  if (progress.ledger.length === 0) return []
  const money = (value: number): string => formatFigure(value, progress.baseline.currency, lang)
  // The amounts of a few items are no budget for spending on the others.
  const isWhole = basis !== 'items' || progress.baseline.total?.otherCosts !== undefined
  const isBudget = planned !== null && (isWhole || progress.ledger.every(({ row }) => row?.budget != null))
  const total: Line = [
    words.table.money,
    isBudget ? money(planned) + formatLeftOut(leftOut, lang) : NONE,
    money(spent),
  ]
  const rest = remainderOf(progress.budget)
  if (!isBudget || rest === null) return [total]
  return [total, rest < 0 ? [words.table.over, NONE, money(-rest)] : [words.table.left, NONE, money(rest)]]
}

/** Scores have no date, so a half-year summary has none. */
function scoreTotals({ words, cutoff, progress: { scores } }: Context): Map<ScoreColumn, string> {
  if (scores === null || cutoff !== undefined) return new Map()
  return new Map(
    ScoreColumn.options.flatMap((column) => {
      const total = scores.total[column]
      const caveat = scores.rows.some((row) => row[column] === null) ? words.partlyScored : ''
      return total === null ? [] : [[column, words.points(total) + caveat]]
    }),
  )
}

/** With its header; empty if there is nothing to count. */
export function summaryTableLines(context: Context, goals: readonly GoalProgress[]): Line[] {
  const { words, lang, progress } = context
  const scores = scoreTotals(context)
  const lines = [
    ...workLines(context),
    ...goals.map((goal) => goalLine(context, goal)),
    ...moneyLines(context),
    ...(['self', 'review'] as const).flatMap((column): Line[] => {
      const score = scores.get(column)
      const isOwn = column === 'review' && progress.scores?.rows.some(isCopied)
      const name = isOwn
        ? PROGRESS_WORDS[lang].noted(words.table.review, SCORE_WORDS[lang].copied)
        : words.table[column]
      return score ? [[name, scores.get('points') ?? NONE, score]] : []
    }),
    ...(progress.disclosed.length > 0 ? [words.table.changes] : []),
    ...progress.disclosed.map((row): Line => [
      asName(row.title),
      PROGRESS_WORDS[lang].kind[row.kind],
      formatChange(row, lang),
    ]),
  ]
  return lines.length === 0 ? [] : [words.table.header, ...lines]
}
