import { z } from 'zod'
import { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { MAX_VOTERS, VoteOutcome, VotingRule } from './rule.ts'

const MAX_TELLERS = 20
export const MAX_REASON_LENGTH = 200
/** Of one round. */
export const MAX_CORRECTIONS = 20
/** The end of the year 9999. */
const MAX_TIME = 253_402_300_799_999

export const Fingerprint = z.string().regex(/^[0-9a-f]{64}$/)

const Name = z.string().trim().min(1).max(MAX_NAME_LENGTH)
const Line = z.string().trim().max(200)
const Note = z.string().trim().max(MAX_COMMENT_LENGTH)
const People = z.int().min(0).max(MAX_VOTERS)
const Time = z.int().min(0).max(MAX_TIME)

/** `id` is null for someone without an account. Otherwise the server sets `name`. */
const Voter = z.object({ id: UserId.nullable(), name: Name })
export type Voter = z.infer<typeof Voter>

export const VoteChoice = z.enum(['yes', 'no', 'abstain'])
export type VoteChoice = z.infer<typeof VoteChoice>

/** 委员会, 会员大会, 教代会 and 职代会. */
export const CHINESE_BODIES = ['committee', 'members', 'teachers', 'workers'] as const
/** The meetings of an association that follows its own constitution. An English plan is offered these. */
export const ASSOCIATION_BODIES = ['committee-meeting', 'general-meeting'] as const

export const MeetingBody = z.enum([...CHINESE_BODIES, ...ASSOCIATION_BODIES])
export type MeetingBody = z.infer<typeof MeetingBody>

/** Already held, named votes in the app, or counted in the room after the text is frozen. */
export const MeetingMethod = z.enum(['held', 'named', 'paper'])
export type MeetingMethod = z.infer<typeof MeetingMethod>

/** What the committee types once about its meeting. Empty text and null stand for the default. */
export const MeetingDetails = z.object({
  body: MeetingBody,
  name: Line,
  date: z.iso.date().nullable(),
  /** As it should be printed, such as 下午3:00. */
  time: Line,
  place: Line,
  presider: Line,
  recorder: Line,
  /** Whom to ask, for the notices. */
  contact: Line,
  observers: z.array(Name).max(MAX_VOTERS),
  signatory: Line,
  /** The resolution's last paragraph (会议要求). */
  requests: Line,
  /** When the notice of the meeting was issued. */
  noticeDate: z.iso.date().nullable(),
  method: MeetingMethod.nullable(),
  rule: VotingRule.nullable(),
  eligible: People.min(1).nullable(),
  voters: z.array(UserId).max(MAX_VOTERS).nullable(),
})
export type MeetingDetails = z.infer<typeof MeetingDetails>

/** A meeting's result, and optional details for its minutes. */
export const Tally = z.object({
  date: z.iso.date(),
  present: People,
  yes: People,
  no: People,
  abstain: People,
  invalid: People,
  place: Line.optional(),
  presider: Line.optional(),
  recorder: Line.optional(),
  /** 列席: they attend without a vote. */
  observers: z.array(Name).max(MAX_VOTERS).optional(),
  /** Tellers who signed the count on paper. */
  signedBy: z.array(Name).max(MAX_TELLERS).optional(),
  note: Note.optional(),
})
export type Tally = z.infer<typeof Tally>

export const MeetingCounts = Tally.pick({
  present: true,
  yes: true,
  no: true,
  abstain: true,
  invalid: true,
}).extend({
  eligible: People.min(1),
})

/** Why the chair corrects something, and on which day. The server checks the day. */
export const Grounds = z.object({ on: z.iso.date(), reason: z.string().trim().min(1).max(MAX_REASON_LENGTH) })

const Teller = z.object({ id: UserId, name: Name })
const Version = z.object({ plan: PlanId, fingerprint: Fingerprint })

const Motion = z.object({
  /** Of the text on the chair's screen. */
  fingerprint: Fingerprint,
  /** The meeting or body that decides, such as 工会委员会第三次会议. */
  meeting: Line.min(1),
  /** Without it, `bodyOf` infers one. */
  body: MeetingBody.optional(),
  rule: VotingRule,
  /** 应到. */
  eligible: People.min(1),
  /** All eligible voters. A meeting may leave it empty. */
  roster: z.array(Voter).max(MAX_VOTERS),
  /** The adopted plan that this one replaces. Set by the server. */
  amends: Version.optional(),
  /** The void version from which this one was drafted. Set by the server. */
  redrafts: Version.optional(),
  /** `READING`. Set by the server. */
  reading: z.int().optional(),
  /** The year counts the rows of the task table. Set by the server. An amendment follows the plan's first version. */
  tracksTable: z.boolean().optional().meta({ readOnly: true }),
  /** The year proposes no prose as a row. Set by the server. An amendment follows the plan's first version. */
  omitsMeasures: z.boolean().optional().meta({ readOnly: true }),
})

const RoundTerms = Motion.extend({
  method: z.enum(['named', 'meeting']),
  /** How many of the eligible are not on the roster, and so cannot vote in the app. */
  unlisted: People.optional(),
  /** Members who must confirm a meeting's tally in the app. */
  tellers: z.array(Teller).max(MAX_TELLERS),
  /** The end of the notice period. */
  opensAt: Time.nullable(),
  /** The deadline for named votes. */
  closesAt: Time.nullable(),
})
export type RoundTerms = z.infer<typeof RoundTerms>

/** A round's id is that of the event that opened it. */
const inRound = { round: EventId, fingerprint: Fingerprint }

export const AdoptionEvent = z.discriminatedUnion('kind', [
  /** Freezes, counts and decides in one step. */
  Motion.extend({ kind: z.literal('meeting-recorded'), tally: Tally }),
  RoundTerms.extend({ kind: z.literal('round-opened') }),
  z.object({
    kind: z.literal('vote-cast'),
    ...inRound,
    /** Not the author when the chair logs a telephone vote. */
    voter: UserId,
    choice: VoteChoice,
    /** The vote being changed, so that one delayed on another device cannot overwrite a later one. */
    replaces: EventId.nullable(),
  }),
  z.object({ kind: z.literal('tally-entered'), ...inRound, tally: Tally }),
  z.object({ kind: z.literal('tally-confirmed'), ...inRound, entry: EventId }),
  /** Announces the outcome of named votes. */
  z.object({
    kind: z.literal('round-closed'),
    ...inRound,
    outcome: VoteOutcome,
    date: z.iso.date(),
    note: Note.optional(),
  }),
  z.object({ kind: z.literal('round-withdrawn'), ...inRound, reason: Note.min(1) }),
  /** A voter or teller was removed from the committee. Only the server writes it. */
  z.object({ kind: z.literal('participant-left'), ...inRound, user: UserId }),
  z.object({ kind: z.literal('teller-replaced'), ...inRound, teller: UserId, by: Teller }),
  /** Changes only the fields that it names, in a meeting that has ended. */
  Grounds.extend({
    kind: z.literal('meeting-corrected'),
    ...inRound,
    changes: MeetingCounts.extend({ meeting: Line.min(1), date: z.iso.date() }).partial(),
  }),
])
export type AdoptionEvent = z.infer<typeof AdoptionEvent>
export type AdoptionEventOf<Kind extends AdoptionEvent['kind']> = Extract<AdoptionEvent, { kind: Kind }>
export type OpeningEvent = AdoptionEventOf<'meeting-recorded' | 'round-opened'>

const ADOPTION_KINDS: readonly string[] = AdoptionEvent.options.map(({ shape }) => shape.kind.value)

export const isAdoptionEvent = (body: { kind: string }): body is AdoptionEvent =>
  ADOPTION_KINDS.includes(body.kind)

export const opensRound = (body: { kind: string }): body is OpeningEvent =>
  body.kind === 'meeting-recorded' || body.kind === 'round-opened'
