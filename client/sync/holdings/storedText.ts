/** A plan's text database, read and replaced without opening the plan. */
import { toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import { creationOf } from '../storage/deviceIndex.ts'
import { commitEarly, type Mode, thenClose } from '../storage/idb.ts'
import { type MergeReport, readReport } from '../storage/mergeReport.ts'
import type { SetAsideRecord } from '../storage/setAsideRecord.ts'
import {
  ALL_STORES,
  isPendingRow,
  type CopyMeta,
  openPlanDatabase,
  readMeta,
  readRows,
  readSetAside,
  type UpdateRow,
  writeMeta,
} from '../storage/rows.ts'
import { docOf, mergeAll } from '../yjs/updates.ts'
import type { SavedPlan } from './savedPlan.ts'
import type { UnsentCounts } from './work.ts'

export type LocalText = { rows: UpdateRow[]; meta: CopyMeta; aside: SetAsideRecord[]; report: MergeReport }

async function readAll(tx: IDBTransaction): Promise<LocalText> {
  const [rows, meta, report, aside] = await Promise.all([
    readRows(tx),
    readMeta(tx),
    readReport(tx),
    readSetAside(tx),
  ])
  return { rows, meta, report, aside }
}

const run = <T>(
  user: UserId,
  plan: PlanId,
  mode: Mode,
  work: (tx: IDBTransaction) => Promise<T>,
): Promise<T> => thenClose(openPlanDatabase(user, plan), (db) => db.run(mode, ALL_STORES, work))

/** Runs `work` in the transaction that has read everything. */
export const withLocalText = <T>(
  user: UserId,
  plan: PlanId,
  mode: Mode,
  work: (stored: LocalText, tx: IDBTransaction) => T | Promise<T>,
): Promise<T> => run(user, plan, mode, async (tx) => work(await readAll(tx), tx))

export const changeMeta = (user: UserId, plan: PlanId, change: Partial<CopyMeta>): Promise<void> =>
  run(user, plan, 'readwrite', async (tx) => writeMeta(tx, { ...(await readMeta(tx)), ...change }))

/** Commits at once: keystrokes wait behind a read, and would be lost with it if the tab closed. */
export const readStored = (user: UserId, plan: PlanId): Promise<LocalText> =>
  run(user, plan, 'readonly', async (tx) => (await Promise.all([readAll(tx), commitEarly(tx, false)]))[0])

export async function countText(user: UserId, plan: PlanId): Promise<Partial<UnsentCounts>> {
  const { rows, aside, report } = await readStored(user, plan)
  const pending = rows.filter(isPendingRow)
  const places = new Set(pending.flatMap((row) => row.places))
  return {
    edits: pending.length === 0 ? report.events.length : Math.max(1, places.size),
    setAside: aside.length,
  }
}

function wholeDoc(updates: readonly Uint8Array[]): Y.Doc | null {
  const doc = updates.length === 0 ? null : docOf(mergeAll(updates))
  return doc && !hasPendingUpdates(doc) ? doc : null
}

/** `doc` has the unsynced edits, and is null without a whole text. `synced` lacks them, and is null if there are none. */
export async function readStoredDocs(
  user: UserId,
  plan: PlanId,
): Promise<LocalText & { doc: Y.Doc | null; synced: Y.Doc | null }> {
  const stored = await readStored(user, plan)
  const first = (await creationOf(user, plan))?.first
  const acknowledged = [
    ...(first ? [first] : []),
    ...stored.rows.flatMap((row) => (row.pending ? [] : [row.update])),
  ]
  const pending = stored.rows.filter(isPendingRow).map((row) => row.update)
  return {
    ...stored,
    doc: wholeDoc([...acknowledged, ...pending]),
    synced: pending.length === 0 ? null : wholeDoc(acknowledged),
  }
}

const encode = (doc: Y.Doc | null): string | undefined =>
  doc === null ? undefined : toBase64(Y.encodeStateAsUpdate(doc))

export async function exportText(user: UserId, plan: PlanId): Promise<Partial<SavedPlan>> {
  const { doc, synced, meta, aside, report } = await readStoredDocs(user, plan)
  return {
    isDeleted: meta.gone === true,
    text: encode(synced ?? doc),
    unsynced: encode(synced && doc),
    epoch: meta.standing?.epoch,
    conflicts: [...report.events],
    setAside: aside.map(({ base, mine, done, keys: _keys, ...record }) => ({
      ...record,
      base: base && toBase64(base),
      mine: toBase64(mine),
      done: [...done],
    })),
  }
}

/** Starts a new generation instead of deleting the database, so that a tab with the plan open stops writing to it. */
function clear(tx: IDBTransaction, { generation }: CopyMeta, standing: CopyMeta['standing']): void {
  for (const store of tx.objectStoreNames) tx.objectStore(store).clear()
  writeMeta(tx, { generation: generation + 1, standing })
}

export const forgetText = (user: UserId, plan: PlanId): Promise<void> =>
  withLocalText(user, plan, 'readwrite', ({ meta }, tx) => clear(tx, meta, null))

/** Unsent edits keep the text that they change. The epoch stays, or an open tab would set its whole copy aside. */
export const forgetSavedText = (user: UserId, plan: PlanId): Promise<void> =>
  withLocalText(user, plan, 'readwrite', ({ rows, meta, aside, report }, tx) => {
    const hasWork = rows.some(isPendingRow) || aside.length + report.events.length > 0
    if (!hasWork && rows.length > 0) clear(tx, meta, meta.standing)
  })
