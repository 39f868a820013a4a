import { mergeGroups } from '#shared/record/progress/merges.ts'
import { hull, lastStatus, movesOf, workOfSource } from './occurrences.ts'
import { type ProgressRow, type RowStatus, reportTotals, type Work } from './rows.ts'
import { type RowContext, type WorkSource, workSourcesOf } from './sources.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { type RowTheme, themeFinder } from './themes.ts'

const isTold = ({ note, sentence, honour, participants, files, spent }: Report): boolean =>
  spent === undefined && Boolean(note || sentence || honour || participants || files?.length)

function statusOf(reports: readonly Report[], occurrences: readonly Work[]): RowStatus {
  const statuses = new Set(occurrences.map(({ status }) => status))
  if (statuses.size > 1) statuses.delete('cancelled')
  const [only = 'not-started'] = statuses
  if (statuses.size === 1 && only !== 'not-started') return only
  if (statuses.has('done') || statuses.has('under-way')) return 'under-way'
  if (statuses.has('postponed')) return 'postponed'
  if (lastStatus(reports) !== null) return 'not-started'
  return reports.some(isTold) ? 'under-way' : 'unreported'
}

function rowOf(
  parts: readonly [WorkSource, ...WorkSource[]],
  context: RowContext,
): Omit<ProgressRow, keyof RowTheme> {
  const [{ times: _times, into: _into, ...head }, ...merged] = parts
  const { reportsOn, state } = context
  const change = state.changes.get(head.key)
  const title = change?.title ?? head.title
  // A measure that is merged with dated work is no occurrence of its own.
  const dated = parts.filter(({ key, times }) => hull(times) !== null || state.changes.get(key)?.span)
  const timed = dated.length > 0 ? dated : [parts[0]]
  // Each part of a series is a time of its own. Other merged rows are the same work.
  const rowKeys = parts.flatMap((part) =>
    head.kind === 'standing' && part !== parts[0] && part.item ? [] : part.key,
  )
  const whole = reportsOn(rowKeys)
  const row = { key: head.key, title, hasParts: timed.length > 1 }
  const occurrences = timed.flatMap((part) =>
    workOfSource(
      part,
      { ...row, whole: head.kind === 'standing' ? reportsOn([...rowKeys, part.key]) : whole },
      context,
    ),
  )
  if (row.hasParts) occurrences.sort((a, b) => (a.span?.first ?? '').localeCompare(b.span?.first ?? ''))
  const reports = reportsOn(parts.flatMap(({ key, times }) => [key, ...times.map((one) => one.key)]))
  const [overall, latest] = [lastStatus(whole), lastStatus(reports)]
  const isOnOneOfMany = occurrences.length > 1 && occurrences.some(({ key }) => key === overall?.work)
  // Reporting on one more session does not undo "done as planned".
  const settled = !isOnOneOfMany && (overall === latest || overall?.status === 'done') ? overall : null
  const budgets = parts.flatMap(({ item }) => item?.budget ?? [])
  const current = occurrences.filter(({ origin }) => origin !== 'removed')
  const isBareMeasure =
    reports.length === 0 && dated.length === 0 && parts.every(({ kind }) => kind === 'measure')
  return {
    ...head,
    ...(context.baseline.tracksTable && isBareMeasure && { isOptional: true }),
    ...reportTotals(reports),
    title,
    originalTitle: head.title,
    goal: null,
    owners: [...new Map(parts.flatMap(({ owners }) => owners).map((one) => [one.name, one])).values()],
    span: hull(current.length > 0 ? current : occurrences),
    moves: timed.flatMap((part) => movesOf(part, context)),
    hidden: change?.hidden ?? false,
    merged: merged.map(({ key, title, quote, section }) => ({ key, title, quote, section })),
    occurrences,
    status: settled?.status ?? statusOf(reports, current.length > 0 ? current : occurrences),
    statusReport: settled ?? latest,
    budget: budgets.length > 0 ? sum(budgets) : null,
  }
}

/** The rows of items, measures and added work, hidden ones included. */
export function workRows(context: RowContext): ProgressRow[] {
  const themeOf = themeFinder(context.baseline.sections)
  return mergeGroups(workSourcesOf(context), context.state.changes).map((parts) => ({
    ...rowOf(parts, context),
    ...themeOf(parts[0].section),
  }))
}
