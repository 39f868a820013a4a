import { failFast } from '#shared/plan/validation/failFast.ts'
import { EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import { rejectionOf } from '#shared/record/decide.ts'
import { isErasure } from '#shared/record/erasable.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { PlanEventBody, type StampedPlanEvent } from '#shared/record/events.ts'
import type { BodyOf, EventKind, PlanState } from '#shared/record/subjects.ts'
import { ApiError, malformed, refusedWith } from '../../lib/apiError.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import { type JournalRow, planScope } from '../../store/record/journal.ts'
import { advanceRecord, readRecordState } from '../../store/record/recordState.ts'
import { randomId } from '../../store/secrets.ts'
import type * as FreezeJob from '../adoption/freezeJob.ts'
import type { Services } from '../people/authorize.ts'
import { followConsultation } from '../people/consultationLink.ts'
import { actOnPlan } from './access.ts'
import { blameClock } from './clockChecks.ts'
import { eventHooks } from './eventHooks.ts'
import type { EventContext, EventHook, EventServices } from './hookTypes.ts'
import { requireRecordQuota } from './recordQuota.ts'

const runJob = workerModule<typeof FreezeJob>(new URL('../adoption/freezeJob.ts', import.meta.url))

export type NewEvent = { id?: EventId; body: PlanEventBody; byServer?: boolean }

function requireAccepted(
  { caller, at }: EventContext,
  state: PlanState,
  body: PlanEventBody,
  byServer = false,
): void {
  const { user: author, role, guest } = caller
  const rejection = rejectionOf(state, { author, role, guest, at, body, byServer })
  if (typeof rejection === 'string')
    throw refusedWith(rejection, { field: 'body', reason: 'The rules of its kind refuse this event' })
  if (rejection !== null) throw malformed(rejection.field, rejection.reason)
}

/**
 * Decides and appends an event inside the caller's transaction, and pushes it after the commit.
 * Idempotent by event id (RULES J3, J4).
 */
export async function appendEvent(
  context: EventContext,
  { id = EventId.parse(randomId()), body: proposed, byServer = false }: NewEvent,
): Promise<{ event: JournalRow; created: boolean }> {
  const { store, relay, plugins, caller, plan, at } = context
  const author = caller.user
  const existing = await store.journal.find(planScope(plan), id)
  if (existing !== null) {
    if (existing.author !== author) throw new ApiError('conflict')
    return { event: existing, created: false }
  }

  const before = await readRecordState(store, plan)
  requireAccepted(context, before, proposed, byServer)
  if (!byServer) await requireRecordQuota(context, [proposed])

  const hooks = [eventHooks, ...plugins.flatMap((plugin) => plugin.eventHooks ?? [])].flatMap(
    (byKind) => (byKind[proposed.kind] as EventHook<EventKind> | undefined) ?? [],
  )
  let prepared = proposed
  for (const { prepare } of hooks)
    if (prepare) prepared = await prepare(prepared, { ...context, id, state: before })
  // Validated again: an invalid body from server code would stay in the journal, unreadable.
  const body = failFast(PlanEventBody).parse(prepared)
  const event = await store.journal.append(planScope(plan), { id, author, at, body })
  const state = await advanceRecord(store, plan, before, [event], [{ ...event, body }])
  if (state.stage !== before.stage) {
    await store.plans.setStage(plan, state.stage)
    store.afterCommit(() => relay?.refresh())
  }
  await followConsultation(store, plan, { before, after: state, at })
  store.afterCommit(() => relay?.broadcastEvent(plan, event.seq, { event, state }))

  const append = async (next: PlanEventBody, to = plan) =>
    (await appendEvent({ ...context, plan: to }, { body: next, byServer: true })).event
  const appended = { ...context, id, before, state, event, append }
  for (const { effect } of hooks) await effect?.(body, appended)
  for (const { afterEvent } of plugins) await afterEvent?.(body, appended)
  return { event, created: true }
}

/**
 * `appendEvent` for many valid comments with new ids. A comment has no hooks and decides no other, so they share one
 * check of the quota and one notice, and hold the database only briefly.
 */
export async function appendComments(
  context: EventContext,
  comments: readonly { id: EventId; body: BodyOf<'comment'> }[],
): Promise<void> {
  if (comments.length === 0) return
  const { store, relay, caller, plan, at } = context
  const before = await readRecordState(store, plan)
  const bodies = comments.map(({ body }) => body)
  for (const body of bodies) requireAccepted(context, before, body)
  await requireRecordQuota(context, bodies)
  const events = await store.journal.appendAll(
    planScope(plan),
    comments.map((comment) => ({ ...comment, author: caller.user, at })),
  )
  await advanceRecord(store, plan, before, events, events as StampedPlanEvent[])
  store.afterCommit(() => relay?.broadcastEvent(plan, events.at(-1)?.seq ?? 0))
}

async function freezeLatest(
  { store }: Services,
  plan: PlanId,
  user: UserId,
  { body }: NewEvent,
): Promise<EventContext['frozen']> {
  const seq = await store.log.head(plan)
  const expected = 'fingerprint' in body ? body.fingerprint : undefined
  const input = async () => ({ text: await store.texts.encoded(plan, seq), expected })
  return { seq, ...(await runJob('frozenText', { plan, user }, input)) }
}

/** Appends a user's event in its own transaction. Work on the whole text is done first, so that it holds no lock. */
export async function submitEvent(
  services: EventServices,
  by: Session,
  plan: PlanId,
  event: NewEvent,
): ReturnType<typeof appendEvent> {
  const { store, relay, plugins, clock } = services
  const frozen = eventHooks[event.body.kind]?.freezes
    ? await freezeLatest(services, plan, by.user, event)
    : undefined
  return actOnPlan(services, by, plan, async (caller, _plan, at) => {
    const result = await appendEvent({ store, relay, plugins, caller, plan, at, frozen, clock }, event)
    if (result.created && isErasure(event.body.kind))
      await store.journal.audit(caller, at, {
        kind: 'plan-erasure',
        plan,
        files: erasedFiles([result.event]),
      })
    return result
  }).catch(async (cause: unknown) => {
    throw clock === undefined ? cause : await blameClock(cause, clock, services.now())
  })
}
