/** The sentence that a summary prints for a report. It holds only the row's name and what was entered, uncut. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { formatReportDay, formatSpan } from './format.ts'
import { isInventedNote } from './invented.ts'
import type { ProgressRow, RowStatus } from './rows.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from './words.ts'

type Lang = Plan['lang']
/** Work that is still being added has only a name. */
export type Named = Pick<ProgressRow, 'title' | 'kind'> & Partial<Pick<ProgressRow, 'status' | 'occurrences'>>

/** Without a `date`, or with one that stands for the planned time, the sentence has none. */
export type SentenceFacts = Partial<
  Pick<ReportContent, 'work' | 'date' | 'asPlanned' | 'status' | 'until' | 'note' | 'participants' | 'honour'>
>

const HANS = {
  // Quoted, so that a verb phrase, a noun phrase and a whole sentence all fit. 已启动 stays true once the work is done.
  status: {
    'not-started': (name: string) => `“${name}”尚未开始`,
    'under-way': (name: string) => `“${name}”已启动`,
    postponed: (name: string) => `“${name}”已延期`,
    cancelled: (name: string) => `“${name}”已取消`,
  },
  until: (name: string, day: string) => `“${name}”延至${day}`,
  reason: (note: string) => `原因：${note}`,
  attended: (count: number) => `${count}人参加`,
  won: (honour: string) => `获${honour}`,
  dated: (day: string, name: string) => `${day}，${name}`,
  afterName: '，',
  between: '，',
  stop: '。',
  space: '',
}

const WORDS: Record<Lang, typeof HANS> = {
  'zh-Hans': HANS,
  'zh-Hant': {
    ...HANS,
    status: {
      'not-started': (name) => `「${name}」尚未開始`,
      'under-way': (name) => `「${name}」已啟動`,
      postponed: (name) => `「${name}」已延期`,
      cancelled: (name) => `「${name}」已取消`,
    },
    until: (name, day) => `「${name}」延至${day}`,
    attended: (count) => `${count}人參加`,
    won: (honour) => `獲${honour}`,
  },
  en: {
    status: {
      'not-started': (name) => `“${name}” has not started`,
      'under-way': (name) => `“${name}” got under way`,
      postponed: (name) => `“${name}” was postponed`,
      cancelled: (name) => `“${name}” was cancelled`,
    },
    until: (name, day) => `“${name}” was postponed to ${day}`,
    reason: (note) => note,
    attended: (count) => `${count} ${count === 1 ? 'person' : 'people'} took part`,
    won: (honour) => `honour: ${honour}`,
    dated: (day, name) => `${name} (${day})`,
    afterName: ': ',
    between: '; ',
    stop: '.',
    space: ' ',
  },
}

const HAS_OWN_VERB = /[获獲被]|[评評][为為]|授予|[夺奪取]得|[当當][选選]|\b(?:won|awarded|named|received)\b/iu
const ENDS_SENTENCE = /[。！？!?.…][”」’"）)]?$/u

/** On one line, and without a final mark that the next clause would double. */
const asClause = (text = ''): string =>
  text
    .replace(/\s*\n\s*/gu, ' ')
    .trim()
    .replace(/[。，；：、,;:]+$|(?<!\.)\.$/u, '')

/** The one time that a report is about, if its row is due several times. */
const timeOf = ({ occurrences = [] }: Named, work: string | undefined) =>
  occurrences.length > 1 ? occurrences.find(({ key }) => key === work) : undefined

const statusOf = (row: Named, work: string | undefined): RowStatus =>
  timeOf(row, work)?.statusReport?.status ?? row.status ?? 'done'

function openingOf(row: Named, facts: SentenceFacts, hasDetails: boolean, lang: Lang): string {
  const words = WORDS[lang]
  const { work, date, asPlanned, until } = facts
  if (facts.status === undefined && !hasDetails) return ''
  const status = facts.status ?? statusOf(row, work)
  const name = asClause(row.title)
  // A report on an arrangement that goes on tells of what was done so far.
  if (status === 'done' || (status === 'under-way' && row.kind === 'standing' && hasDetails))
    return date && !asPlanned ? words.dated(formatReportDay(date, lang), name) : hasDetails ? name : ''
  const span = timeOf(row, work)?.span
  const subject = span ? PROGRESS_WORDS[lang].noted(name, formatSpan(span, lang)) : name
  const isThisYear = date === undefined || date.slice(0, 4) === until?.slice(0, 4)
  if (until) return words.until(subject, (isThisYear ? formatReportDay : formatDate)(until, lang))
  return words.status[status === 'unreported' ? 'under-way' : status](subject)
}

/** 3月18日，召开双代会，收到提案20件，86人参加，获区优秀组织奖。 It is '' for a goal, and for a bare tick. */
export function proposeSentence(row: Named, facts: SentenceFacts, lang: Lang): string {
  if (row.kind === 'goal') return ''
  const words = WORDS[lang]
  const { status, participants } = facts
  const [note, honour] = [asClause(facts.note), asClause(facts.honour)]
  const isReason = status === 'postponed' || status === 'cancelled'
  const isCounted = new RegExp(`(?<![\\d.])${participants} ?(?:[人名位]|people)`, 'u').test(note)
  const details = [
    note && isReason ? words.reason(note) : note,
    participants && !isCounted ? words.attended(participants) : '',
    honour && !HAS_OWN_VERB.test(honour) ? words.won(honour) : honour,
  ].filter(Boolean)
  const opening = openingOf(row, facts, details.length > 0, lang)
  if (opening === '') return ''
  const text = details.reduce((before, clause, index) => {
    const joint = index === 0 ? words.afterName : words.between
    return before + (ENDS_SENTENCE.test(before) ? words.space : joint) + clause
  }, opening)
  return ENDS_SENTENCE.test(text) ? text : text + words.stop
}

/** The note of an expense names a purchase, and a sample's note says only that it is invented. */
function factsOf(report: Report): SentenceFacts {
  const { status, note, spent, value } = report
  const isSilent = isInventedNote(note ?? '') || (spent !== undefined && (status ?? value) === undefined)
  return { ...report, asPlanned: true, note: isSilent ? undefined : note }
}

/** False once another status has replaced the report's, as when postponed work was done after all. */
function stillHolds(row: ProgressRow, report: Report): boolean {
  const { status, work, note, participants, honour, sentence } = report
  if (status === undefined) return true
  const current = statusOf(row, work)
  if (status === 'under-way') return current === status || Boolean(note || participants || honour || sentence)
  const isOnWhole = row.occurrences.length > 1 && work === row.key
  return current === status || (status === 'done' && isOnWhole)
}

/**
 * What a row prints, oldest first: each report's sentence unchanged or, for a report without one, the pattern without a
 * date. A bare tick prints nothing, and a goal only what was written for it.
 */
export function printedSentences(row: ProgressRow, lang: Lang): { report: Report; text: string }[] {
  const seen = new Set([''])
  return row.reports.flatMap((report) => {
    // A report on both work and a goal is printed with the work.
    if (row.kind === 'goal' ? (report.work ?? report.adds) : !stillHolds(row, report)) return []
    // The first report tells of the same work.
    if (report.repeats && !report.sentence) return []
    const text = report.sentence || proposeSentence(row, factsOf(report), lang)
    if (seen.has(text)) return []
    seen.add(text)
    return [{ report, text }]
  })
}
