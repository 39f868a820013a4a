import { daysInMonth, monthOf } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { formatLeftOut } from '#shared/reading/budget/words.ts'
import { formatAmount, partInWords, targetInWords, timeInWords } from '#shared/reading/render/notes.ts'
import type { Baseline, DateSpan } from '#shared/record/progress/baseline.ts'
import type { GoalProgress, ProgressRow, Work } from './rows.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'
import { remainderOf, type Spending } from './yearBudget.ts'
import { PROGRESS_WORDS } from './words.ts'

type Lang = Plan['lang']

const MAX_LISTED_TIMES = 4

export const formatFigure = (value: number, unit: string | null, lang: Lang): string =>
  formatAmount({ comparator: '=', value, valueMax: null, unit: unit ?? '' }, lang)

export function formatReportDay(date: string, lang: Lang): string {
  const { month, day } = parseDate(date)
  return PROGRESS_WORDS[lang].day(monthOf(month), day)
}

/** 3月, 7月–8月, 3月8日 or 3月1日–3月10日. */
export function formatSpan(span: DateSpan | null, lang: Lang): string {
  const words = PROGRESS_WORDS[lang]
  if (span === null) return words.undated
  const [first, last] = [parseDate(span.first), parseDate(span.last)]
  const format = first.day === 1 && last.day === daysInMonth(last.month) ? words.month : words.day
  return [...new Set([first, last].map(({ month, day }) => format(monthOf(month), day)))].join('–')
}

function formatFrequency(
  { every, text, times, except }: NonNullable<MonthlyItem['recurrence']>,
  lang: Lang,
): string {
  const words = PROGRESS_WORDS[lang]
  if (times !== undefined || except !== undefined) return text
  if (/[学學]期|\b(?:term|semester)/u.test(text)) return words.everyTerm
  return /^[每双雙单單隔][周週][一二三四五六日](?![次期、至和])/u.exec(text)?.[0] ?? words.every[every]
}

/** A row's time in a few characters: 3月, 每天, or for a measure its place in the plan, 三(二). */
export function formatWhen(
  { kind, span, item, goal, moves, sectionLabel, occurrences }: ProgressRow,
  lang: Lang,
): string {
  if (kind === 'standing' && item?.recurrence) return formatFrequency(item.recurrence, lang)
  const entry = moves.length === 0 ? (item ?? goal) : null
  const { due = '', frequency = sectionLabel } = entry?.words ?? {}
  // A span is shown without its year.
  const written = entry && (timeInWords(entry) || (/20\d\d/u.test(due) && entry.fixed.length === 0 && due))
  if (written || span === null) return written || frequency
  const times = new Set(
    occurrences.flatMap((one) => (one.span && one.origin !== 'removed' ? formatSpan(one.span, lang) : [])),
  )
  return times.size > 1 && times.size <= MAX_LISTED_TIMES
    ? [...times].join(PROGRESS_WORDS[lang].separator)
    : formatSpan(span, lang)
}

/** For screens: a part of a month is shown in the author's words, because 6月底 says more than its days. */
export function formatWhenAsWritten(row: ProgressRow, lang: Lang): string {
  const entry =
    row.kind === 'standing' || row.moves.length + row.merged.length > 0 ? null : (row.item ?? row.goal)
  return (entry && partInWords(entry)) ?? formatWhen(row, lang)
}

/** What the committee changed that readers of its figures must know: 不再跟踪, or 原定3月，改为5月. */
export function formatChange({ hidden, moves }: ProgressRow, lang: Lang): string {
  const words = PROGRESS_WORDS[lang]
  if (hidden) return words.hidden
  return moves
    .map(({ from, to }) => words.retimed(formatSpan(from, lang), formatSpan(to, lang)))
    .join(words.semicolon)
}

/** 延至6月1日, with the year if that changes, or '' if the work keeps its date. */
export function formatPostponement({ due, span }: Work, lang: Lang): string {
  if (due === null || due === span?.last) return ''
  const words = PROGRESS_WORDS[lang]
  const day = formatReportDay(due, lang)
  const year = due.slice(0, 4)
  return words.until(span === null || span.last.startsWith(year) ? day : words.withYear(day, year))
}

/** The owners that the title does not name already. */
export const formatOwners = ({ owners, title }: Pick<Work, 'owners' | 'title'>, lang: Lang): string =>
  owners.flatMap(({ name }) => (title.includes(name) ? [] : name)).join(PROGRESS_WORDS[lang].separator)

/** 目标20家，实际12家，还差8家; '' for a goal without a target. */
export function formatGoal(goal: GoalProgress, lang: Lang): string {
  const words = PROGRESS_WORDS[lang]
  const written = targetInWords(goal)
  if (goal.measure === 'rating') return written === null ? '' : words.target(written)
  const { actual, outOf, unit, valueMax } = goal
  if (goal.measure === 'units' && (actual === null || outOf !== null))
    return actual === null || outOf === null ? '' : words.complied(actual, outOf)
  const value = goal.value ?? 0
  const comparator = goal.comparator === 'zero' || goal.comparator === 'all' ? '=' : goal.comparator
  const parts = [
    words.target(written ?? formatAmount({ comparator, value, valueMax, unit: unit ?? '' }, lang)),
  ]
  if (actual !== null) parts.push(words.actual(formatFigure(actual, unit, lang)))
  // Reaching the figure of 超过20家 is not enough, so the difference would mislead.
  if (actual !== null && goal.verdict === 'short' && goal.measure === 'sum' && !goal.strict)
    parts.push(words.shortBy(formatFigure(sum([value, -actual]), unit, lang)))
  return parts.join(words.comma)
}

/** 预算5000元，已支出1800元，剩余3200元. */
export function formatSpending(
  budget: Spending,
  currency: string,
  lang: Lang,
  format = (value: number, unit: string): string => formatFigure(value, unit, lang),
): string {
  const words = PROGRESS_WORDS[lang]
  const money = (value: number): string => format(value, currency)
  const { planned, spent, leftOut = 0 } = budget
  const rest = remainderOf(budget)
  return [
    planned !== null && words.budget(money(planned)) + formatLeftOut(leftOut, lang),
    words.spent(money(spent)),
    rest !== null && (rest < 0 ? words.over(money(-rest)) : words.left(money(rest))),
  ]
    .filter(Boolean)
    .join(words.comma)
}

/** The note beside a budget that the year keeps; '' unless its words give another figure. */
export function formatBudgetCorrection(
  { baseline: { kept }, state }: { baseline: Baseline; state: ProgressState },
  lang: Lang,
): string {
  if (!kept?.correction || state.budget !== null) return ''
  const { planned, currency, leftOut } = kept.correction
  return PROGRESS_WORDS[lang].corrected(formatFigure(planned, currency, lang) + formatLeftOut(leftOut, lang))
}
