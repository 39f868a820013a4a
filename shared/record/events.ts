import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { CommitteeId, EventId, InviteId, PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { EVENT_UPGRADES } from '#shared/upgrade/events/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { rulesOf } from './decide.ts'
import { Erase } from './entries.ts'
import { LostSummary } from './lostSummary.ts'
import { Recovered } from './recovered.ts'
import { Remainder, withRemainders } from './remainders.ts'
import { Circle, Role } from './roles.ts'
import { subjects } from './subjects.ts'

const name = z.string().trim().min(1).max(MAX_NAME_LENGTH)

const schemas = Object.values(subjects).map(({ schema }) => schema)
type Schema = (typeof schemas)[number]

/** Events of a plan's journal: those of every subject. */
export const PlanEventBody = z.discriminatedUnion('kind', schemas as [Schema, ...Schema[]])
export type PlanEventBody = z.infer<typeof PlanEventBody>

/** Done on the command line. The author is then no member. */
const byOperator = z.literal(true).optional()

/** Events of the committee's journal. Only the server writes them. */
export const CommitteeEventBody = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('founded'), committee: name, chair: name }),
  z.object({
    kind: z.literal('joined'),
    user: UserId,
    name,
    role: Role,
    invite: InviteId.nullable(),
    guest: z.literal(true).optional(),
    byOperator,
  }),
  /** The author approved a request to be let in as this person. */
  z.object({ kind: z.literal('request-approved'), user: UserId, device: z.string() }),
  /** A name that the chair wrote on the roster, for its person to claim. */
  z.object({ kind: z.literal('listed'), user: UserId, name }),
  z.object({ kind: z.literal('role'), user: UserId, role: Role, byOperator }),
  z.object({ kind: z.literal('renamed'), user: UserId, name }),
  z.object({ kind: z.literal('committee-renamed'), name, before: z.string() }),
  z.object({ kind: z.literal('removed'), user: UserId }),
  z.object({ kind: z.literal('invited'), invite: InviteId, role: Role, expires: z.number() }),
  z.object({ kind: z.literal('invite-revoked'), invite: InviteId }),
  /** A one-time link that opens this person's session was made, by themself or by the chair. */
  z.object({ kind: z.literal('login-link'), user: UserId, expires: z.number() }),
  z.object({ kind: z.literal('device-signed-out'), user: UserId }),
  /** A plan was shared or unshared; null means all plans. */
  z.object({
    kind: z.literal('access'),
    plan: PlanId.nullable(),
    users: z.array(UserId),
    granted: z.boolean(),
  }),
  z.object({ kind: z.literal('plan-created'), plan: PlanId }),
  z.object({ kind: z.literal('plan-deleted'), plan: PlanId }),
  z.object({ kind: z.literal('plan-restored'), plan: PlanId }),
  z.object({ kind: z.literal('affiliation'), federation: CommitteeId, joined: z.boolean() }),
  /** A document was submitted to the federation for a year; null withdraws it. */
  z.object({ kind: z.literal('submission'), plan: PlanId, year: z.int().nullable() }),
  /** Something was erased in this plan. Devices ask for these, to clear plans that they do not open. */
  z.object({ kind: z.literal('plan-erasure'), plan: PlanId, files: z.array(FileHash) }),
  /** The author's device holds these events, which a restore took from the plan's record. */
  z.object({ kind: z.literal('events-lost'), plan: PlanId, events: z.array(LostSummary) }),
  z.object({ kind: z.literal('lost-events-reviewed'), plan: PlanId, events: z.array(EventId) }),
  /** Followed by the remainder and the erasure of the events that named this person. */
  z.object({ kind: z.literal('anonymised'), user: UserId }),
  Remainder,
  Erase,
  z.object({ kind: z.literal('archive-requested') }),
  /** The committee came from an archive. `keys` are the public keys that sealed its adopted plans. */
  z.object({ kind: z.literal('imported'), exportedAt: z.int(), keys: z.array(z.string()) }),
  Recovered,
  /** The author is the user id that the API token acts under. `by` is the chair, unless the operator did it. */
  z.object({ kind: z.literal('token-made'), token: z.string(), name, role: Role, by: UserId.optional() }),
  z.object({ kind: z.literal('token-revoked'), token: z.string(), by: UserId.optional() }),
])
export type CommitteeEventBody = z.infer<typeof CommitteeEventBody>

/** What a client sends; the id is its idempotency key. */
export const ProposedEvent = z.object({ id: EventId, body: PlanEventBody })
export type ProposedEvent = z.infer<typeof ProposedEvent>

const stamped = <B extends z.ZodType>(body: B) =>
  z.object({
    /** 1, 2, 3, … without gaps within one journal. */
    seq: z.int().positive(),
    id: EventId,
    author: UserId,
    /** Server's clock, milliseconds since 1970. */
    at: z.number(),
    /** null once erased; `payloadHash` remains. */
    body: body.nullable(),
    /** hex SHA-256 over salt and canonical body; the salt is erased with the body. */
    salt: z.string().nullable(),
    payloadHash: z.string(),
    /** hex SHA-256 over the canonical stamp (shared/record/journal.ts) with the previous event's hash in it. */
    hash: z.string(),
  })

export const StampedPlanEvent = stamped(PlanEventBody)
export type StampedPlanEvent = z.infer<typeof StampedPlanEvent>
export const StampedCommitteeEvent = stamped(CommitteeEventBody)
export type StampedCommitteeEvent = z.infer<typeof StampedCommitteeEvent>

/** An event as stored and sent. Its body is unparsed, so that unknown kinds and fields still hash correctly. */
export const RawEvent = stamped(z.unknown()).extend({
  /** The body and salt are left out for this reader, and kept for these. Not covered by the hash. */
  withheld: Circle.optional(),
  /** What this reader reduces in the body's place. Not covered by the hash. */
  standIn: z.unknown().optional(),
})
export type RawEvent = z.infer<typeof RawEvent>

const hasErasableFields = (kind: string): boolean => typeof rulesOf(kind)?.erasable === 'object'

/** Parses the events that this version understands and skips the rest. Partly erased ones get their remainders. */
export const parsedEvents = (events: readonly RawEvent[]): StampedPlanEvent[] =>
  withRemainders(events, hasErasableFields).flatMap(
    (event) =>
      StampedPlanEvent.safeParse(event.standIn ? { ...event, body: event.standIn } : event).data ?? [],
  )

/** The same in today's form, which their hashes may not cover. */
export const knownEvents = (events: readonly RawEvent[]): StampedPlanEvent[] =>
  parsedEvents(events).map((event) => ({ ...event, body: event.body && upgrade(EVENT_UPGRADES, event.body) }))
