/** What the server leaves out of a plan's record for one reader (RULES J11, J12). */
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { countOf } from './adoption/rounds.ts'
import { withoutPrivateNames } from './audience.ts'
import { PlanEventBody, type RawEvent } from './events.ts'
import type { Circle } from './roles.ts'
import { type PlanState, subjects } from './subjects.ts'
import { listThreads, threadOfRemark } from './threads.ts'
import { isInCircle, type Reader, seesThread } from './visibility.ts'

/** Reports, scores and notes. The year's start and end only move the stage. */
const YEAR_KINDS = new Set(
  [subjects.progress, subjects.scores, subjects.summaryAnswers]
    .flatMap(({ kinds }) => Object.keys(kinds))
    .filter((kind) => kind !== 'year-started' && kind !== 'year-closed'),
)

/** A conflict holds the words that lost, and those that both edits replaced. */
const CONFLICT_KINDS = new Set(
  [subjects.conflicts, subjects.decidedConflicts].flatMap(({ kinds }) => Object.keys(kinds)),
)

function threadsOf(state: PlanState, id: EventId, body: PlanEventBody): EventId[] {
  if (body.kind === 'comment') return [id]
  if (body.kind === 'comment-edited') return [threadOfRemark(state.threads, body.event)?.id ?? body.event]
  if (body.kind === 'comments-answered') return body.threads
  return 'thread' in body && body.kind !== 'thread-opened' ? [body.thread] : []
}

/** A guest whom the chair put on the roll takes part in that round like any voter. */
const isBystander = ({ rounds }: PlanState, { user, guest }: Reader, round: EventId): boolean =>
  guest === true && !rounds.find(({ id }) => id === round)?.roster.some(({ id }) => id === user)

/** Who may read this event, if the reader may not. */
function keptFor(state: PlanState, reader: Reader, id: EventId, body: PlanEventBody): Circle | null {
  if (body.kind === 'remainder') {
    const circles = body.events.map((part) => {
      const known = PlanEventBody.safeParse(part.body).data
      return known && keptFor(state, reader, part.id, known)
    })
    return circles.find(Boolean) ?? null
  }
  if (CONFLICT_KINDS.has(body.kind)) return 'writers'
  const threads = threadsOf(state, id, body)
  // One answer to several threads is read with any of them.
  if (threads.length > 0 && !threads.some((thread) => seesThread(state, reader, thread)))
    return threads.every((thread) => state.threads.byId.get(thread)?.internal) ? 'writers' : 'members'
  const isPersonal =
    ('roster' in body && body.roster.length > 0 && isBystander(state, reader, id)) ||
    (body.kind === 'vote-cast' && isBystander(state, reader, body.round))
  return isPersonal || (reader.guest && YEAR_KINDS.has(body.kind)) ? 'members' : null
}

/** Gives a guest a round and its result without the names and their votes. */
function standInFor(
  state: PlanState,
  reader: Reader,
  id: EventId,
  body: PlanEventBody,
): PlanEventBody | null {
  if ('roster' in body)
    return body.roster.length > 0 && isBystander(state, reader, id) ? { ...body, roster: [] } : null
  if (body.kind !== 'round-closed' || !isBystander(state, reader, body.round)) return null
  const round = state.rounds.find((one) => one.id === body.round)
  if (round === undefined) return null
  const { eligible: _eligible, ...counts } = countOf(round)
  const tally = { ...counts, date: body.date, note: body.note }
  return { kind: 'tally-entered', round: round.id, fingerprint: round.fingerprint, tally }
}

/** The body without the names of private files; null if it has none. */
function namelessFor(state: PlanState, id: EventId, body: PlanEventBody): PlanEventBody | null {
  if (body.kind !== 'remainder') {
    const nameless = withoutPrivateNames(state, id, body)
    return nameless === body ? null : nameless
  }
  const events = body.events.map((part) => ({
    ...part,
    body: withoutPrivateNames(state, part.id, part.body),
  }))
  return events.some((part, index) => part.body !== body.events[index]?.body) ? { ...body, events } : null
}

/** The body with its remark's present wording; null if it has that, or the reader wrote it. */
function rewordedFor(
  state: PlanState,
  reader: Reader,
  id: EventId,
  body: PlanEventBody,
): PlanEventBody | null {
  if (body.kind !== 'comment' && body.kind !== 'reply' && body.kind !== 'comment-edited') return null
  const remarkId = body.kind === 'comment-edited' ? body.event : id
  if (!state.threads.editsOf.has(remarkId)) return null
  const thread = threadOfRemark(state.threads, remarkId)
  const { author, text, mentions } = thread?.replies.find((reply) => reply.id === remarkId) ?? thread ?? {}
  return !text || text === body.text || author === reader.user ? null : { ...body, text, mentions }
}

/** The event as this reader gets it; the same object if nothing is left out. `state` must include the event. */
export function eventFor(state: PlanState, reader: Reader, event: RawEvent): RawEvent {
  if (event.body === null || isInCircle(reader, 'writers')) return event
  // The server's own journal: each body was validated when it was appended.
  const body = event.body as PlanEventBody
  const withheld = keptFor(state, reader, event.id, body)
  const redacted =
    withheld === null
      ? (namelessFor(state, event.id, body) ?? rewordedFor(state, reader, event.id, body))
      : null
  if (redacted !== null) return { ...event, body: null, salt: null, withheld: 'writers', standIn: redacted }
  const standIn = standInFor(state, reader, event.id, body)
  const shown = withheld === null ? event : { ...event, body: null, salt: null, withheld }
  return standIn === null ? shown : { ...shown, standIn }
}

/** The state without the threads that this reader does not see. */
export function stateFor(state: PlanState, reader: Reader): PlanState {
  if (isInCircle(reader, 'writers')) return state
  const byId = new Map([...state.threads.byId].filter(([id]) => seesThread(state, reader, id)))
  return { ...state, threads: { ...state.threads, byId } }
}

/** The reader, and the people in the threads and objections that they get. */
export function peopleNamedTo(state: PlanState, reader: Reader): Set<UserId | null> {
  const named = listThreads(stateFor(state, reader).threads).flatMap((thread) => [
    ...[thread, ...thread.replies].flatMap(({ author, mentions = [] }) => [author, ...mentions]),
    state.consultation.answers.get(thread.id)?.author ?? null,
  ])
  const objectors = [...state.publicity.objections.values()].map(({ author }) => author)
  return new Set([reader.user, ...named, ...objectors])
}
