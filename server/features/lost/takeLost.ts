import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_JSON_BYTES } from '#shared/plan/validation/limits.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { canonical } from '#shared/record/journal.ts'
import {
  attachedFiles,
  lostFactsOf,
  isResentBy,
  isTrackingChange,
  type LostEvent,
} from '#shared/record/lost.ts'
import { ErasureBody, type LostSummary } from '#shared/record/lostSummary.ts'
import type { LostOutcome } from '#shared/wire/routes/lost.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { actOnPlan } from '../plans/access.ts'
import { appendEvent } from '../plans/events.ts'
import type { EventContext, EventServices } from '../plans/hookTypes.ts'
import { requireOfferQuota } from '../plans/recordQuota.ts'
import { LostRecord } from './lostRecord.ts'
import { mayHaveLost, readNames, readOffers } from './offers.ts'

/** Appended again in one request: more than any one event has. The rest stay unsettled, for the next offer. */
const MAX_RESENT_LENGTH = 2 * MAX_JSON_BYTES

/** `written` is about how many bytes were stored, and `hasErased` whether content was removed. */
export type Taken = { outcome: LostOutcome; written: number; hasErased: boolean }

function summarise({ id, author, at, body, versions }: LostEvent, people: Map<UserId, string>): LostSummary {
  const erasure = ErasureBody.safeParse(body).data
  return {
    id,
    author: people.has(author) ? author : null,
    at,
    kind: body.kind,
    facts: lostFactsOf(body),
    erasure,
    versions,
  }
}

/** Devices that disagree about an event each get a row. */
const keyOf = ({ id, author, kind, facts, erasure, versions, isResent }: LostSummary): string =>
  canonical({ id, author, kind, facts, erasure, versions, isResent })

/**
 * Without a known restore, only what needs no trust is taken: the chair's offers, and what the caller could post anew.
 * The database may have been put back by hand.
 */
async function admissible(
  { store, caller }: EventContext,
  events: readonly LostEvent[],
): Promise<readonly LostEvent[]> {
  if (caller.role === 'chair' || (await mayHaveLost(store, caller.committee))) return events
  const own = events.filter((event) => isResentBy(caller.user, event))
  if (own.length === 0) throw new ApiError('not-allowed')
  return own
}

async function take(context: EventContext, all: readonly LostEvent[]): Promise<Taken> {
  const { store, caller, plan, at } = context
  const events = await admissible(context, all)
  const people = await readNames(store, caller.committee)
  const earlier = (await readOffers(store, caller.committee)).filter((offer) => offer.plan === plan)
  const offered = events.map((event) => ({ event, summary: summarise(event, people) }))
  const offer = { plan, heldBy: caller.user, isByChair: caller.role === 'chair', isReviewed: false }
  const record = new LostRecord(context, [
    ...earlier,
    ...offered.map(({ summary }) => ({ ...summary, ...offer })),
  ])
  await record.load()
  const before = (await readRecordState(store, plan)).erasures.attached

  const outcome: LostOutcome = { settled: [], changed: [], unapplied: [], wantedFiles: [], erasedFiles: [] }
  const summaries: LostSummary[] = []
  const applied = new Set<LostSummary>()
  let [written, hasFilled] = [0, false]
  for (const { event, summary } of offered) {
    if (summary.erasure !== undefined) {
      const result = await record.repeatErasure(summary)
      if (result === 'erased') applied.add(summary)
      // One whose content is absent stays on the device, in case the server loses this offer too.
      if (result === 'left') outcome.unapplied.push(event.id)
      else if (result === 'erased' || record.hasErasure(summary)) outcome.settled.push(event.id)
      summaries.push(summary)
      continue
    }
    const body = record.withoutErased(event)
    const rest = body && { ...event, body }
    const left = rest === null ? [] : attachedFiles(rest)
    outcome.erasedFiles.push(...attachedFiles(event).filter((hash) => !left.includes(hash)))
    const { length } = JSON.stringify(body)
    // The caller could make a colleague's change anew, and her reports may count wrongly without it.
    const isCarried = isResentBy(caller.user, event) || isTrackingChange(event.body.kind)
    const mayResend = isCarried && written + length <= MAX_RESENT_LENGTH
    if (rest === null || record.has(event)) outcome.settled.push(event.id)
    else if (await record.fill(rest)) {
      outcome.settled.push(event.id)
      hasFilled = true
    } else if (mayResend && (await record.resend(rest))) {
      outcome.settled.push(event.id)
      summaries.push({ ...summary, isResent: true })
      written += length
    } else {
      if (body !== event.body) outcome.changed.push(rest)
      summaries.push(summary)
    }
  }

  // An empty remainder has every cache and device reduce the record again.
  if (hasFilled) await appendEvent(context, { body: { kind: 'remainder', events: [] }, byServer: true })

  const known = new Set(earlier.map(keyOf))
  const added = summaries.filter((summary) => !known.has(keyOf(summary)))
  if (added.length > 0) {
    await requireOfferQuota(context, [...earlier, ...added.map((summary) => ({ ...summary, ...offer }))])
    await store.journal.audit(caller, at, { kind: 'events-lost', plan, events: added })
  }
  const hasErased = applied.size > 0
  // Also when the record has none of the content, because other devices may. They drop a named file unasked.
  if (hasErased || added.some(({ erasure }) => erasure)) {
    const named = offer.isByChair ? summaries : [...applied]
    const files = erasedFiles(named.map(({ erasure }) => ({ body: erasure }))).filter(
      (hash) => offer.isByChair || before.has(hash),
    )
    await store.journal.audit(caller, at, { kind: 'plan-erasure', plan, files })
  }

  const { attached } = (await readRecordState(store, plan)).erasures
  const stored = await store.files.hashesOf(plan)
  outcome.wantedFiles = events
    .flatMap(attachedFiles)
    .filter((hash) => attached.has(hash) && !stored.has(hash))
  outcome.erasedFiles = outcome.erasedFiles.filter((hash) => !attached.has(hash))
  return { outcome, written: written + (added.length > 0 ? JSON.stringify(added).length : 0), hasErased }
}

/**
 * Appends the caller's own comments and reports and the tracking list's changes again, repeats erasures, and notes the
 * rest for the chair. It is one transaction, so that no event gets past an erasure that another device offers
 * meanwhile. Idempotent.
 */
export const takeLost = (
  services: EventServices,
  by: Session,
  plan: PlanId,
  events: readonly LostEvent[],
): Promise<Taken> =>
  actOnPlan(services, by, plan, (caller, _plan, at) => {
    const { store, relay, plugins, clock } = services
    return take({ store, relay, plugins, clock, caller, plan, at }, events)
  })
