/** What a summary says of one reported row. */
import { type Attachment, isImageType } from '#shared/plan/files/file.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { isShared } from '#shared/record/audience.ts'
import type { ProgressRow } from '../progress/rows.ts'
import { printedSentences } from '../progress/sentence.ts'
import type { RowChoice } from '#shared/record/summaryAnswers.ts'
import type { Context } from './context.ts'
import { asName, asSentence } from './text.ts'

export type SummaryEntry = {
  row: ProgressRow
  /** Stands in a list if there are no `sentences`. */
  name: string
  /** What is printed: the rewording, and the reported sentences that it does not replace. */
  sentences: string[]
  /** From a stored outline, unless the reports behind it have changed. */
  rewording: string | null
  isStarred: boolean
  /** Its first shared photo. */
  photo: Attachment | undefined
}

/** How often a row that is due several times was done; '' if it always or never was. */
export function timesDone({ words }: Context, { occurrences }: ProgressRow): string {
  const done = occurrences.filter(({ status }) => status === 'done').length
  return done > 0 && done < occurrences.length ? words.times(done) : ''
}

function reportedSentences(context: Context, row: ProgressRow): string[] {
  const { words, lang } = context
  const printed = printedSentences(row, lang)
  const sentences = printed.map(({ text }) => asSentence(text, words))
  // Otherwise a row that was ticked later, or cancelled only once, would be told as not done.
  const times = timesDone(context, row)
  const isUntold = printed.every(({ report }) => (report.status ?? 'done') !== 'done')
  const needsOutcome = printed.length > 0 && isUntold && (row.status === 'done' || times !== '')
  return needsOutcome ? [...sentences, words.alsoDone(times)] : sentences
}

/** Null for a row that nobody has reported on, or that a stored outline leaves out. */
export function summaryEntryOf(
  context: Context,
  row: ProgressRow,
  choice: RowChoice | undefined,
): SummaryEntry | null {
  const { words } = context
  const { text, replaces = [], starred = false, omitted = false } = choice ?? {}
  const reported = reportedSentences(context, row)
  const hasRemark = row.goal !== null && row.reports.some(({ note, honour }) => note || honour)
  if (omitted || (row.status === 'unreported' && reported.length === 0 && !hasRemark)) return null
  const times = timesDone(context, row)
  const outcome = [row.status, times, row.goal?.actual].join()
  const hashes = (reported.length > 0 ? reported : [outcome]).map(shortHashOf)
  const isCurrent = replaces.every((hash) => hashes.includes(hash))
  const later = reported.filter((_, at) => !replaces.includes(hashes[at] ?? ''))
  const rewording = isCurrent && text?.trim() ? asSentence(text, words) : null
  return {
    row,
    name: times === '' ? asName(row.title) : words.doneSoFar(asName(row.title), times),
    sentences: rewording ? [rewording, ...later] : reported,
    rewording,
    isStarred: starred,
    photo: row.reports
      .filter(isShared)
      .flatMap(({ files = [] }) => files)
      .find(({ type }) => isImageType(type)),
  }
}
