import { setImmediate } from 'node:timers/promises'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { isErasure } from '#shared/record/erasable.ts'
import type { RawEvent } from '#shared/record/events.ts'
import { isInCircle, withDefaultAudience } from '#shared/record/visibility.ts'
import { eventFor } from '#shared/record/withholding.ts'
import { eventApi } from '#shared/wire/routes/events.ts'
import { QuotedComment } from '#shared/wire/routes/operations.ts'
import type { Deps } from '../../features/deps.ts'
import { takeBackDeclined } from '../../features/operations/decline.ts'
import { isQuotedComment, placeComment } from '../../features/operations/placeComment.ts'
import { submitEvent } from '../../features/plans/events.ts'
import { toStream } from '../../lib/toStream.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { Session } from '../../store/people/sessions.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import { readJson, parseRequestPart } from './body.ts'
import type { Handle } from './router.ts'

const PAGE_SIZE = 500

/** A plan's journal. */
export function eventRoutes(handle: Handle, deps: Deps): void {
  const { store, ops } = deps

  const shownTo = async (by: Session, plan: PlanId, events: RawEvent[]): Promise<RawEvent[]> => {
    if (events.length === 0 || isInCircle(by, 'writers')) return events
    // Read after the events, so that it includes them all.
    const state = await readRecordState(store, plan)
    return events.map((event) => eventFor(state, by, event))
  }

  /** One JSON array, written batch by batch. */
  async function* jsonOf(by: Session, plan: PlanId, after: number): AsyncGenerator<Uint8Array> {
    yield Buffer.from('[')
    let separator = ''
    for await (const batch of store.journal.batches(planScope(plan), after, PAGE_SIZE)) {
      yield Buffer.from(separator + JSON.stringify(await shownTo(by, plan, batch)).slice(1, -1))
      separator = ','
      // A fast reader must not keep other requests waiting.
      await setImmediate()
    }
    yield Buffer.from(']')
  }

  handle(eventApi.list, async ({ c, by, plan, query }) => {
    const { after } = query()
    const batches = store.journal.batches(planScope(plan.id), after, PAGE_SIZE)
    const { value: first = [] } = await batches.next()
    if ((await batches.next()).done) return shownTo(by, plan.id, first)
    // Clients take a short page for the last, so a large one is streamed rather than cut.
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    return c.body(toStream(jsonOf(by, plan.id, after)), 200, { 'content-type': 'application/json' })
  })

  handle(eventApi.append, async ({ c, by, plan }) => {
    const sent = await readJson(c, z.unknown())
    const proposed = isQuotedComment(sent)
      ? await placeComment(store, by, plan.id, parseRequestPart(QuotedComment, sent, 'body'))
      : parseRequestPart(eventApi.append.body, sent, 'body')
    // A page always says who gets a comment.
    if (proposed.body.kind === 'comment' && isTokenSession(by.session))
      proposed.body = withDefaultAudience(proposed.body, by.role, plan.stage)
    const erases = isErasure(proposed.body.kind)
    // A used-up quota must not keep private words on the server.
    const storage = erases ? null : requireDiskQuota(deps, by)
    await takeBackDeclined(deps, by, plan, proposed)
    const { event, created } = await submitEvent({ ...deps, clock: ops.clock }, by, plan.id, proposed)
    if (created) {
      storage?.consume(JSON.stringify(event.body).length)
      // The erasure is committed, so the request succeeds even if the checkpoint fails (RULES J5).
      if (erases) await store.maintenance.checkpoint().catch(ops.fault)
    }
    if (created) return event
    c.status(200)
    // Its author may have lost their role since.
    const [shown = event] = await shownTo(by, plan.id, [event])
    return shown
  })
}
