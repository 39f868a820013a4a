/** The server's part of a vote: freezing the text, checking people and dates, and signing the record. */
import type { UserId } from '#shared/plan/ids.ts'
import { canClose } from '#shared/record/adoption/decide.ts'
import type { OpeningEvent, Tally, Voter } from '#shared/record/adoption/events.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { isVoided, type Seal, sealText } from '#shared/record/adoption/seal.ts'
import { plannedMeetingDates } from '#shared/record/dates.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { requireImages } from '../erasure/files.ts'
import { arrivalDay, requireDates, requireNearTimes, todayAt } from '../plans/dateChecks.ts'
import type { EffectContext, EventHooks, HookContext } from '../plans/hookTypes.ts'
import { participantsOf } from '../plans/sharing.ts'
import { requireMeetingDate } from './correctionHooks.ts'
import { publicKey, sign } from './signing.ts'
import { amendedSeal } from './versions.ts'

async function requireHeld<Body extends { tally: Tally }>(body: Body, context: HookContext): Promise<Body> {
  await requireMeetingDate(body.tally.date, context)
  return body
}

const isMember = async ({ store, caller }: HookContext, user: UserId): Promise<boolean> =>
  (await store.members.find(caller.committee, user)) !== null

const versionOf = (seal: Seal | null): OpeningEvent['amends'] =>
  seal ? { plan: seal.plan, fingerprint: seal.fingerprint } : undefined

/** Replaces the names that the client sent with the members' own. */
async function withNames<Person extends Voter>(
  people: Person[],
  { store, caller }: HookContext,
): Promise<Person[]> {
  const names = new Map(
    (await store.members.listWithGuests(caller.committee)).map(({ id, name }) => [id, name]),
  )
  return people.map((person) => {
    const name = person.id === null ? person.name : names.get(person.id)
    if (name === undefined) throw new ApiError('roster-invalid')
    return { ...person, name }
  })
}

/** The stage changes in the same transaction, so no update can follow the frozen one. */
async function freezeText<Body extends OpeningEvent>(body: Body, context: HookContext): Promise<Body> {
  const { store, plan, id, frozen } = context
  if (frozen === undefined) throw new Error('an event that freezes the text must go through submitEvent')
  const roster = await withNames(body.roster, context)
  const { seq, canonical, fingerprint, isReadable, hasTwoTotals, images } = frozen
  if (fingerprint !== body.fingerprint || seq !== (await store.log.head(plan)))
    throw new ApiError('text-changed')
  // A copy that cannot be read back could never be repaired.
  if (!isReadable)
    throw malformed('body.fingerprint', 'This text cannot be frozen: its copy would not be readable')
  if (hasTwoTotals) throw new ApiError('two-totals')
  await requireImages(store, plan, images)
  await store.frozenTexts.add(plan, { round: id, seq, canonical })
  const record = await store.plans.find(plan)
  const previous = record?.amends ? await store.frozenTexts.sealOf(record.amends) : null
  const amends = versionOf(await amendedSeal(store, record))
  const redrafts = versionOf(isVoided(previous) ? previous : null)
  return { ...body, roster, amends, redrafts, tracksTable: true, omitsMeasures: true }
}

async function sealIfAdopted(_body: unknown, context: EffectContext): Promise<void> {
  const { store, plan, state, event } = context
  const round = currentRound(state.rounds)
  if (round?.status !== 'adopted') return
  const { id, fingerprint } = round
  const key = await publicKey(store)
  const signed = { version: 1, plan, round: id, fingerprint, seq: event.seq, head: event.hash, key } as const
  await store.frozenTexts.setSeal({ ...signed, signature: await sign(store, sealText(signed)) })
}

/** A tally must not wait for a teller who has left. After a recovery from devices, only the member list may know that. */
async function recordMissingTellers(context: EffectContext): Promise<void> {
  const round = currentRound(context.state.rounds)
  if (round?.status !== 'open') return
  for (const { id: user } of round.tellers)
    if (!round.left.includes(user) && !(await isMember(context, user)))
      await context.append({
        kind: 'participant-left',
        round: round.id,
        fingerprint: round.fingerprint,
        user,
      })
}

/** A voter who was removed and has joined again may still vote. */
async function requireNoVoteOutstanding(context: HookContext): Promise<void> {
  const round = currentRound(context.state.rounds)
  if (round === null) return
  const left: UserId[] = []
  for (const user of round.left) if (!(await isMember(context, user))) left.push(user)
  if (!canClose({ ...round, left }, context.at)) throw new ApiError('votes-outstanding')
}

export const adoptionHooks: EventHooks = {
  'meeting-planned': {
    async prepare(body, { at }) {
      requireDates(plannedMeetingDates(todayAt(at).last), body.details.date, body.details.noticeDate)
      return body
    },
  },
  'meeting-recorded': {
    freezes: true,
    prepare: async (body, context) => freezeText(await requireHeld(body, context), context),
    effect: sealIfAdopted,
  },
  'round-opened': {
    freezes: true,
    async prepare(body, context) {
      requireNearTimes(context.at, body.opensAt, body.closesAt)
      return freezeText({ ...body, tellers: await withNames(body.tellers, context) }, context)
    },
    effect: (body, { store, plan }) => store.shares.add(plan, participantsOf(body)),
  },
  'vote-cast': {
    async prepare(body, context) {
      const { store, caller } = context
      const voter = await store.members.find(caller.committee, body.voter)
      if (voter === null) throw new ApiError('not-on-roster')
      // A guest under a roster name has only claimed it (RULES H10).
      if (voter.id === caller.user && voter.guest && voter.listed) throw new ApiError('approval-required')
      return body
    },
  },
  'tally-entered': {
    prepare: requireHeld,
    async effect(body, context) {
      await recordMissingTellers(context)
      await sealIfAdopted(body, context)
    },
  },
  'tally-confirmed': { effect: sealIfAdopted },
  'teller-replaced': {
    async prepare(body, context) {
      const enteredBy = currentRound(context.state.rounds)?.tally?.author
      if (body.teller !== enteredBy && (await isMember(context, body.teller))) throw new ApiError('conflict')
      const teller = await context.store.members.find(context.caller.committee, body.by.id)
      if (teller === null || teller.joinedAt === null) throw new ApiError('roster-invalid')
      return { ...body, by: { id: teller.id, name: teller.name } }
    },
    effect: (body, { store, plan }) => store.shares.add(plan, [body.by.id]),
  },
  'round-closed': {
    async prepare(body, context) {
      await requireNoVoteOutstanding(context)
      return { ...body, date: await arrivalDay(context, body.date) }
    },
    effect: sealIfAdopted,
  },
}
