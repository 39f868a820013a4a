import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { canonical } from '#shared/record/journal.ts'
import { attachedFiles, factsOf, isResentBy, type LostEvent } from '#shared/record/lost.ts'
import { ErasureBody, type LostSummary } from '#shared/record/lostSummary.ts'
import type { LostOutcome } from '#shared/wire/routes/lost.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Services } from '../people/authorize.ts'
import { actOnPlan } from '../plans/access.ts'
import type { EventContext } from '../plans/hookTypes.ts'
import { LostRecord } from './lostRecord.ts'
import { readNames, readOffers } from './offers.ts'

/** `written` is about how many bytes were stored, and `hasErased` whether content was removed. */
export type Taken = { outcome: LostOutcome; written: number; hasErased: boolean }

function summarise({ id, author, at, body, versions }: LostEvent, people: Map<UserId, string>): LostSummary {
  const erasure = ErasureBody.safeParse(body).data
  return {
    id,
    author: people.has(author) ? author : null,
    at,
    kind: body.kind,
    facts: factsOf(body),
    erasure,
    versions,
  }
}

/** Devices that disagree about an event each get a row. */
const keyOf = ({ id, author, kind, facts, erasure, versions, isResent }: LostSummary): string =>
  canonical({ id, author, kind, facts, erasure, versions, isResent })

async function take(context: EventContext, events: readonly LostEvent[]): Promise<Taken> {
  const { store, caller, plan, at } = context
  const people = await readNames(store, caller.committee)
  const earlier = (await readOffers(store, caller.committee)).filter((offer) => offer.plan === plan)
  const offered = events.map((event) => ({ event, summary: summarise(event, people) }))
  const offer = { plan, heldBy: caller.user, offeredAt: at, isReviewed: false }
  const record = new LostRecord(context, [
    ...earlier,
    ...offered.map(({ summary }) => ({ ...summary, ...offer })),
  ])
  await record.load()

  const outcome: LostOutcome = { settled: [], changed: [], unapplied: [], wantedFiles: [], erasedFiles: [] }
  const summaries: LostSummary[] = []
  let [written, hasErased] = [0, false]
  for (const { event, summary } of offered) {
    if (summary.erasure !== undefined) {
      const result = await record.repeatErasure(summary)
      hasErased ||= result === 'erased'
      // One whose content is absent stays on the device, in case the server loses this offer too.
      if (result === 'left') outcome.unapplied.push(event.id)
      else if (result === 'erased' || record.has(event.id)) outcome.settled.push(event.id)
      summaries.push(summary)
      continue
    }
    const body = record.withoutErased(event)
    const rest = body && { ...event, body }
    const left = rest === null ? [] : attachedFiles(rest)
    outcome.erasedFiles.push(...attachedFiles(event).filter((hash) => !left.includes(hash)))
    if (rest === null || record.has(event.id)) outcome.settled.push(event.id)
    else if (isResentBy(caller.user, event) && (await record.resend(rest))) {
      outcome.settled.push(event.id)
      summaries.push({ ...summary, isResent: true })
      written += JSON.stringify(body).length
    } else {
      if (body !== event.body) outcome.changed.push(rest)
      summaries.push(summary)
    }
  }

  const known = new Set(earlier.map(keyOf))
  const added = summaries.filter((summary) => !known.has(keyOf(summary)))
  if (added.length > 0) await store.journal.audit(caller, at, { kind: 'events-lost', plan, events: added })
  const erasures = (hasErased ? summaries : added).flatMap(({ erasure }) =>
    erasure ? { body: erasure } : [],
  )
  // Also when the record has none of the content, because other devices may.
  if (erasures.length > 0)
    await store.journal.audit(caller, at, { kind: 'plan-erasure', plan, files: erasedFiles(erasures) })

  const { attached } = (await readRecordState(store, plan)).erasures
  const stored = await store.files.hashesOf(plan)
  outcome.wantedFiles = events
    .flatMap(attachedFiles)
    .filter((hash) => attached.has(hash) && !stored.has(hash))
  outcome.erasedFiles = outcome.erasedFiles.filter((hash) => !attached.has(hash))
  return { outcome, written: written + (added.length > 0 ? JSON.stringify(added).length : 0), hasErased }
}

/**
 * Appends the caller's own comments and reports again, repeats erasures, and notes the rest for the chair. It is one
 * transaction, so that no event gets past an erasure that another device offers meanwhile. Idempotent.
 */
export const takeLost = (
  services: Services & Pick<EventContext, 'relay' | 'clock'>,
  by: Session,
  plan: PlanId,
  events: readonly LostEvent[],
): Promise<Taken> =>
  actOnPlan(services, by, plan, (caller, _plan, at) => {
    const { store, relay, clock } = services
    return take({ store, relay, clock, caller, plan, at }, events)
  })
