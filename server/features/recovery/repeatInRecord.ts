/** Repeats in a restored plan what was erased, hidden or unpublished after the backup (RULES O3). */
import { erasableItems, isErasure } from '#shared/record/erasable.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { knownEvents, type PlanEventBody, type RawEvent } from '#shared/record/events.ts'
import { findLost, type LostEvent } from '#shared/record/lost.ts'
import { ErasureBody, type LostSummary } from '#shared/record/lostSummary.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { ApiError } from '../../lib/apiError.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { removeFiles } from '../erasure/files.ts'
import { findUnerased, readOffers } from '../lost/offers.ts'
import { appendEvent } from '../plans/events.ts'
import type { EventContext } from '../plans/hookTypes.ts'

/** The event as it applies to the restored record, or null if it takes nothing away there. */
function withdrawalIn({ publicity, progress }: PlanState, { at, body }: LostEvent): PlanEventBody | null {
  if (body.kind === 'unpublished') return publicity.page !== null && publicity.page.at <= at ? body : null
  if (body.kind !== 'files-shared') return isErasure(body.kind) ? body : null
  const reports = body.reports.filter((id) => progress.reports.has(id))
  return body.audience === 'writers' && reports.length > 0 ? { ...body, reports } : null
}

/** Under its first id and author, so that devices find the event again. `isOwn` limits it to that author's words. */
async function repeat(context: EventContext, event: LostEvent, isOwn: boolean): Promise<void> {
  const { store, caller, plan } = context
  const body = withdrawalIn(await readRecordState(store, plan), event)
  if (body === null) return
  const isKnown = (await store.members.nameOf(event.author)) !== ''
  const author = { user: isKnown ? event.author : caller.user, role: isOwn ? 'member' : 'chair' } as const
  const isFree = (await store.journal.find(planScope(plan), event.id)) === null
  const repeated = { ...(isFree && { id: event.id }), body, byServer: true }
  await store
    .transaction(() => appendEvent({ ...context, caller: { ...caller, ...author } }, repeated))
    .catch((cause: unknown) => {
      // The backup lacks what it erased.
      if (!(cause instanceof ApiError)) throw cause
    })
}

/**
 * `later` is the plan's record before the restore. Its erasures are also noted as offers, because a device that missed
 * one may offer words that the backup never had. The backup may lack the whole plan. Idempotent.
 */
export async function repeatInRecord(context: EventContext, later: readonly RawEvent[]): Promise<void> {
  const { store, caller, plan, at } = context
  const offers = (await readOffers(store, caller.committee)).filter(
    (one) => one.plan === plan && one.byRestore,
  )
  const remaining = erasableItems(knownEvents(later))
  const erasures: LostSummary[] = []
  for (const event of findLost(later, await store.journal.outlines(planScope(plan)))) {
    if (offers.some(({ id }) => id === event.id)) continue
    const erasure = ErasureBody.safeParse(event.body).data
    // A member's erasure leaves what others wrote in the same item.
    const spared = findUnerased(remaining, { erasure, versions: event.versions }).holders.map(({ id }) => id)
    await repeat(context, event, spared.length > 0)
    if (erasure === undefined) continue
    const versions = event.versions?.filter((id) => !spared.includes(id))
    erasures.push({
      id: event.id,
      author: null,
      at: event.at,
      kind: erasure.kind,
      facts: {},
      erasure,
      versions,
      byRestore: true,
    })
  }
  if (erasures.length === 0) return
  const files = erasedFiles(erasures.map(({ erasure }) => ({ body: erasure })))
  await removeFiles(context, files)
  await store.journal.audit(caller, at, { kind: 'events-lost', plan, events: erasures })
  await store.journal.audit(caller, at, { kind: 'plan-erasure', plan, files })
}
