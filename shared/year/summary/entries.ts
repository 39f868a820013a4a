/** What a summary says of one reported row. */
import { type Attachment, isImageType } from '#shared/plan/files/file.ts'
import { hashOf } from '#shared/plan/hash.ts'
import { isShared } from '#shared/record/audience.ts'
import type { Row } from '#shared/record/progress/rows.ts'
import { printedSentences } from '#shared/record/progress/sentence.ts'
import type { RowChoice } from '#shared/record/summaryAnswers.ts'
import type { Context } from './context.ts'
import { figure, plainText, targetOf, withFigures, withFiguresOf } from './figures.ts'
import { asName, asSentence } from './text.ts'

/** Its texts have their figures annotated. */
export type Entry = {
  row: Row
  /** Stands in a list if there are no `sentences`. */
  name: string
  /** What is printed: the rewording, and the reported sentences that it does not replace. */
  sentences: string[]
  reported: string[]
  /** What a rewording made now `replaces`. */
  hashes: string[]
  /** A rewording that is not printed, because the reports behind it have changed. */
  outdated: string | null
  isStarred: boolean
  isOmitted: boolean
  /** Its first shared photo. */
  photo: Attachment | undefined
}

export const hashText = (text: string): string => hashOf(text).toString(36)

/** How often a row that is due several times was done; '' if it always or never was. */
function timesDone({ words }: Context, { key, occurrences }: Row): string {
  const done = occurrences.filter(({ status }) => status === 'done').length
  return done > 0 && done < occurrences.length
    ? figure(targetOf('work', key), 'times', words.times(done))
    : ''
}

function reportedSentences(context: Context, row: Row): string[] {
  const { words, lang } = context
  const printed = printedSentences(row, lang)
  const sentences = printed.map(({ report, text }) => withFigures(asSentence(text, words), report, 's.'))
  // Otherwise a row that was ticked later, or cancelled only once, would be told as not done.
  const times = timesDone(context, row)
  const isUntold = printed.every(({ report }) => (report.status ?? 'done') !== 'done')
  const needsOutcome = printed.length > 0 && isUntold && (row.status === 'done' || times !== '')
  return needsOutcome ? [...sentences, words.alsoDone(times)] : sentences
}

/** Null for a row that nobody has reported on. */
export function entryOf(context: Context, row: Row, choice: RowChoice | undefined): Entry | null {
  const { words } = context
  const { text, replaces = [], starred = false, omitted = false } = choice ?? {}
  const reported = reportedSentences(context, row)
  const hasRemark = row.goal !== null && row.reports.some(({ note, honour }) => note || honour)
  if (row.status === 'unreported' && reported.length === 0 && !hasRemark) return null
  const times = timesDone(context, row)
  const outcome = [row.status, times, row.goal?.actual].join()
  const hashes = (reported.length > 0 ? reported : [outcome]).map((one) => hashText(plainText(one)))
  const isCurrent = replaces.every((hash) => hashes.includes(hash))
  const later = reported.filter((_, at) => !replaces.includes(hashes[at] ?? ''))
  const rewording = text?.trim() ? asSentence(text, words) : null
  return {
    row,
    name: times === '' ? asName(row.title) : words.doneSoFar(asName(row.title), times),
    sentences: rewording && isCurrent ? [withFiguresOf(rewording, reported.join('')), ...later] : reported,
    reported,
    hashes,
    outdated: isCurrent ? null : rewording,
    isStarred: starred,
    isOmitted: omitted,
    photo: row.reports
      .filter(isShared)
      .flatMap(({ files = [] }) => files)
      .find(({ type }) => isImageType(type)),
  }
}
