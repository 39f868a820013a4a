/** What each figure's link should say now. It includes the figures that only released versions put in a draft. */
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

/** Released versions took slogans for goals. One that nobody reported on now has no row. */
function unlisted({ baseline, goals, hidden }: Progress): string[] {
  const listed = new Set([...goals, ...hidden].map(({ key }) => key))
  return baseline.goals.flatMap(({ key, removed }) => (removed || listed.has(key) ? [] : key))
}

function counts({ words, progress, cutoff }: Context): string[] {
  const slogans = unlisted(progress)
  const count = (tab: string, name: string, { length }: readonly unknown[]): string =>
    figure(tab, name, words.items(length))
  const work = progress.work.filter(
    ({ origin, status, span }) =>
      origin !== 'removed' &&
      (cutoff === undefined || status !== 'not-started' || (span !== null && span.last <= cutoff)),
  )
  const scheduled = work.filter(({ origin }) => origin === 'scheduled')
  const goals = progress.goals.filter(({ removed }) => !removed)
  const rated = (...verdicts: Verdict[]): GoalProgress[] =>
    goals.filter(({ verdict }) => verdicts.includes(verdict))
  return [
    count('work', 'total', scheduled),
    figure('work', 'done', words.released.doneCount(scheduled.filter(isDone).length, scheduled.length)),
    count(
      'work',
      'unfinished',
      scheduled.filter((one) => !isDone(one) && !isUnreported(one)),
    ),
    count('work', 'unreported', scheduled.filter(isUnreported)),
    count('work', 'listed', work.filter(isUnreported)),
    count(
      'work',
      'unplanned',
      work.filter((one) => one.origin === 'unplanned' && isDone(one)),
    ),
    count('goal', 'total', [...goals, ...slogans]),
    count('goal', 'met', goals.filter(isMet)),
    count('goal', 'mostly-met', rated('mostly-met')),
    count('goal', 'missed', rated('short', 'not-met')),
    count('goal', 'unreported', [...rated('unreported'), ...slogans]),
    count('goal', 'listed', [...rated('unreported'), ...slogans]),
    ...slogans.map((key) => figure(targetOf('goal', key), 'unreported', ANY_WORDS)),
  ]
}

const money = ({ progress, lang }: Context, value: number): string =>
  formatFigure(value, progress.baseline.currency, lang)

/** Why a row was among the shortcomings. Only a new date can be updated in place. */
function setbacks({ words, lang, progress }: Context, row: Row): string[] {
  const [from, to] = [monthAt(progress.baseline.span.first), monthAt(progress.baseline.span.last)]
  const isPartly = row.occurrences.some(isDone)
  return (row.status === 'done' ? [] : [...row.occurrences.toReversed(), row]).map(
    ({ statusReport, span }) => {
      const own = (text: string): string =>
        figure(targetOf('work', row.key), `not-done.${statusReport?.status}`, text)
      const until = statusReport?.until
      if (until === undefined || isPartly) return own(ANY_WORDS)
      const month = monthAt(until)
      const needsYear = to - from >= 12 || month < from || month >= from + 12 || yearOf(month) > yearOf(to)
      const isSameMonth = span !== null && monthAt(span.first) === month
      return own(
        words.released.postponedTo(isSameMonth ? formatDay(until, lang) : words.month(month, needsYear)),
      )
    },
  )
}

function workFigures(context: Context, row: Row): string[] {
  const { key, occurrences, spent, participants } = row
  const times = (list: readonly Work[] = []): string => context.words.times(list.length)
  const byStatus = Map.groupBy(occurrences, ({ status }) => status)
  const each = occurrences.flatMap((one) => {
    const own = (name: string, text: string): string => figure(targetOf('work', one.key), name, text)
    return [
      own(isUnreported(one) ? 'unreported' : one.status, ANY_WORDS),
      own('done', times(byStatus.get('done'))),
      own('times', times(byStatus.get(one.status))),
      own('planned', context.cutoff === undefined ? times(occurrences) : ANY_WORDS),
      own('spent', money(context, spent)),
    ]
  })
  return [
    ...(occurrences.length > 1 ? [figure(targetOf('work', key), 'times', times(byStatus.get('done')))] : []),
    ...each,
    ...setbacks(context, row),
    participants ? figure(targetOf('work', key), 'participants', String(participants)) : '',
  ]
}

function comparison(context: Context, goal: GoalProgress, actual: number): string {
  const { cutoff, words } = context
  const { against, exactly } = words.released
  const { verdict, valueMax, due } = goal
  const [value, target] = [goal.value ?? 0, targetText(context, goal)]
  const isDue = cutoff === undefined || (due !== null && due <= cutoff)
  if (verdict === 'not-met') return against.over(target)
  if (verdict === 'short') return against[isDue ? 'missed' : 'pending'](target)
  if (goal.comparator === '<=') return against.within(target)
  if (actual > (valueMax ?? value)) return against.exceeded(target)
  return actual === value || valueMax !== null ? exactly : against.reached(target)
}

function goalFigures(context: Context, goal: GoalProgress): string[] {
  const { words, lang, cutoff } = context
  const { key, actual, outOf, verdict, comparator, reports } = goal
  const own = (name: string, text: string): string => figure(targetOf('goal', key), name, text)
  const spent = own(
    'spent',
    money(context, sum(reports.map((one) => (one.work || one.adds ? 0 : one.spent)))),
  )
  if (verdict === 'unreported') return [spent, own('unreported', ANY_WORDS)]
  const met = cutoff !== undefined && actual === 0 ? 'holding' : 'met'
  const rating = words.released.rating[verdict === 'not-met' || verdict === 'mostly-met' ? verdict : met]
  const judged = [spent, isMet(goal) ? own('met', ANY_WORDS) : '', own('verdict', rating)]
  const gap = sum([goal.value, -(actual ?? 0)])
  if (actual === null) return judged
  const units: Record<string, number[]> =
    outOf === null
      ? {}
      : {
          units: [actual],
          'out-of': [outOf],
          lacking: [outOf - actual],
          share: lang === 'en' ? [actual, outOf] : [outOf, actual],
        }
  return [
    ...judged,
    comparator === 'zero' ? '' : own('verdict', comparison(context, goal, actual)),
    own(
      'actual',
      formatFigure(actual, goal.unit ?? (comparator === 'zero' ? words.incidentUnit : null), lang),
    ),
    verdict === 'short'
      ? own('gap', formatFigure(gap, goal.unit === '%' ? words.released.percentagePoints : goal.unit, lang))
      : '',
    ...Object.entries(units).map(([name, values]) => own(name, anyWordsFor(...values))),
  ]
}

function released(context: Context): string[] {
  const { rows, goals, reports, budget } = context.progress
  const { over, left } = context.words.released
  const rest = sum([budget.planned, -budget.spent])
  return [
    ...counts(context),
    ...rows.flatMap((row) => workFigures(context, row)),
    ...goals.flatMap((goal) => goalFigures(context, goal)),
    figure('budget', 'balance', rest < 0 ? over(money(context, -rest)) : left(money(context, rest))),
    ...reports.map((report) => withFigures(report.note ?? '', report, '')),
  ]
}

export function currentFigures(progress: Progress, kind: SummaryKind): Figures {
  const { root, span } = progress.baseline
  const older = released(createContext(progress, kind)).map((text) => linkFigures(text, root))
  return figuresIn([...older, ...draftSummary(progress, kind, span.last).blocks])
}
