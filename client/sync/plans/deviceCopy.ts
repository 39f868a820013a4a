/** Reads what this device holds for an account, without the server. */
import { toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import type { FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { knownEvents } from '#shared/record/events.ts'
import { replay } from '#shared/record/reduce.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import type { Account } from '#shared/wire/api.ts'
import {
  type HeldFacts,
  type HeldFile,
  type HeldPlan,
  RECOVERY_FORMAT,
  RECOVERY_VERSION,
  writeRecoveryFile,
} from '#shared/wire/recoveryFile.ts'
import { fileCache } from '../files/fileCache.ts'
import { RecordStore, type StoredRecord } from '../record/recordStore.ts'
import { cachedRoots } from '../storage/baselineCache.ts'
import { creationOf, knownPlans, pendingCreations } from '../storage/deviceIndex.ts'
import { readFacts, readMembers } from '../storage/heldFacts.ts'
import { openPlanDatabase, readMeta, readRows } from '../storage/rows.ts'
import { docOf, mergeAll } from '../yjs/updates.ts'

export type DevicePlan = StoredRecord & {
  facts: HeldFacts
  isDeleted: boolean
  /** With the unsynced edits. Null if the device has only the record. */
  doc: Y.Doc | null
  /** Without them, if there are any. */
  synced: Y.Doc | null
}

function wholeDoc(updates: readonly Uint8Array[]): Y.Doc | null {
  const doc = updates.length === 0 ? null : docOf(mergeAll(updates))
  return doc && !hasPendingUpdates(doc) ? doc : null
}

export async function readDevicePlan(user: UserId, plan: PlanId): Promise<DevicePlan> {
  const db = openPlanDatabase(user, plan)
  const [rows, meta] = await db
    .run('readonly', ['rows', 'meta'], (tx) => Promise.all([readRows(tx), readMeta(tx)]))
    .finally(() => db.close())
  const store = new RecordStore(user, plan)
  const record = await store.load().finally(() => store.close())
  const { row, seal, frozen } = (await readFacts(user, plan)) ?? {}
  const first = (await creationOf(user, plan))?.first
  const acknowledged = [
    ...(first ? [first] : []),
    ...rows.flatMap((one) => (one.pending ? [] : [one.update])),
  ]
  const pending = rows.flatMap((one) => (one.pending ? [one.update] : []))
  return {
    ...record,
    facts: { row, seal, frozen },
    isDeleted: meta.gone === true,
    doc: wholeDoc([...acknowledged, ...pending]),
    synced: pending.length === 0 ? null : wholeDoc(acknowledged),
  }
}

const encode = (doc: Y.Doc | null): string | undefined =>
  doc === null ? undefined : toBase64(Y.encodeStateAsUpdate(doc))

/** Everything as one recovery file. Rejects if a store cannot be read, rather than leave a plan out. */
export async function recoveryFile({ user, committee, role, guest }: Account): Promise<Blob> {
  const listed = [...(await pendingCreations(user.id)), ...(await knownPlans(user.id))]
  const titles = new Map(listed.map(({ plan, title }) => [plan, title]))
  const plans: HeldPlan[] = []
  const names = new Map<UserId, string>()
  const hashes = new Set<FileHash>()
  for (const id of new Set([...titles.keys(), ...(await cachedRoots(user.id))])) {
    const { doc, synced, events, waiting, facts, isDeleted, ...record } = await readDevicePlan(user.id, id)
    if (doc === null && events.length === 0) continue
    const texts = { text: encode(synced ?? doc), unsynced: encode(synced && doc) }
    const title = titles.get(id) ?? null
    plans.push({ type: 'plan', id, title, isDeleted, ...facts, ...texts, events, unsent: waiting })
    for (const [person, name] of record.names) names.set(person, name)
    const images = doc === null ? [] : filesInUpdate(Y.encodeStateAsUpdate(doc))
    const { attached } = replay(knownEvents(events)).erasures
    for (const hash of [...images, ...attached, ...(await fileCache(user.id).queued(id))]) hashes.add(hash)
  }
  async function* content(): AsyncGenerator<HeldPlan | HeldFile> {
    yield* plans
    for (const hash of hashes) {
      const file = await fileCache(user.id).get(hash)
      if (file !== null) yield { type: 'file', hash, base64: toBase64(file.bytes) }
    }
  }
  const header = {
    format: RECOVERY_FORMAT,
    version: RECOVERY_VERSION,
    schema: SCHEMA_VERSION,
    savedAt: Date.now(),
    account: { user, committee, role, guest },
    members: await readMembers(user.id),
  } as const
  // Blobs, which the browser can keep on disk.
  const parts: Blob[] = []
  for await (const line of writeRecoveryFile({ ...header, names: [...names] }, content(), fingerprintOf))
    parts.push(new Blob([line]))
  return new Blob(parts)
}
