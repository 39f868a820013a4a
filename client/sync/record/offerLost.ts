import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { isErasure } from '#shared/record/erasable.ts'
import { isResentBy } from '#shared/record/lost.ts'
import { lostApi, MAX_LOST_AT_ONCE } from '#shared/wire/routes/lost.ts'
import { call } from '../../api/call.ts'
import { ResponseError, isRetryable } from '../../api/errors.ts'
import { fileCache } from '../files/fileCache.ts'
import { sendFile } from '../files/transfer.ts'
import { announceKept, changeKept, type KeptEvent, readKept } from './lostStore.ts'

/** Of one request, unless a single event is longer. */
const MAX_CHARACTERS = 200_000

/** `isWaiting`: the record refused some of the user's own, and may take them once it has changed. */
export type LostOfferResult = { hasSettled: boolean; isWaiting: boolean }

function inBatches(events: readonly KeptEvent[]): KeptEvent[][] {
  const batches: KeptEvent[][] = []
  let length = 0
  for (const event of events) {
    const [last, size] = [batches.at(-1), JSON.stringify(event).length]
    const fits = last !== undefined && last.length < MAX_LOST_AT_ONCE && length + size <= MAX_CHARACTERS
    if (fits) last.push(event)
    else batches.push([event])
    length = (fits ? length : 0) + size
  }
  return batches
}

function rethrowIfRetryable(error: unknown): null {
  if (error instanceof ResponseError && !isRetryable(error.code)) return null
  throw error
}

/** Returns what is left of `kept`, or null if the server refuses the batch. */
async function offerBatch(
  user: UserId,
  plan: PlanId,
  batch: KeptEvent[],
  kept: KeptEvent[],
): Promise<KeptEvent[] | null> {
  const outcome = await call(lostApi.offer, { params: { plan }, body: { events: batch }, from: user }).catch(
    rethrowIfRetryable,
  )
  if (outcome === null) return null
  // After the events, so that an erased file is never sent; before they are dropped, so that a failure is retried.
  for (const hash of new Set(outcome.wantedFiles)) await sendFile(user, plan, hash).catch(rethrowIfRetryable)
  await fileCache(user).forget(plan, outcome.erasedFiles)
  const offered = new Set(batch.map(({ id }) => id))
  const settle = (events: KeptEvent[]): KeptEvent[] =>
    events.flatMap((event) => {
      if (!offered.has(event.id)) return event
      if (outcome.settled.includes(event.id)) return []
      if (isErasure(event.body.kind)) return { ...event, isQuiet: !outcome.unapplied.includes(event.id) }
      return outcome.changed.find(({ id }) => id === event.id) ?? event
    })
  // What a failing store keeps is offered again later, which does no harm.
  return changeKept(user, plan, settle).catch(() => settle(kept))
}

/** Offers the server the events that it has lost, and drops those that are settled (RULES J13). Rejects like `call`. */
export async function offerLost(user: UserId, plan: PlanId): Promise<LostOfferResult> {
  const events = (await readKept(user)).find((kept) => kept.plan === plan)?.events ?? []
  let left = events
  try {
    for (const batch of inBatches(events)) left = (await offerBatch(user, plan, batch, left)) ?? left
  } finally {
    if (events.length > 0) announceKept()
  }
  return { hasSettled: left.length < events.length, isWaiting: left.some((event) => isResentBy(user, event)) }
}
