import type { PlanId } from '#shared/plan/ids.ts'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { MESSAGE, SYNC } from '#shared/wire/messages.ts'
import type { Head } from '#shared/wire/routes/operations.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Connection } from '../../relay/connection/connection.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Deps } from '../deps.ts'
import { requireStaying } from '../move/departure.ts'

const isChange = ([type, step]: Uint8Array): boolean =>
  type === MESSAGE.record || (type === MESSAGE.sync && step === SYNC.update)

/**
 * Resolves to the plan's positions once they differ from the `known` ones, or when `signal` aborts. It listens as a
 * connection of the plan's room, so it hears of other relays' changes, and ends with the caller's access.
 */
export async function waitForChange(
  { store, relay }: Deps,
  by: Session,
  plan: PlanId,
  known: { seq?: number | undefined; events?: number | undefined },
  signal: AbortSignal,
): Promise<Head> {
  let woken = Promise.withResolvers<void>()
  const ending: { reason?: string } = {}
  const connection: Connection = {
    person: { session: by.session, user: { id: by.user, name: by.name } },
    schema: SCHEMA_VERSION,
    send: (frame) => {
      if (isChange(frame)) woken.resolve()
    },
    sendLarge: () => undefined,
    setMaxFrameBytes: () => undefined,
    isOpen: () => ending.reason === undefined,
    close: (_code, reason) => {
      ending.reason = reason
      woken.resolve()
    },
    ping: () => undefined,
  }
  signal.addEventListener('abort', () => woken.resolve())
  const room = await relay.join(plan, connection)
  let head: Head | undefined
  try {
    for (let { seq, events } = known; connection.isOpen();) {
      woken = Promise.withResolvers()
      head = { seq: await store.log.head(plan), events: await store.journal.head(planScope(plan)) }
      seq ??= head.seq
      events ??= head.events
      if (head.seq !== seq || head.events !== events || signal.aborted) return head
      await woken.promise
    }
  } finally {
    if (room !== null) relay.leaveAndLinger(room, connection)
  }
  const refusal = RefusalCode.safeParse(ending.reason).data
  if (refusal === 'moving') await requireStaying(store, by.committee)
  // A server that stops answers as if the time were up.
  if (refusal === undefined && head !== undefined) return head
  throw new ApiError(refusal === 'signed-out' || refusal === 'not-allowed' ? refusal : 'server-fault')
}
