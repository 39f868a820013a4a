/**
 * What each figure's link should say now. Today's figures come from a fresh draft. Summaries that were drafted by
 * earlier releases also link to legacy figures, which are computed here under their stored names.
 */
import { yearOf } from '#shared/plan/calendar/days.ts'
import type { SummaryKind } from '#shared/plan/summaryRef.ts'
import { formatDay, formatFigure } from '#shared/record/progress/format.ts'
import { isMet, type Verdict } from '#shared/record/progress/goalResult.ts'
import type { Progress } from '#shared/record/progress/rollUp.ts'
import type { GoalProgress, Row, Work } from '#shared/record/progress/rows.ts'
import { sum } from '#shared/record/progress/sum.ts'
import { type Context, createContext } from './context.ts'
import { draftSummary } from './draft.ts'
import {
  ANY_WORDS,
  anyWordsFor,
  figure,
  type Figures,
  figuresIn,
  linkFigures,
  targetOf,
  withFigures,
} from './figures.ts'
import { monthAt } from './period.ts'
import { targetText } from './table.ts'

const isDone = ({ status }: Work): boolean => status === 'done'
const isUnreported = ({ statusReport }: Work): boolean => statusReport === null

const workFigure = (key: string, name: string, text: string): string =>
  figure(targetOf('work', key), name, text)
const goalFigure = (key: string, name: string, text: string): string =>
  figure(targetOf('goal', key), name, text)

const money = ({ progress, lang }: Context, value: number): string =>
  formatFigure(value, progress.baseline.currency, lang)

function workTotals({ words, progress, cutoff }: Context): string[] {
  const count = (name: string, list: readonly Work[]): string =>
    figure('work', name, words.items(list.length))
  const isStartedOrDue = ({ status, span }: Work): boolean =>
    cutoff === undefined || status !== 'not-started' || (span !== null && span.last <= cutoff)
  const work = progress.work.filter((one) => one.origin !== 'removed' && isStartedOrDue(one))
  const scheduled = work.filter(({ origin }) => origin === 'scheduled')
  const unplanned = work.filter(({ origin }) => origin === 'unplanned')
  const unfinished = scheduled.filter((one) => !isDone(one) && !isUnreported(one))
  return [
    count('total', scheduled),
    figure('work', 'done', words.legacy.doneCount(scheduled.filter(isDone).length, scheduled.length)),
    count('unfinished', unfinished),
    count('unreported', scheduled.filter(isUnreported)),
    count('listed', work.filter(isUnreported)),
    count('unplanned', unplanned.filter(isDone)),
  ]
}

/** The keys of slogans that earlier releases took for goals. One that nobody reported on now has no row. */
function sloganKeys({ baseline, goals, hidden }: Progress): string[] {
  const listed = new Set([...goals, ...hidden].map(({ key }) => key))
  return baseline.goals.flatMap(({ key, removed }) => (removed || listed.has(key) ? [] : key))
}

function goalTotals({ words, progress }: Context): string[] {
  const count = (name: string, number: number): string => figure('goal', name, words.items(number))
  const slogans = sloganKeys(progress)
  const goals = progress.goals.filter(({ removed }) => !removed)
  const rated = (wanted: Verdict): number => goals.filter(({ verdict }) => verdict === wanted).length
  const unreported = rated('unreported') + slogans.length
  return [
    count('total', goals.length + slogans.length),
    count('met', goals.filter(isMet).length),
    count('mostly-met', rated('mostly-met')),
    count('missed', rated('short') + rated('not-met')),
    count('unreported', unreported),
    count('listed', unreported),
    ...slogans.map((key) => goalFigure(key, 'unreported', ANY_WORDS)),
  ]
}

/** The new date of postponed work: a day within its own month, or else a month, with the year if that is unclear. */
function postponement({ words, lang, progress }: Context, span: Work['span'], until: string): string {
  const month = monthAt(until)
  if (span !== null && monthAt(span.first) === month) return words.legacy.postponedTo(formatDay(until, lang))
  const [from, to] = [monthAt(progress.baseline.span.first), monthAt(progress.baseline.span.last)]
  const needsYear = to - from >= 12 || month < from || month >= from + 12 || yearOf(month) > yearOf(to)
  return words.legacy.postponedTo(words.month(month, needsYear))
}

/** Why a row was among the shortcomings. Only a new date can be updated in place. */
function setbacks(context: Context, row: Row): string[] {
  if (row.status === 'done') return []
  const isPartlyDone = row.occurrences.some(isDone)
  return [...row.occurrences.toReversed(), row].map(({ statusReport, span }) => {
    const until = statusReport?.until
    const text = until === undefined || isPartlyDone ? ANY_WORDS : postponement(context, span, until)
    return workFigure(row.key, `not-done.${statusReport?.status}`, text)
  })
}

function rowFigures(context: Context, row: Row): string[] {
  const { key, occurrences, spent, participants } = row
  const times = (list: readonly Work[] = []): string => context.words.times(list.length)
  const byStatus = Map.groupBy(occurrences, ({ status }) => status)
  const timesDone = times(byStatus.get('done'))
  return [
    occurrences.length > 1 ? workFigure(key, 'times', timesDone) : '',
    ...occurrences.flatMap((one) => [
      workFigure(one.key, isUnreported(one) ? 'unreported' : one.status, ANY_WORDS),
      workFigure(one.key, 'done', timesDone),
      workFigure(one.key, 'times', times(byStatus.get(one.status))),
      workFigure(one.key, 'planned', context.cutoff === undefined ? times(occurrences) : ANY_WORDS),
      workFigure(one.key, 'spent', money(context, spent)),
    ]),
    ...setbacks(context, row),
    participants ? workFigure(key, 'participants', String(participants)) : '',
  ]
}

/** How a goal's result compares with its target, in words. */
function comparison(context: Context, goal: GoalProgress, actual: number): string {
  const { cutoff, words } = context
  const { against, exactly } = words.legacy
  const { verdict, valueMax, due } = goal
  const [value, target] = [goal.value ?? 0, targetText(context, goal)]
  const isDue = cutoff === undefined || (due !== null && due <= cutoff)
  if (verdict === 'not-met') return against.over(target)
  if (verdict === 'short') return against[isDue ? 'missed' : 'pending'](target)
  if (goal.comparator === '<=') return against.within(target)
  if (actual > (valueMax ?? value)) return against.exceeded(target)
  return actual === value || valueMax !== null ? exactly : against.reached(target)
}

/** The figures of a goal whose result is a number. */
function measuredFigures(context: Context, goal: GoalProgress, actual: number): string[] {
  const { words, lang } = context
  const { key, outOf, verdict, comparator } = goal
  const unit = goal.unit ?? (comparator === 'zero' ? words.incidentUnit : null)
  const gap = sum([goal.value, -actual])
  const gapUnit = goal.unit === '%' ? words.legacy.percentagePoints : goal.unit
  const figures = [
    comparator === 'zero' ? '' : goalFigure(key, 'verdict', comparison(context, goal, actual)),
    goalFigure(key, 'actual', formatFigure(actual, unit, lang)),
    verdict === 'short' ? goalFigure(key, 'gap', formatFigure(gap, gapUnit, lang)) : '',
  ]
  if (outOf === null) return figures
  return [
    ...figures,
    goalFigure(key, 'units', anyWordsFor(actual)),
    goalFigure(key, 'out-of', anyWordsFor(outOf)),
    goalFigure(key, 'lacking', anyWordsFor(outOf - actual)),
    // 7 of 9, but 9家中的7家.
    goalFigure(key, 'share', lang === 'en' ? anyWordsFor(actual, outOf) : anyWordsFor(outOf, actual)),
  ]
}

function goalFigures(context: Context, goal: GoalProgress): string[] {
  const { words, cutoff } = context
  const { key, actual, verdict, reports } = goal
  const spentOutsideTasks = sum(reports.map((report) => (report.work || report.adds ? 0 : report.spent)))
  const spent = goalFigure(key, 'spent', money(context, spentOutsideTasks))
  if (verdict === 'unreported') return [spent, goalFigure(key, 'unreported', ANY_WORDS)]
  const metRating = cutoff !== undefined && actual === 0 ? 'holding' : 'met'
  const rating = verdict === 'not-met' || verdict === 'mostly-met' ? verdict : metRating
  return [
    spent,
    isMet(goal) ? goalFigure(key, 'met', ANY_WORDS) : '',
    goalFigure(key, 'verdict', words.legacy.rating[rating]),
    ...(actual === null ? [] : measuredFigures(context, goal, actual)),
  ]
}

/** Annotated texts. Of two figures with one link, the later counts. */
function legacyFigures(context: Context): string[] {
  const { rows, goals, reports, budget } = context.progress
  const { over, left } = context.words.legacy
  const balance = sum([budget.planned, -budget.spent])
  return [
    ...workTotals(context),
    ...goalTotals(context),
    ...rows.flatMap((row) => rowFigures(context, row)),
    ...goals.flatMap((goal) => goalFigures(context, goal)),
    figure('budget', 'balance', balance < 0 ? over(money(context, -balance)) : left(money(context, balance))),
    ...reports.map((report) => withFigures(report.note ?? '', report, '')),
  ]
}

export function currentFigures(progress: Progress, kind: SummaryKind): Figures {
  const { root, span } = progress.baseline
  const legacy = legacyFigures(createContext(progress, kind)).map((text) => linkFigures(text, root))
  return figuresIn([...legacy, ...draftSummary(progress, kind, span.last).blocks])
}
