/** Takes a plan to the ballot or to adoption through the API, as a client does. */
import { readRecordState } from '../../server/store/record/recordState.ts'
import { randomId } from '../../server/store/secrets.ts'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { AdoptionEventOf, Tally, VoteChoice } from '#shared/record/adoption/events.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { type PlanEventBody, StampedPlanEvent } from '#shared/record/events.ts'
import type { Visitor } from './testApp.ts'
import { storedDoc } from './testServer.ts'
import type { Person } from './relayProcess.ts'

/** A user of a server process, or of the in-process app. */
type User = Person | Visitor
type Meeting = AdoptionEventOf<'meeting-recorded'>
type Opening = AdoptionEventOf<'round-opened'>

export type Ballot = { plan: PlanId; round: EventId; fingerprint: string }

export const UNANIMOUS: Tally = { date: '2026-01-08', present: 5, yes: 5, no: 0, abstain: 0, invalid: 0 }

export const identify = async (user: User): Promise<{ id: UserId; name: string }> =>
  ('server' in user ? user.me : await user.me()).user

/** Posts an event. Rejects with the refusal's code as the message. */
export async function post(user: User, plan: PlanId, body: PlanEventBody): Promise<StampedPlanEvent> {
  const request = ['POST', `/plans/${plan}/events`, { id: randomId(), body }] as const
  const answer =
    'server' in user ? await (await user.request(...request)).json() : (await user.send(...request)).body
  if ('refusal' in answer) throw new Error(answer.refusal)
  return StampedPlanEvent.parse(answer)
}

async function motion(chair: User, plan: PlanId) {
  const { fingerprint } = await ('server' in chair
    ? storedDoc(chair.server, plan).then(freeze)
    : chair.app.store.texts.read(plan, undefined, freeze))
  return { fingerprint, meeting: '工会委员会第三次会议', rule: PRESETS.committee.rule }
}

/** `UNANIMOUS`, but in the in-process app not before the plan's consultation began. */
async function tallyFor(chair: User, plan: PlanId): Promise<Tally> {
  const began = 'server' in chair ? null : (await readRecordState(chair.app.store, plan)).consultation.began
  return began !== null && began.day > UNANIMOUS.date ? { ...UNANIMOUS, date: began.day } : UNANIMOUS
}

/** The short path's event: five of five agreed to the plan's current text. */
export const meetingEvent = async (chair: User, plan: PlanId): Promise<Meeting> => ({
  kind: 'meeting-recorded',
  ...(await motion(chair, plan)),
  eligible: 5,
  roster: [],
  tally: await tallyFor(chair, plan),
})

async function open(chair: User, plan: PlanId, body: Meeting | Opening): Promise<Ballot> {
  return { plan, round: (await post(chair, plan, body)).id, fingerprint: body.fingerprint }
}

export const adopt = async (chair: User, plan: PlanId, changes: Partial<Meeting> = {}): Promise<Ballot> =>
  open(chair, plan, { ...(await meetingEvent(chair, plan)), ...changes })

/** Opens a round, by default of named votes. */
export async function openBallot(
  chair: User,
  plan: PlanId,
  voters: readonly User[],
  changes: Partial<Opening> = {},
): Promise<Ballot> {
  return open(chair, plan, {
    kind: 'round-opened',
    ...(await motion(chair, plan)),
    method: 'named',
    eligible: voters.length,
    roster: await Promise.all(voters.map(identify)),
    tellers: [],
    opensAt: null,
    closesAt: null,
    ...changes,
  })
}

export async function vote(
  user: User,
  { plan, ...round }: Ballot,
  choice: VoteChoice,
  changes: Partial<AdoptionEventOf<'vote-cast'>> = {},
): Promise<StampedPlanEvent> {
  const voter = (await identify(user)).id
  return post(user, plan, { kind: 'vote-cast', ...round, voter, choice, replaces: null, ...changes })
}

export const closeBallot = (
  chair: User,
  { plan, ...round }: Ballot,
  changes: Partial<AdoptionEventOf<'round-closed'>> = {},
): Promise<StampedPlanEvent> =>
  post(chair, plan, { kind: 'round-closed', ...round, outcome: 'adopted', date: UNANIMOUS.date, ...changes })

export const withdraw = (
  chair: User,
  { plan, ...round }: Ballot,
  reason = '预算需要重算',
): Promise<StampedPlanEvent> => post(chair, plan, { kind: 'round-withdrawn', ...round, reason })

export const correct = (
  chair: User,
  { plan, ...round }: Ballot,
  changes: AdoptionEventOf<'meeting-corrected'>['changes'],
  reason = '登记时写错了',
): Promise<StampedPlanEvent> =>
  post(chair, plan, { kind: 'meeting-corrected', ...round, changes, reason, on: UNANIMOUS.date })
