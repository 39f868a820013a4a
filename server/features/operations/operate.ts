/** Applies or suggests a program's operations (docs/develop/api.md). */
import { hash } from 'node:crypto'
import { hashId } from '#shared/documents/review/stamp.ts'
import { suggestionKey } from '#shared/documents/review/suggest.ts'
import { EventId, type PlanId } from '#shared/plan/ids.ts'
import { roleIn } from '#shared/record/consultation.ts'
import { defaultAudience, mayComment, maySeeHistory } from '#shared/record/permissions.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import { listThreads, suggestedText } from '#shared/record/threads.ts'
import { audienceFields } from '#shared/record/visibility.ts'
import { suggestedMonths } from '#shared/text/merge/applying/patchText.ts'
import type { OperationsBody, OperationsResult } from '#shared/wire/routes/operations.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { Deps } from '../deps.ts'
import { actOnPlan } from '../plans/access.ts'
import { requireDiskQuota } from '../plans/diskQuota.ts'
import { appendComments } from '../plans/events.ts'
import { editText } from './editText.ts'
import type * as OperationJobs from './operationJobs.ts'

const runJob = workerModule<typeof OperationJobs>(new URL('./operationJobs.ts', import.meta.url))

type Call = { deps: Deps; by: Session; plan: PlanRecord; body: OperationsBody; key: string }

/** A job's input, and the position of its current text. */
async function load({
  deps: { store },
  plan,
  body,
  key,
}: Call): Promise<OperationJobs.Request & { seq: number }> {
  const seq = await store.log.head(plan.id)
  const base = await store.texts.encoded(plan.id, body.seq)
  const current = seq === body.seq ? null : await store.texts.encoded(plan.id, seq)
  return { key, operations: body.operations, base, current, seq }
}

function wrongOperation({ faults }: OperationJobs.Wrong): ApiError {
  const [{ index, reason } = { index: 0, reason: '' }] = faults
  return new ApiError('malformed', {
    invalid: { in: 'body', field: `operations.${index}`, reason },
    fields: { faults },
  })
}

function edit(call: Call): Promise<OperationsResult> {
  const { deps, by, plan } = call
  return editText(deps, by, plan, async () => {
    let seq = 0
    const edited = await runJob('edit', { plan: plan.id, user: by.user }, async () => {
      const request = await load(call)
      seq = request.seq
      return request
    })
    if (edited.kind === 'wrong') throw wrongOperation(edited)
    if (edited.kind === 'clash') throw new ApiError('conflict', { fields: { clashes: edited.clashes } })
    return { seq, edit: edited.edit }
  })
}

type Suggestion = NonNullable<OperationsResult['suggestions']>[number]

const idOf = (key: string, index: number): EventId => EventId.parse(hashId(key, 'suggestion', index))

function shown(id: EventId, body: BodyOf<'comment'> | null): Suggestion {
  const { before = '', after = '' } = (body && suggestedText(body)) ?? {}
  return { id, before, after, months: suggestedMonths(body?.patch) }
}

/** What the same request suggested before. */
async function earlierSuggestions(store: Store, plan: PlanId, key: string): Promise<Suggestion[]> {
  const found: Suggestion[] = []
  for (;;) {
    const event = await store.journal.find(planScope(plan), idOf(key, found.length))
    if (event === null) return found
    found.push(shown(event.id, event.body as BodyOf<'comment'> | null))
  }
}

async function suggest(call: Call): Promise<OperationsResult> {
  const { deps, by, plan, body, key } = call
  const { store, relay, plugins } = deps
  const earlier = await earlierSuggestions(store, plan.id, key)
  if (earlier.length > 0) return { seq: plan.seq, changed: false, suggestions: earlier }
  const role = roleIn((await readRecordState(store, plan.id)).consultation, by.user, by.role)
  if (!mayComment(role, plan.stage))
    throw new ApiError(mayComment(role, 'draft') ? 'plan-frozen' : 'not-allowed')
  const storage = requireDiskQuota(deps, by)
  const result = await runJob('suggest', { plan: plan.id, user: by.user }, async () => ({
    ...(await load(call)),
    seesHistory: maySeeHistory(by.role),
    fields: { text: body.comment ?? '', ...audienceFields(defaultAudience(role, plan.stage)) },
  }))
  if (result.kind === 'wrong') throw wrongOperation(result)
  if (result.kind === 'clash') throw new ApiError('conflict', { fields: { clashes: result.clashes } })
  if (result.kind === 'too-large') throw new ApiError('too-large')
  if (result.kind === 'moved-on') throw new ApiError('text-changed', { fields: { blocks: result.blocks } })
  return actOnPlan(deps, by, plan.id, async (caller, { seq }, at) => {
    // The same request may have arrived twice at once.
    const twin = await earlierSuggestions(store, plan.id, key)
    if (twin.length > 0) return { seq, changed: false, suggestions: twin }
    const { threads } = await readRecordState(store, plan.id)
    const own = listThreads(threads).filter(({ author, resolved }) => author === by.user && !resolved)
    const open = new Set(own.map(suggestionKey))
    const events = result.bodies
      .filter((one) => open.size === 0 || !open.has(suggestionKey(one)))
      .map((one, index) => ({ id: idOf(key, index), body: one }))
    await appendComments({ store, relay, plugins, caller, plan: plan.id, at }, events)
    storage.consume(JSON.stringify(events).length)
    return { seq, changed: events.length > 0, suggestions: events.map((one) => shown(one.id, one.body)) }
  })
}

/** Rejects with ApiError, and has then changed nothing. */
export function operate(
  deps: Deps,
  by: Session,
  plan: PlanRecord,
  body: OperationsBody,
): Promise<OperationsResult> {
  if (body.seq > plan.seq) return Promise.reject(malformed('seq', 'The text has not reached this position'))
  const key = hash('sha256', JSON.stringify([plan.id, by.user, body.seq, body.operations, body.comment]))
  return (body.suggest ? suggest : edit)({ deps, by, plan, body, key })
}
