import * as Y from 'yjs'
import { DEFAULT_NUMBERING, type Front, NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { BlockId, type CommitteeId, PlanId, type UserId } from '#shared/plan/ids.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { insertPlanRecord } from '../features/plans/lifecycle.ts'
import { tokenSession } from '../store/people/tokenSession.ts'
import { randomId } from '../store/secrets.ts'
import type { Store } from '../store/store.ts'

/** Makes an empty plan and a token's author for it, in the caller's transaction, and returns its id. */
export async function blankPlan(
  store: Store,
  by: { committee: CommitteeId; user: UserId; id: string },
  at: number,
): Promise<PlanId> {
  const plan = PlanId.parse(randomId())
  const doc = new Y.Doc()
  const front: Front = {
    title: null,
    organisation: null,
    period: null,
    kind: null,
    numbering: DEFAULT_NUMBERING,
    fields: 'annex',
    ...NEW_ANNEX,
  }
  // A line to write on.
  writeBlocks(doc, front, [{ id: BlockId.parse(randomId()), kind: 'paragraph', text: '' }])
  const first = Y.encodeStateAsUpdate(doc)
  doc.destroy()
  const author = { ...by, session: tokenSession(by.id) }
  await insertPlanRecord(store, author, plan, first, at)
  await store.clientIds.claim(plan, author, [doc.clientID], at)
  await store.apiTokens.bind(by.id, plan)
  return plan
}
