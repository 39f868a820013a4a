/** 活动一览表 and 活动记录. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { heading, paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import { formatSpan, formatWhen } from '../progress/format.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { ProgressRow } from '../progress/rows.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import {
  type PaperCell,
  cell,
  grid,
  label,
  type Paper,
  POINTS,
  prose,
  title,
} from '#shared/documents/papers/blocks.ts'
import { PAPER_WORDS } from '#shared/documents/papers/words.ts'
import { attachmentRows, type Attachments, form, formRow, photosOf } from './attachments.ts'
import { BINDER_WORDS } from './words.ts'

export type Activity = { row: ProgressRow; report: Report; when: string; attachments: Attachments }

/** Something took place. A postponement, a bare figure for a goal and a receipt are no activities. */
function isActivity(report: Report): boolean {
  const { status, participants, honour, spent, note, sentence, files = [], goal } = report
  if (status === 'done' || participants !== undefined || honour) return true
  if (status !== undefined && status !== 'under-way') return false
  const isReceipt = spent !== undefined && status === undefined && goal === undefined
  return !isReceipt && (Boolean(note || sentence) || files.length > 0)
}

/** Nothing was entered but that it took place. */
const isBare = ({ report: { participants, note, sentence, honour }, attachments }: Activity): boolean =>
  participants === undefined && !note && !sentence && !honour && attachments.files.length === 0

/** Work that was ticked as planned has only its planned time, or '' without one: nobody entered a day. */
export function activityDate(
  report: Report,
  row: ProgressRow | null,
  lang: Plan['lang'],
  locale?: string,
): string {
  if (!report.asPlanned) return formatDate(report.date, lang, locale)
  const span = (row?.occurrences.find(({ key }) => key === report.work) ?? row)?.span
  if (!span) return ''
  if (row?.kind === 'standing' && report.work === row.key) return formatWhen(row, lang)
  return PROGRESS_WORDS[lang].withYear(formatSpan(span, lang), span.first.slice(0, 4))
}

/** Oldest first. */
export function activitiesOf(
  { baseline, rows, hidden, reports }: Progress,
  attachmentsOf: (report: Report) => Attachments,
  locale?: string,
): Activity[] {
  const rowOf = new Map<Report, ProgressRow>()
  // A report on both work and a goal is listed under the work.
  for (const row of [...rows, ...hidden])
    for (const report of row.reports) if (row.kind !== 'goal' || !rowOf.has(report)) rowOf.set(report, row)
  const repeatsOf = Map.groupBy(reports, ({ repeats }) => repeats)
  const withRepeats = (one: Report): Report[] => [one, ...(repeatsOf.get(one.id) ?? []).flatMap(withRepeats)]
  return reports.filter(isActivity).flatMap((first) => {
    const row = rowOf.get(first)
    if (row === undefined || first.repeats) return []
    // Work that was reported twice is one activity, with the photos of both.
    const all = withRepeats(first)
    const told = <Name extends keyof Report>(name: Name): Report[Name] | undefined =>
      all.find((one) => one[name] !== undefined)?.[name]
    const report = {
      ...first,
      participants: told('participants'),
      note: told('note'),
      honour: told('honour'),
    }
    const attachments = { ...attachmentsOf(first), files: all.flatMap((one) => attachmentsOf(one).files) }
    return { row, report, when: activityDate(report, row, baseline.lang, locale), attachments }
  })
}

const titleOf = ({ row, report }: Activity, lang: Plan['lang']): string =>
  row.title +
  (report.status === 'under-way' ? PAPER_WORDS[lang].aside(PROGRESS_WORDS[lang].status['under-way']) : '')

const subheading = (text: string): RenderedBlock =>
  laidOut({ ...heading(text, 1), align: 'left' as const }, { flush: true, before: 0.6, points: POINTS.small })

/** One line for each row, with its times. */
function tickList(ticks: readonly Activity[], lang: Plan['lang']): RenderedBlock[] {
  const { item, aside } = PAPER_WORDS[lang]
  const { separator } = PROGRESS_WORDS[lang]
  return [...Map.groupBy(ticks, (one) => titleOf(one, lang))].map(([name, own], index) => {
    const times = [...new Set(own.map(({ when }) => when))].filter(Boolean).join(separator)
    return laidOut(
      { ...paragraph(name + (times && aside(times))), number: item(index) },
      { points: POINTS.small },
    )
  })
}

/** A table of those that have a record, without its empty columns, then a list of the rest. */
export function activityList(activities: readonly Activity[], lang: Plan['lang']): Paper {
  const words = BINDER_WORDS[lang]
  if (activities.length === 0) return { blocks: [title([words.list]), ...prose(words.noActivities)] }
  const recorded = activities.filter((one) => !isBare(one))
  const ticks = activities.filter(
    (one) => isBare(one) && !recorded.some(({ row, when }) => row === one.row && when === one.when),
  )
  const column = (name: string, width: number, textOf: (one: Activity, index: number) => string) => ({
    name,
    width,
    texts: recorded.map(textOf),
  })
  const columns = [
    column(words.number, 3, (_, index) => String(index + 1)),
    column(words.when, 10, ({ when }) => when),
    column(words.activity, 15, (one) => titleOf(one, lang)),
    column(words.participants, 5, ({ report }) => String(report.participants ?? '')),
    column(words.photos, 3, ({ attachments }) => String(photosOf(attachments).length || '')),
  ].filter(({ texts }) => texts.some(Boolean))
  const rows = recorded.map((_, index) =>
    columns.map(({ name, texts }) => cell(texts[index] || '—', name === words.activity ? 'left' : 'center')),
  )
  const head = columns.map(({ name }) => label(name))
  const table =
    recorded.length > 0 ? [grid([head, ...rows], { widths: columns.map(({ width }) => width) })] : []
  const others = table.length > 0 && ticks.length > 0 ? [subheading(words.otherWork)] : []
  return { blocks: [title([words.list]), ...table, ...others, ...tickList(ticks, lang)] }
}

const fields = (...pairs: [name: string, text: string | undefined][]): PaperCell[][] =>
  pairs.flatMap(([name, text]) => (text ? [formRow(name, text)] : []))

function record(activity: Activity, index: number, lang: Plan['lang']): RenderedBlock[] {
  const words = BINDER_WORDS[lang]
  const { participants, note, sentence, honour } = activity.report
  const count = participants?.toString()
  const rows = [
    ...(activity.when && count
      ? [[label(words.when), cell(activity.when, 'left'), label(words.participants), cell(count, 'left')]]
      : fields([words.when, activity.when], [words.participants, count])),
    ...fields([words.note, sentence || note], [words.honour, honour]),
    ...attachmentRows(activity.attachments, lang),
  ]
  return [subheading(`${index + 1}. ${titleOf(activity, lang)}`), form(rows)]
}

export function activityRecords(activities: readonly Activity[], lang: Plan['lang']): Paper | null {
  const records = activities.filter((one) => !isBare(one)).flatMap((one, index) => record(one, index, lang))
  return records.length === 0 ? null : { blocks: [title([BINDER_WORDS[lang].records]), ...records] }
}
