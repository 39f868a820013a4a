/** Edits a plan's text for a program, which has no copy of its own. */
import { ApiError, refusedWith } from '../../lib/apiError.ts'
import { refusalToWrite } from '../../relay/connection/ackState.ts'
import { submitUpdate } from '../../relay/transport/submitUpdate.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { Deps } from '../deps.ts'
import { requireDiskQuota } from '../plans/diskQuota.ts'
import type { Edit } from './operationJobs.ts'

/** For each attempt. As for a device's backlog, a colleague who never pauses must not starve it (docs/develop/merging.md). */
const GRACES_MS = [0, 0, 2_000, 4_000, 8_000, 16_000, 32_000, 64_000]
const RETRY_MS = 1_000

/** `make` gives an edit of the text at `seq`, and is called again if the text has moved on. Rejects with ApiError. */
export async function editText(
  deps: Deps,
  by: Session,
  plan: PlanRecord,
  make: () => Promise<{ seq: number; edit: Edit | null }>,
): Promise<{ seq: number; changed: boolean }> {
  const denied = refusalToWrite({ role: by.role, stage: plan.stage }, null)
  if (denied !== null) throw refusedWith(denied, { field: '', reason: '' })
  const person = { session: by.session, user: { id: by.user, name: by.name } }
  for (const graceMs of GRACES_MS) {
    requireDiskQuota(deps, by)
    const { seq, edit } = await make()
    if (edit === null) return { seq, changed: false }
    const result = await submitUpdate(deps.relay, plan.id, person, { ...edit, seq, graceMs })
    if (result === 'retry') continue
    if ('refusal' in result)
      throw refusedWith(result.refusal, {
        field: 'operations',
        reason: 'They give a text that cannot be stored',
      })
    return { seq: result.seq, changed: true }
  }
  throw new ApiError('too-many', { retryAfterMs: RETRY_MS })
}
