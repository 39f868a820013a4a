/** Every reader of a plan loads its whole record, so nobody may make that too large to load (RULES P7). */
import { isErasure } from '#shared/record/erasable.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { subjects } from '#shared/record/subjects.ts'
import { circleOf } from '#shared/record/visibility.ts'
import { ApiError } from '../../lib/apiError.ts'
import { DEFAULT_LIMITS } from '../../lib/limits.ts'
import { MIB } from '../../ops/limits/diskQuota.ts'
import { planScope, type Usage } from '../../store/record/journal.ts'
import type { LostEventOffer } from '../lost/offers.ts'
import type { EventContext } from './hookTypes.ts'

/** Charged for an event besides its body, even after an erasure. It bounds the number of small events. */
export const STAMP_BYTES = 1024

/** Comments must not keep anybody from a vote, so its steps need no room in the group's share, and have a reserve. */
const PROCEDURE_KINDS: ReadonlySet<string> = new Set([
  ...Object.keys({ ...subjects.stage.kinds, ...subjects.rounds.kinds }),
  'consultation-read',
])
const PROCEDURE_FACTOR = 2

const bytesOf = (usage: readonly Usage[]): number =>
  usage.reduce((sum, { events, bytes }) => sum + events * STAMP_BYTES + bytes, 0)

/** Includes people who were removed, because their events stay. */
async function peersOf({ store: { members }, caller }: EventContext): Promise<Set<string>> {
  const { committee } = caller
  const people = [...(await members.listWithGuests(committee)), ...(await members.listRemoved(committee))]
  return new Set(people.filter((person) => circleOf(person) === circleOf(caller)).map(({ id }) => id))
}

/** Throws ApiError unless `usage`, which includes what is about to be added, is within the caller's shares. */
async function requireShares(
  context: EventContext,
  usage: readonly Usage[],
  isProcedure = false,
): Promise<void> {
  const { relay, caller } = context
  const limits = relay?.diskQuota.limits ?? DEFAULT_LIMITS
  const isWriter = circleOf(caller) === 'writers'
  const exceeds = (mib: number, counts: (author: string) => boolean): boolean =>
    bytesOf(usage.filter(({ author }) => counts(author))) > mib * MIB

  const share = isWriter ? limits.recordMibPerWriter : limits.recordMibPerPerson
  if (exceeds(share * (isProcedure ? PROCEDURE_FACTOR : 1), (author) => author === caller.user))
    throw new ApiError('share-full')
  // People are looked up only if the whole record is over the group's share.
  if (isWriter || isProcedure || !exceeds(limits.recordMibPerGroup, () => true)) return
  const peers = await peersOf(context)
  if (exceeds(limits.recordMibPerGroup, (author) => peers.has(author))) throw new ApiError('group-share-full')
}

const usageOf = (author: string, body: object): Usage => ({
  author,
  events: 1,
  bytes: Buffer.byteLength(JSON.stringify(body)),
})

/** Throws ApiError unless the events fit the caller's share and that of their group. An erasure always does. */
export async function requireRecordQuota(
  context: EventContext,
  bodies: readonly PlanEventBody[],
): Promise<void> {
  if (bodies.every(({ kind }) => isErasure(kind))) return
  const { store, caller, plan } = context
  const usage = [
    ...(await store.journal.usage(planScope(plan))),
    ...bodies.map((body) => usageOf(caller.user, body)),
  ]
  await requireShares(
    context,
    usage,
    bodies.every(({ kind }) => PROCEDURE_KINDS.has(kind)),
  )
}

/** The same for the list of a plan's lost events, which the chair's Home loads. `offers` include the new ones. */
export const requireOfferQuota = (context: EventContext, offers: readonly LostEventOffer[]): Promise<void> =>
  requireShares(
    context,
    offers.map((offer) => usageOf(offer.heldBy, offer)),
  )
