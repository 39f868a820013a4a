import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { ResponseError, NetworkError } from '../../../api/errors.ts'
import { isChoiceSettled } from '../../../sync/merge/conflicts.ts'
import { CHOSEN } from '../../../sync/merge/origins.ts'
import type { CopyOwner, PlanSession, SetAsideWork } from '../../../sync/planSession.ts'
import { openPlan } from '../../../sync/session/openPlan.ts'
import { waitUntil } from '../../../lib/waitUntil.ts'
import { docOf } from '../../../sync/yjs/updates.ts'

const TIMEOUT_MS = 30_000

/**
 * Merges edits that missed the freeze into the amendment; a clash with its own changes becomes a conflict there.
 * The edits leave the adopted plan's store only after the amendment has them.
 */
export async function carryEdits(
  me: CopyOwner,
  session: PlanSession,
  work: readonly SetAsideWork[],
  amendment: PlanId,
): Promise<void> {
  const edited = docOf(Y.encodeStateAsUpdate(session.doc))
  const complete = work.filter(({ edits }) =>
    edits.map((edit) => applyChoice(edited, edit, 'ours', { force: true })).every(isChoiceSettled),
  )

  const opened = openPlan(me, amendment)
  try {
    await waitUntil(
      [opened.session, opened.failure],
      () => (opened.session.get() ?? opened.failure.get()) !== null,
      TIMEOUT_MS,
    )
    const target = opened.session.get()
    if (target === null) throw opened.failure.get() ?? new NetworkError('the amendment did not open')
    const { doc, facts, journal, access } = target
    const synced = async (): Promise<void> => {
      const isSynced = () => facts.get().connected && facts.get().pendingPlaces === 0
      if (!(await waitUntil([facts], isSynced, TIMEOUT_MS)))
        throw new NetworkError('the amendment did not sync')
      if (access.get()?.mayWrite !== true) throw new ResponseError('plan-frozen')
      if (opened.session.get() !== target) throw new ResponseError('conflict')
    }
    await synced()
    const { tree, conflicts } = mergePlans(readTree(session.doc), readTree(edited), readTree(doc))
    doc.transact(() => writeTree(doc, tree), CHOSEN)
    await synced()
    for (const conflict of conflicts)
      await journal.submit({ kind: 'conflict-opened', conflict, theirsBy: [] })
  } finally {
    await opened.close()
  }
  for (const { id } of complete) await session.dropSetAside(id)
}
