import { z } from 'zod'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { EventId, type UserId } from '#shared/plan/ids.ts'
import { currentRound } from './adoption/rounds.ts'
import type { Subject } from './subject.ts'
import { CommentText } from './threads.ts'

export const MAX_PUBLICITY_DAYS = 365
export const MAX_CONTACT_LENGTH = 200
/** The period runs to the end of its last day, and a clock change may lengthen it. */
const MAX_PERIOD_MS = (MAX_PUBLICITY_DAYS + 2) * DAY_MS

const PublicityEvent = z.discriminatedUnion('kind', [
  /** Publishes the page, or changes its period or contact. `utcOffset`, in minutes east, dates the page in the chair's time. */
  z.object({
    kind: z.literal('published'),
    closesAt: z.int(),
    utcOffset: z.int().min(-720).max(840),
    contact: z.string().trim().max(MAX_CONTACT_LENGTH).optional(),
  }),
  z.object({ kind: z.literal('unpublished') }),
  z.object({ kind: z.literal('objection'), text: CommentText }),
  z.object({ kind: z.literal('objection-answered'), objection: EventId, text: CommentText }),
])

/** `id` is that of the event that published it. The address is secret and not in the record. */
export type Publication = {
  id: EventId
  at: number
  closesAt: number
  utcOffset: number
  contact?: string | undefined
}
export type Objection = {
  id: EventId
  author: UserId
  at: number | null
  text: string
  answer: string | null
}
export type Publicity = { page: Publication | null; objections: ReadonlyMap<EventId, Objection> }

export const acceptsObjections = (page: Publication | null, at: number): boolean =>
  page !== null && at < page.closesAt

export const unansweredObjections = ({ objections }: Publicity): Objection[] =>
  [...objections.values()].filter(({ answer }) => answer === null)

/** 公示: an adopted plan's public page and the objections to the plan. */
export const publicity: Subject<Publicity, typeof PublicityEvent> = {
  schema: PublicityEvent,
  initial: { page: null, objections: new Map() },
  kinds: {
    published: {
      decide(state, { role, at, body }) {
        if (role !== 'chair' || currentRound(state.rounds)?.status !== 'adopted') return 'not-allowed'
        // An announced period cannot be shortened.
        const earliest = Math.max(at + 1, state.publicity.page?.closesAt ?? 0)
        return body.closesAt < earliest || body.closesAt > at + MAX_PERIOD_MS ? 'date-invalid' : null
      },
      erasable: { text: ['contact'], versionOf: () => 'public contact' },
    },
    unpublished: {
      decide: (state, { role }) =>
        role !== 'chair' ? 'not-allowed' : state.publicity.page ? null : 'closed',
    },
    objection: {
      decide: (state, { at }) => (acceptsObjections(state.publicity.page, at) ? null : 'closed'),
      erasable: true,
    },
    'objection-answered': {
      decide(state, { role, body }) {
        if (role !== 'chair') return 'not-allowed'
        const objection = state.publicity.objections.get(body.objection)
        if (objection === undefined) return 'not-found'
        return objection.answer === null ? null : 'closed'
      },
      erasable: { text: ['text'] },
    },
  },
  reduce({ publicity }, { id, author, at, body }) {
    if (body?.kind === 'published' && at !== null)
      publicity.page = {
        id,
        at,
        ...publicity.page,
        closesAt: body.closesAt,
        utcOffset: body.utcOffset,
        contact: body.contact ?? publicity.page?.contact,
      }
    if (body?.kind === 'unpublished') publicity.page = null
    if (body?.kind === 'objection')
      publicity.objections.set(id, { id, author, at, text: body.text, answer: null })
    if (body?.kind === 'erase') publicity.objections.delete(body.event)
    if (body?.kind === 'objection-answered') {
      const objection = publicity.objections.get(body.objection)
      if (objection !== undefined) objection.answer = body.text
    }
  },
}
