import type { EventId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { type Counting, MAX_SENTENCE_LENGTH, ReportContent } from '#shared/record/progress/events.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { type Named, proposeSentence } from '#shared/plugins/year/progress/sentence.ts'
import { joinWords } from '../../../../lib/joinWords.ts'
import type { ProgressView } from '../watchProgress.ts'

type Lang = Plan['lang']

/** A report that is being written. It has no `sentence` while that follows the other fields. */
export type ReportDraft = ReportContent & { counting?: Counting | undefined }
export type ReportChanges = Partial<ReportDraft>

/** The words and figures that were typed. */
export const typedReportWords = ({
  note,
  sentence,
  participants,
  honour,
  value,
  outOf,
  spent,
}: ReportChanges): string => joinWords(note, sentence, participants, honour, value, outOf, spent)

/** What a report says, whether or not the server has accepted it yet. */
export const reportContentOf = (report: Report): unknown => [
  report.id,
  report.withdrawn,
  ReportContent.safeParse(report).data,
]

export const reportDraftOf = (row: Named | undefined, report: ReportContent, lang: Lang): ReportDraft =>
  row && report.sentence === proposeSentence(row, report, lang) ? { ...report, sentence: undefined } : report

/** The sentence that the screen shows. A name alone is none: the summary lists it. */
export function shownSentence(row: Named | undefined, draft: ReportDraft, lang: Lang): string | undefined {
  const sentence = draft.sentence?.trim() || (row && proposeSentence(row, draft, lang))
  return sentence && sentence !== row?.title && sentence.length <= MAX_SENTENCE_LENGTH ? sentence : undefined
}

/** Sends a report, or a correction of `corrects`, after the answer to how its goal counts. */
export function sendReport(
  { journal, progress }: ProgressView,
  row: Named | undefined,
  draft: ReportDraft,
  corrects?: EventId,
): EventId {
  const content = ReportContent.parse({
    ...draft,
    sentence: shownSentence(row, draft, progress.baseline.lang),
  })
  const { goal, counting } = draft
  if (goal && counting) journal.propose({ kind: 'goal-counted', row: goal, counting })
  return journal.propose(
    corrects
      ? { kind: 'report-corrected', report: corrects, content }
      : { kind: 'progress-reported', content },
  )
}
