import { isoMonth, monthOf } from '#shared/plan/calendar/days.ts'
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { isDue, isLate, isOpenWork, isRoutine, expectedFrom } from './due.ts'
import { needsReason } from '#shared/record/progress/events.ts'
import { formatGoal, formatOwners, formatPostponement, formatSpan, formatSpending } from './format.ts'
import { inventedMark } from './invented.ts'
import { type Progress, rollUp } from './rollUp.ts'
import type { Work } from './rows.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from './words.ts'

/** Per list, to keep the message readable in a chat. */
export const MAX_LINES = 15

type Lang = Baseline['lang']

const notedIn =
  (lang: Lang) =>
  (text: string, ...notes: (string | false | undefined)[]): string => {
    const words = PROGRESS_WORDS[lang]
    return notes.some(Boolean) ? words.noted(text, notes.filter(Boolean).join(words.comma)) : text
  }

const listIn =
  (lang: Lang, maxLines: number) =>
  (heading: string, lines: readonly string[]): string => {
    const words = PROGRESS_WORDS[lang]
    const shown = lines.slice(0, maxLines).map((line, index) => `${index + 1}. ${line.replace(/\s+/gu, ' ')}`)
    if (lines.length > maxLines) shown.push(words.andMore(lines.length - maxLines))
    return lines.length === 0 ? '' : [heading + words.colon.trim(), ...shown].join('\n')
  }

/** The rows due in the month of `today`, and a few from earlier, without any notes; '' if there are none. */
export function dueLists(
  { work, baseline }: Progress,
  today: string,
  { lang, maxLines, clean }: { lang: Lang; maxLines: number; clean: (text: string) => string },
): string {
  const words = PROGRESS_WORDS[lang]
  const month = today.slice(0, 7)
  // A plan that nobody has closed must not be brought up for ever.
  if ([baseline.span.last, ...work.flatMap(({ due }) => due ?? [])].every((day) => day < month)) return ''
  const rows = new Map(work.filter((one) => isDue(one, `${month}-31`)).map((one) => [one.row, one]))
  const lines = (late: boolean): string[] =>
    [...rows.values()]
      .filter((one) => isLate(one, `${month}-01`) === late)
      .map((one) =>
        notedIn(lang)(clean(one.title), late && formatSpan(one.span, lang), clean(formatOwners(one, lang))),
      )
  return [
    listIn(lang, maxLines)(words.thisMonth, lines(false)),
    listIn(lang, Math.ceil(maxLines / 3))(words.earlier, lines(true).reverse()),
  ]
    .filter(Boolean)
    .join('\n')
}

/** Plain text for a group chat, in the plan's language: how things stood at the end of `month` (YYYY-MM). */
export function monthlyDigest(baseline: Baseline, state: ProgressState, month: string): string {
  const { lang, title, currency } = baseline
  const words = PROGRESS_WORDS[lang]
  const end = `${month}-31`
  const next = isoMonth(parseMonth(month) + 1)
  const { work, counts, goals, budget, reports } = rollUp(baseline, state, [], end)
  const noted = notedIn(lang)
  const list = listIn(lang, MAX_LINES)
  const describe = (one: Work): string =>
    noted(
      one.title,
      one.origin === 'unplanned' && words.origin.unplanned,
      formatOwners(one, lang),
      needsReason(one.status) && one.statusReport?.note,
      isOpenWork(one) && formatPostponement(one, lang),
    )
  const workList = (heading: string, matches: (one: Work) => boolean | undefined): string =>
    list(
      heading,
      [...Map.groupBy(work.filter(matches), (one) => `${one.row} ${describe(one)}`).values()].map((times) => {
        // One report on a whole arrangement says nothing of how often it took place.
        const count = times.filter(({ reports }) => reports.length > 0).length
        return noted(times.slice(0, 1).map(describe).join(''), count > 1 && words.times(count))
      }),
    )
  const isNews = ({ statusReport }: Work) => statusReport?.date.startsWith(month)
  const isWaiting = (one: Work): boolean => isOpenWork(one) && (expectedFrom(one) ?? next) <= end
  const isUnreported = (one: Work): boolean => one.statusReport === null && !isRoutine(one) && isWaiting(one)
  const isOutstanding = (one: Work): boolean =>
    ((one.status === 'not-started' && one.statusReport !== null) ||
      (one.status === 'postponed' && !isNews(one))) &&
    isWaiting(one)

  return [
    words.digest(title ?? words.sheet.work, words.month(monthOf(parseMonth(month)))),
    inventedMark(reports, lang),
    counts.total > 0 && words.doneOf(counts.done, counts.total),
    ...(['done', 'under-way', 'postponed', 'cancelled'] as const).map((status) =>
      workList(
        words.status[status],
        (one) => one.status === status && (status === 'under-way' ? isOpenWork(one) : isNews(one)),
      ),
    ),
    workList(words.outstanding, isOutstanding),
    workList(words.status.unreported, isUnreported),
    workList(words.nextMonth, (one) => isOpenWork(one) && expectedFrom(one)?.startsWith(next)),
    list(
      words.sheet.goals,
      goals
        .filter(({ verdict, removed }) => verdict !== 'unreported' && !removed)
        .map((goal) =>
          noted(goal.title, formatGoal(goal, lang), goal.verdict !== 'short' && words.verdict[goal.verdict]),
        ),
    ),
    (budget.planned !== null || budget.spent > 0) && formatSpending(budget, currency, lang),
  ]
    .filter(Boolean)
    .join('\n\n')
}
