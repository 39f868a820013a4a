import { refusalCodeOf } from '#shared/plan/validation/refusals.ts'
import { decideAdoption } from '#shared/record/adoption/decide.ts'
import { AdoptionEvent, opensRound } from '#shared/record/adoption/events.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { meetingDateFault } from '#shared/record/meetingDates.ts'
import type { Me } from '#shared/wire/api.ts'
import { exceededLimit } from '#shared/wire/exceededLimit.ts'
import { ResponseError } from '../../api/errors.ts'
import { waitUntil } from '../../lib/waitUntil.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { isOutdated } from '../../sync/session/outdated.ts'

const RESPONSE_TIMEOUT_MS = 10_000

/** A new event supersedes a refused one on the same subject. */
const subjectOf = (body: PlanEventBody): string =>
  opensRound(body) ? 'opening' : body.kind === 'vote-cast' ? body.voter : body.kind

/**
 * Validates and queues an event. Online, it waits for the server and throws its refusal, so that the form can show it.
 * Otherwise the event stays in the outbox, and OutboxNotes shows a later refusal.
 */
export async function sendStep(me: Me, session: PlanSession, event: AdoptionEvent): Promise<void> {
  const { journal, facts } = session
  const { data: body, error } = AdoptionEvent.safeParse(event)
  if (body === undefined) throw new ResponseError('malformed', undefined, exceededLimit(error.issues))
  const state = journal.state.get()
  const invalid =
    decideAdoption(state.rounds, { user: me.user.id, role: me.role, at: null }, body) ??
    meetingDateFault(state, body, Date.now())
  if (invalid !== null) throw new ResponseError(refusalCodeOf(invalid))
  // A newer server may read the same text differently, and would answer that it has changed.
  if (opensRound(body) && isOutdated(session.access.get())) throw new ResponseError('old-schema')

  const superseded = journal.waiting
    .get()
    .filter((old) => old.refused !== null && subjectOf(old.body) === subjectOf(body))
  const id = journal.propose(body)
  const refusal = () => journal.waiting.get().find((queued) => queued.id === id)?.refused
  await waitUntil(
    [journal.waiting, facts],
    () => refusal() !== null || !facts.get().connected,
    RESPONSE_TIMEOUT_MS,
  )
  const code = refusal()
  if (code) {
    journal.drop(id)
    throw new ResponseError(code)
  }
  for (const old of superseded) journal.drop(old.id)
}
