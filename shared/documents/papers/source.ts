import type * as Y from 'yjs'
import type { EventId } from '#shared/plan/ids.ts'
import { paperLang } from '#shared/plan/blocks/lang.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { type PossibleVoter, rollOf } from '#shared/record/adoption/bodies.ts'
import { type FormerName, nameDuring } from '#shared/record/adoption/formerNames.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { currentRound, type Round } from '#shared/record/adoption/rounds.ts'
import { wasConsulted } from '#shared/record/consultation.ts'
import { isOpinion } from '#shared/record/threadOutcomes.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { type Meeting, meetingOf } from '#shared/record/meeting.ts'
import { buildReport, type Discussion, type ConsultationReport } from '../export/discussion.ts'
import type { PaperSource } from './facts.ts'
import type { MaterialsState } from './materials.ts'

/** A plan and its record, as the browser or the server has them. */
export type PlanWithRecord = {
  doc: Y.Doc
  discussion: Discussion
  state: MaterialsState
  committee: string
  formerNames?: readonly FormerName[] | undefined
  /** Empty if they could not be fetched. */
  members: readonly (PossibleVoter & { name: string })[]
  isAmendment: boolean
  /** The titles that earlier rounds voted on. Null for a text that had none, or that is lost. */
  pastTitles?: ReadonlyMap<EventId, string | null>
  /** The reader's region, for English dates. */
  locale?: string | undefined
}

/** A withdrawn vote has no date, and the typed hour holds only for the typed day. */
function pastMeeting(state: MaterialsState, past: Round): Meeting {
  const meeting = meetingOf(state, past)
  const date = past.end?.date ?? past.tally?.date ?? null
  return {
    ...meeting,
    date,
    time: date !== null && (past.details?.date ?? date) === date ? meeting.time : '',
  }
}

/** The round's roster. Until the meeting is over, the body's people will do, unless they are too many. */
function rollNames(meeting: Meeting, members: PlanWithRecord['members']): string[] {
  const roster = meeting.round?.roster ?? []
  const people = roster.length > 0 || meeting.round?.end ? roster : rollOf(meeting, members)
  return people.length <= (meeting.eligible ?? Infinity) ? people.map(({ name }) => name) : []
}

/** An earlier meeting knew only of a consultation that was announced before it. */
function isConsulted({ consultation }: MaterialsState, past?: Round): boolean {
  const isEarlier = past?.at == null || (consultation.announcedAt ?? Infinity) <= past.at
  return wasConsulted(consultation) && isEarlier
}

/** An earlier meeting knew only the comments made before it, all settled, and the answers of that time. */
function discussionAt({ discussion, state: { consultation } }: PlanWithRecord, past?: Round): Discussion {
  const opinions = discussion.threads.filter(isOpinion)
  if (past?.at == null) return { ...discussion, threads: opinions }
  const frozenAt = past.at
  const threads = opinions
    .filter((thread) => ((thread.opened ?? thread).at ?? Infinity) <= frozenAt)
    .map((thread) => ({ ...thread, resolved: true }))
  const answers = consultation.answersAt.get(past.id) ?? consultation.answers
  return { ...discussion, threads, consultation: { ...consultation, answers } }
}

function reportOf(
  record: PlanWithRecord,
  document: RenderedDocument,
  past?: Round,
): ConsultationReport | null {
  const { doc, state, locale } = record
  const discussion = discussionAt(record, past)
  const report = (): ConsultationReport => buildReport(doc, document, discussion, locale)
  if (isConsulted(state, past)) return report()
  return discussion.threads.length > 0 ? { ...report(), title: REPORT_WORDS[document.lang].plainTitle } : null
}

/** The source of the current meeting's papers, or of those of a `past` round. */
export function paperSource(record: PlanWithRecord, document: RenderedDocument, past?: Round): PaperSource {
  const { state, committee, isAmendment } = record
  const meeting = past ? pastMeeting(state, past) : meetingOf(state)
  const lang = paperLang(document.lang, committee)
  return {
    lang,
    locale: record.locale,
    title: past ? (record.pastTitles?.get(past.id) ?? null) : document.title,
    committee: nameDuring(meeting.round, committee, record.formerNames),
    meeting,
    roll: rollNames(meeting, record.members),
    fingerprint: (past ?? currentRound(state.rounds) ?? freeze(record.doc)).fingerprint,
    isAmendment,
    report: reportOf(record, { ...document, lang }, past),
    isConsulted: isConsulted(state, past),
    reopenings: past ? [] : state.reopenings,
  }
}
