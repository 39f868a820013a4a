import { z } from 'zod'
import { daysInMonth, isoDate } from '#shared/plan/calendar/days.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import { EventId, type UserId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH } from '#shared/plan/limits.ts'
import type { RefusalCode } from '#shared/plan/refusals.ts'
import { mayWrite } from './permissions.ts'
import type { Role } from './roles.ts'
import { checkPermission, type PlanState, type Proposal, type Subject } from './subject.ts'

export const MAX_THREADS_PER_ANSWER = 500

/** 采纳, 部分采纳, 不采纳. */
export const Decision = z.enum(['accepted', 'partly-accepted', 'rejected'])
export type Decision = z.infer<typeof Decision>

export const OmitsReplies = z
  .literal(true)
  .optional()
  .describe('Papers print only this answer’s own reason. Without it, they add the thread’s replies.')

/** The last day as it is shown, and when it ends in the chair's time zone. */
const Deadline = z.object({ date: z.iso.date(), closesAt: z.int() })
export type Deadline = z.infer<typeof Deadline>

const ConsultationEvent = z.discriminatedUnion('kind', [
  // During a consultation, this changes the deadline.
  z.object({ kind: z.literal('consultation-opened'), deadline: Deadline }),
  z.object({ kind: z.literal('consultation-read') }),
  // A reader followed the consultation's link.
  z.object({ kind: z.literal('consultation-joined') }),
  // 已阅，无意见.
  z.object({ kind: z.literal('consultation-no-comment') }),
  z
    .object({
      kind: z.literal('comments-answered'),
      threads: z.array(EventId).min(1).max(MAX_THREADS_PER_ANSWER),
      decision: Decision,
      /** The reason. */
      text: z.string().trim().max(MAX_COMMENT_LENGTH),
      omitsReplies: OmitsReplies,
    })
    .refine(({ decision, text }) => decision === 'accepted' || text !== '', {
      path: ['text'],
      error: 'Required unless the decision is `accepted`',
    }),
])

export type Answer = {
  decision: Decision
  text: string
  author: UserId
  at: number | null
  omitsReplies?: true
}

export type Consultation = {
  /** Of the latest consultation; null if a plain `stage` event opened it. */
  deadline: Deadline | null
  /** When it was opened, or its deadline last changed. */
  announcedAt: number | null
  /** Who has opened the plan or acted on it during the latest consultation. */
  readers: ReadonlySet<UserId>
  /** Who has declared that they have no comment, and has not commented since. */
  noComment: ReadonlySet<UserId>
  /** Readers (会员) who followed a consultation's link. See `roleIn`. */
  joined: ReadonlySet<UserId>
  /** The day on which it was ended, if that was before its deadline. */
  endedOn: string | null
  /** By thread. An accepted suggestion counts as an answer. */
  answers: ReadonlyMap<EventId, Answer>
}

/** The last day on which comments were, or will be, taken. */
export const closingDate = ({ deadline, endedOn }: Consultation): string | null =>
  endedOn ?? deadline?.date ?? null

/** Whether the plan is in a consultation or has been through one. Its comments then need a decision. */
export const wasConsulted = ({ readers }: Consultation): boolean => readers.size > 0

/** A person's role in this plan: a reader who followed its consultation's link comments like a delegate. */
export const roleIn = ({ joined }: Consultation, user: UserId, role: Role): Role =>
  role === 'reader' && joined.has(user) ? 'delegate' : role

/** `heldOn` is the date of a meeting that was recorded afterwards. */
function endedEarlyOn(deadline: Deadline | null, at: number | null, heldOn?: string): string | null {
  if (deadline === null || at === null) return null
  // Counted back from the deadline, which is a midnight in the chair's time zone.
  let { month, day: dayOfMonth } = parseDate(deadline.date)
  dayOfMonth -= Math.max(0, Math.ceil((deadline.closesAt - at) / DAY_MS) - 1)
  while (dayOfMonth < 1 && month > 0) dayOfMonth += daysInMonth((month -= 1))
  const day = isoDate({ month, day: dayOfMonth })
  const last = heldOn !== undefined && heldOn < day ? heldOn : day
  return last < deadline.date ? last : null
}

const omitted = ({ omitsReplies }: { omitsReplies?: true | undefined }) => omitsReplies && { omitsReplies }

const restarted = (announcedAt: number | null) => ({
  deadline: null,
  announcedAt,
  readers: new Set(),
  noComment: new Set(),
  endedOn: null,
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
    endedOn: null,
    answers: new Map(),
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
  reduce(state, { author, at, body }) {
    const own = state.consultation
    switch (body?.kind) {
      case 'stage':
        if (body.stage === 'consultation') Object.assign(own, restarted(at))
        else own.endedOn = endedEarlyOn(own.deadline, at)
        break
      // The reducer of rounds runs later, so the stage is still the old one.
      case 'round-opened':
      case 'meeting-recorded':
        if (state.stage === 'consultation')
          own.endedOn = endedEarlyOn(own.deadline, at, 'tally' in body ? body.tally.date : undefined)
        break
      case 'meeting-corrected': {
        const round = state.rounds.find(({ id }) => id === body.round)
        const endedBy = (date?: string): string | null => endedEarlyOn(own.deadline, round?.at ?? null, date)
        const wasHeld = round?.tally?.id === body.round
        if (wasHeld && body.changes.date && own.endedOn === endedBy(round.tally?.date))
          own.endedOn = endedBy(body.changes.date)
        break
      }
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
          Object.assign(own, restarted(at))
        }
        if (own.deadline?.closesAt !== body.deadline.closesAt) own.announcedAt = at
        own.deadline = body.deadline
        break
      case 'comments-answered':
        for (const id of body.threads) {
          const thread = state.threads.byId.get(id)
          if (thread === undefined) continue
          thread.resolved = true
          own.answers.set(id, { decision: body.decision, text: body.text, author, at, ...omitted(body) })
        }
        break
      case 'suggestion-accepted':
        if (own.answers.get(body.thread)?.decision !== 'accepted')
          own.answers.set(body.thread, { decision: 'accepted', text: '', author, at, ...omitted(body) })
        break
      case 'reopen':
        own.answers.delete(body.thread)
    }
    if (state.stage === 'consultation') own.readers.add(author)
  },
}
