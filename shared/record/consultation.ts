import { z } from 'zod'
import { dayAt, dayNumber, isoDate } from '#shared/plan/calendar/days.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import { EventId, type UserId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { mayWrite } from './permissions.ts'
import type { Role } from './roles.ts'
import { checkPermission, type PlanState, type Proposal, type Subject } from './subject.ts'
import type { ThreadOutcome } from './threadOutcomes.ts'

export const MAX_THREADS_PER_ANSWER = 500

/** 采纳, 部分采纳, 不采纳. */
export const CommentDecision = z.enum(['accepted', 'partly-accepted', 'rejected'])
export type CommentDecision = z.infer<typeof CommentDecision>

export const OmitsReplies = z.literal(true).optional().meta({
  readOnly: true,
  description:
    'Set by the server. Papers print only this answer’s own reason; for a stored answer without it, they add the thread’s replies.',
})

/** The last day as it is shown, and when it ends in the chair's time zone. */
const ConsultationDeadline = z.object({ date: z.iso.date(), closesAt: z.int() })
export type ConsultationDeadline = z.infer<typeof ConsultationDeadline>

const ConsultationEvent = z.discriminatedUnion('kind', [
  // During a consultation, this changes the deadline.
  z.object({ kind: z.literal('consultation-opened'), deadline: ConsultationDeadline }),
  z.object({ kind: z.literal('consultation-read') }),
  // A reader followed the consultation's link.
  z.object({ kind: z.literal('consultation-joined') }),
  // 已阅，无意见.
  z.object({ kind: z.literal('consultation-no-comment') }),
  z
    .object({
      kind: z.literal('comments-answered'),
      threads: z.array(EventId).min(1).max(MAX_THREADS_PER_ANSWER),
      decision: CommentDecision,
      /** The reason. */
      text: z.string().trim().max(MAX_COMMENT_LENGTH),
      omitsReplies: OmitsReplies,
    })
    .refine(({ decision, text }) => decision === 'accepted' || text !== '', {
      path: ['text'],
      error: 'Required unless the decision is `accepted`',
    }),
])

export type ConsultationAnswer = {
  decision: CommentDecision
  text: string
  author: UserId
  at: number | null
  omitsReplies?: true | undefined
}

/** What the papers say was decided about a thread; null if nothing. */
export const threadDecision = (
  { outcome }: { outcome?: ThreadOutcome },
  answer: Pick<ConsultationAnswer, 'decision'> | undefined,
): CommentDecision | null => answer?.decision ?? (outcome === 'declined' ? 'rejected' : null)

export type Consultation = {
  /** Of the latest consultation; null if a plain `stage` event opened it. */
  deadline: ConsultationDeadline | null
  /** When it was opened, or its deadline last changed. */
  announcedAt: number | null
  /** Who has opened the plan or acted on it during the latest consultation. */
  readers: ReadonlySet<UserId>
  /** Who has declared that they have no comment, and has not commented since. */
  noComment: ReadonlySet<UserId>
  /** Readers (会员) who followed a consultation's link. See `roleIn`. */
  joined: ReadonlySet<UserId>
  /** Its first day, and how many rounds came before it. */
  began: { day: string; rounds: number } | null
  /** The day on which it was ended. */
  endedOn: string | null
  /** The first meeting after it began. One that is recorded afterwards may have been held before it was ended. */
  heldOn: { round: EventId; date: string } | null
  /** By thread. An accepted suggestion counts as an answer. */
  answers: ReadonlyMap<EventId, ConsultationAnswer>
  /** By round: the answers when its text was frozen. They may change after it has failed. */
  answersAt: ReadonlyMap<EventId, Consultation['answers']>
}

/** The last day on which comments were, or will be, taken. */
export const closingDate = ({ deadline, endedOn, heldOn }: Consultation): string | null =>
  deadline &&
  [endedOn, heldOn?.date].reduce<string>((last, day) => (day && day < last ? day : last), deadline.date)

/** Whether the plan is in a consultation or has been through one. Its comments then need a decision. */
export const wasConsulted = ({ readers }: Consultation): boolean => readers.size > 0

/** A person's role in this plan: a reader who followed its consultation's link comments like a delegate. */
export const roleIn = ({ joined }: Consultation, user: UserId, role: Role): Role =>
  role === 'reader' && joined.has(user) ? 'delegate' : role

/** The time zone in which a day begins last, in milliseconds behind UTC. */
const LATEST_ZONE_MS = DAY_MS / 2

/** The chair's date at a time. The deadline, which is a midnight there, tells her time zone. */
function dayOf(at: number, deadline: ConsultationDeadline | null): string {
  if (deadline === null) return isoDate(dayAt(at - LATEST_ZONE_MS))
  const daysToClose = dayNumber(parseDate(deadline.date)) + 1 - dayNumber(dayAt(0))
  return isoDate(dayAt(at + daysToClose * DAY_MS - deadline.closesAt))
}

/** An answer in the outbox gets `omitsReplies` when it reaches the server. */
const omitted = (
  body: Pick<ConsultationAnswer, 'omitsReplies'>,
  at: number | null,
): Pick<ConsultationAnswer, 'omitsReplies'> =>
  body.omitsReplies || at === null ? { omitsReplies: true } : {}

const restarted = (at: number | null, deadline: ConsultationDeadline | null, rounds: number) => ({
  deadline: null,
  announcedAt: at,
  began: at === null ? null : { day: dayOf(at, deadline), rounds },
  readers: new Set(),
  noComment: new Set(),
  endedOn: null,
  heldOn: null,
})

/** After the deadline, only writers start new threads. */
export function checkDeadline(
  state: Pick<PlanState, 'stage' | 'consultation'>,
  { role, at }: Pick<Proposal, 'role' | 'at'>,
): RefusalCode | null {
  const isLate = state.stage === 'consultation' && at >= (state.consultation.deadline?.closesAt ?? Infinity)
  return isLate && !mayWrite(role, state.stage) ? 'consultation-closed' : null
}

export const consultation: Subject<Consultation, typeof ConsultationEvent> = {
  schema: ConsultationEvent,
  initial: {
    deadline: null,
    announcedAt: null,
    readers: new Set(),
    noComment: new Set(),
    joined: new Set(),
    began: null,
    endedOn: null,
    heldOn: null,
    answers: new Map(),
    answersAt: new Map(),
  },
  kinds: {
    'consultation-opened': {
      decide: (state, { role, at, body }) =>
        checkPermission(state.stage, (stage) => role === 'chair' && mayWrite(role, stage)) ??
        (body.deadline.closesAt > at ? null : 'date-invalid'),
    },
    'consultation-read': {
      decide: (state, { author }) =>
        state.stage === 'consultation' && !state.consultation.readers.has(author) ? null : 'closed',
    },
    'consultation-joined': {
      decide: (state) => (state.stage === 'consultation' ? null : 'closed'),
      serverOnly: true,
    },
    'consultation-no-comment': {
      // A repeat is accepted, so that a double tap shows no error.
      decide: (state, event) => (state.stage === 'consultation' ? checkDeadline(state, event) : 'closed'),
    },
    'comments-answered': {
      // Erased comments keep a placeholder, so erasing one does not fail the whole batch.
      decide: (state, { role, body }) =>
        checkPermission(state.stage, (stage) => mayWrite(role, stage)) ??
        (body.threads.every((id) => state.threads.byId.has(id)) ? null : 'not-found'),
      erasable: { text: ['text'] },
    },
  },
  reduce(state, { id, author, at, body }) {
    const own = state.consultation
    const end = (): void => {
      // The reducer of rounds runs later, so the stage is still the old one.
      if (state.stage === 'consultation' || body?.kind === 'stage')
        own.endedOn = at === null ? null : dayOf(at, own.deadline)
    }
    switch (body?.kind) {
      case 'stage':
        if (body.stage === 'consultation') Object.assign(own, restarted(at, null, state.rounds.length))
        else end()
        break
      case 'round-opened':
      case 'meeting-recorded':
        end()
        own.answersAt.set(id, new Map(own.answers))
        if ('tally' in body) own.heldOn ??= { round: id, date: body.tally.date }
        break
      case 'tally-entered':
        if ((own.heldOn?.round ?? body.round) === body.round)
          own.heldOn = { round: body.round, date: body.tally.date }
        break
      case 'meeting-corrected':
        if (own.heldOn?.round === body.round) own.heldOn.date = body.changes.date ?? own.heldOn.date
        break
      case 'consultation-joined':
        own.joined.add(author)
        break
      case 'consultation-no-comment':
        own.noComment.add(author)
        break
      case 'comment':
        own.noComment.delete(author)
        break
      case 'consultation-opened':
        if (state.stage === 'draft') {
          state.stage = 'consultation'
          Object.assign(own, restarted(at, body.deadline, state.rounds.length))
        }
        if (own.deadline?.closesAt !== body.deadline.closesAt) own.announcedAt = at
        own.deadline = body.deadline
        break
      case 'comments-answered':
        for (const thread of body.threads)
          if (state.threads.byId.has(thread))
            own.answers.set(thread, {
              decision: body.decision,
              text: body.text,
              author,
              at,
              ...omitted(body, at),
            })
        break
      case 'suggestion-accepted':
        if (own.answers.get(body.thread)?.decision !== 'accepted')
          own.answers.set(body.thread, { decision: 'accepted', text: '', author, at, ...omitted(body, at) })
        break
      case 'reopen':
        own.answers.delete(body.thread)
    }
    if (state.stage === 'consultation') own.readers.add(author)
  },
}
