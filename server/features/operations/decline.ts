/** A page takes a declined wording out of its own copy of the text, also offline. For a program, the server does. */
import type { EventId } from '#shared/plan/ids.ts'
import { rejectionOf } from '#shared/record/decide.ts'
import type { PlanEventBody, ProposedEvent } from '#shared/record/events.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import { appliedAmong, reopeningOf } from '#shared/record/takingBack.ts'
import type { Threads } from '#shared/record/threads.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { Deps } from '../deps.ts'
import { submitEvent } from '../plans/events.ts'
import { editText } from './editText.ts'
import type * as OperationJobs from './operationJobs.ts'

const runJob = workerModule<typeof OperationJobs>(new URL('./operationJobs.ts', import.meta.url))

/** The threads that a writer declines with this event. Resolving changes nothing about one that has its answer. */
function declinedBy(body: PlanEventBody, { byId }: Threads): EventId[] {
  if (body.kind === 'resolve') return byId.get(body.thread)?.outcome === undefined ? [body.thread] : []
  return body.kind === 'comments-answered' && body.decision === 'rejected' ? body.threads : []
}

/** Takes back the accepted wordings that a program's event declines, before that is appended. Rejects with ApiError. */
export async function takeBackDeclined(
  deps: Deps,
  by: Session,
  plan: PlanRecord,
  { id, body }: ProposedEvent,
): Promise<void> {
  if (!isTokenSession(by.session) || !mayWrite(by.role, plan.stage)) return
  const { store } = deps
  const [scope, state] = [planScope(plan.id), await readRecordState(store, plan.id)]
  const threads = appliedAmong(state.threads, declinedBy(body, state.threads))
  if (threads.length === 0 || (await store.journal.find(scope, id)) !== null) return
  if (rejectionOf(state, { author: by.user, role: by.role, at: deps.now(), body }) !== null) return
  let out: EventId[] = []
  await editText(deps, by, plan, async () => {
    let seq = 0
    const { taken, edit } = await runJob('takeBack', { plan: plan.id, user: by.user }, async () => {
      seq = await store.log.head(plan.id)
      // The record's state lacks the content of suggestions.
      const events = await Promise.all(threads.map((thread) => store.journal.find(scope, thread.id)))
      const wordings = events.flatMap((event) =>
        event?.body ? { ...(event.body as BodyOf<'comment'>), id: event.id } : [],
      )
      return { text: await store.texts.encoded(plan.id, seq), wordings }
    })
    out = taken
    return { seq, edit }
  })
  for (const thread of out) await submitEvent(deps, by, plan.id, { body: reopeningOf(thread) })
}
