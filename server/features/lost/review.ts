/** The chair's list of lost events. */
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { erasureIn } from '#shared/record/entries.ts'
import { erasableItems } from '#shared/record/erasable.ts'
import { knownEvents } from '#shared/record/events.ts'
import { presenceIn } from '#shared/record/lost.ts'
import type { LostRow } from '#shared/wire/routes/lost.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import type { Services } from '../people/authorize.ts'
import { actOnPlan } from '../plans/access.ts'
import { findUnerased, type LostEventOffer, readNames, readOffers, speaksFor } from './offers.ts'

async function rowsOf(
  store: Store,
  by: Session,
  plan: PlanId,
  offers: readonly LostEventOffer[],
): Promise<LostRow[]> {
  const names = await readNames(store, by.committee)
  const nameOf = (user?: UserId | null): string | null => (user && names.get(user)) ?? null
  const journal = await store.journal.outlines(planScope(plan))
  const items = erasableItems(knownEvents(journal))
  const isPresent = presenceIn(journal)
  const erasers = Map.groupBy(offers, ({ erasure }) => erasureIn({ body: erasure })?.event)
  const isSettled = ({ id, author, kind }: LostEventOffer): boolean =>
    isPresent({ id, author, kind }) || (erasers.get(id) ?? []).some((eraser) => speaksFor(eraser, author))
  return offers.flatMap((offer): LostRow[] => {
    const { id, kind, at, facts, erasure } = offer
    const { holders, content } = findUnerased(items, offer)
    if (offer.isReviewed || offer.isResent || (erasure ? holders.length === 0 : isSettled(offer))) return []
    const people = { author: nameOf(offer.author), voter: nameOf(facts.voter), heldBy: nameOf(offer.heldBy) }
    return [{ id, kind, at, facts, ...people, erasure: erasure && { body: erasure, content } }]
  })
}

/** By plan, oldest first. An event leaves the list when it is back in the record, erased or reviewed. */
export async function listLost(store: Store, by: Session): Promise<Map<PlanId, LostRow[]>> {
  const lists = new Map<PlanId, LostRow[]>()
  for (const [plan, offers] of Map.groupBy(await readOffers(store, by.committee), (offer) => offer.plan)) {
    if (offers.every(({ isReviewed, isResent }) => isReviewed || isResent)) continue
    const rows = await rowsOf(store, by, plan, offers)
    if (rows.length > 0)
      lists.set(
        plan,
        rows.toSorted((a, b) => a.at - b.at),
      )
  }
  return lists
}

export const reviewLost = (
  services: Services,
  by: Session,
  plan: PlanId,
  ids: readonly EventId[],
): Promise<void> =>
  actOnPlan(services, by, plan, async (caller, _plan, at) => {
    const offers = await readOffers(services.store, caller.committee)
    const open = new Set(offers.filter((one) => one.plan === plan && !one.isReviewed).map(({ id }) => id))
    const events = ids.filter((id) => open.has(id))
    if (events.length > 0)
      await services.store.journal.audit(caller, at, { kind: 'lost-events-reviewed', plan, events })
  })
