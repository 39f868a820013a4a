/** What the model knows of a device. Every typed word, comment and decision is a unique mark, such as `[edit7]`. */
import * as Y from 'yjs'
import { setAsideEdits } from '../../../client/sync/merge/setAsideEdits.ts'
import { listNewer } from '../../../client/sync/plans/afterRestore.ts'
import { readStoredRecord } from '../../../client/sync/record/unsent.ts'
import { knownPlans } from '../../../client/sync/storage/deviceIndex.ts'
import { requestResult } from '../../../client/sync/storage/idb.ts'
import type { SetAsideRecord } from '../../../client/sync/storage/setAsideRecord.ts'
import { ALL_STORES, openPlanDatabase, readRows } from '../../../client/sync/storage/rows.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { erasureIn } from '#shared/record/entries.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'

export const marksIn = (value: unknown): string[] => JSON.stringify(value).match(/\[[a-z]+\d+\]/g) ?? []

export type Holdings = {
  /** The plans, and the marks in their texts and records. */
  shown: Set<string>
  /** The plans and marks that a notice leads to. */
  announced: Set<string>
  /** The events whose erasure is in its records. */
  erased: Set<string>
}

async function readText(user: UserId, plan: PlanId): Promise<{ doc: Y.Doc; aside: SetAsideRecord[] }> {
  const db = openPlanDatabase(user, plan)
  return db
    .run('readonly', ALL_STORES, async (tx) => {
      const updates = (await readRows(tx)).map(({ update }) => update)
      const aside = await requestResult(tx.objectStore('aside').getAll() as IDBRequest<SetAsideRecord[]>)
      return { doc: updates.length === 0 ? new Y.Doc() : docOf(Y.mergeUpdates(updates)), aside }
    })
    .finally(() => db.close())
}

export async function holdingsOf(user: UserId, except: readonly PlanId[] = []): Promise<Holdings> {
  const holdings: Holdings = { shown: new Set(), announced: new Set(), erased: new Set() }
  const notices = await listNewer(user)
  for (const { plan } of await knownPlans(user)) {
    if (except.includes(plan)) continue
    const [{ doc, aside }, { events }] = [await readText(user, plan), await readStoredRecord(user, plan)]
    const notice = notices.find((one) => one.plan === plan)
    const held = [plan, ...marksIn([blocksOfDoc(doc), events])]
    for (const mark of held) holdings[notice?.absence ? 'announced' : 'shown'].add(mark)
    const edits = notice?.edits ? aside.flatMap((record) => setAsideEdits(record, doc)) : []
    for (const mark of marksIn([edits, notice?.events ?? []])) holdings.announced.add(mark)
    for (const erasure of events.flatMap((event) => erasureIn(event) ?? []))
      holdings.erased.add(erasure.event)
  }
  return holdings
}
