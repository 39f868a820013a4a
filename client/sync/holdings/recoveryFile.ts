/** Writes an account's recovery file, without the server. */
import { fromBase64, toBase64 } from 'lib0/buffer'
import type { FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { knownEvents } from '#shared/record/events.ts'
import { attachedFiles } from '#shared/record/lost.ts'
import { replay } from '#shared/record/reduce.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'
import type { Account } from '#shared/wire/api.ts'
import {
  type HeldFile,
  type HeldPlan,
  RECOVERY_FORMAT,
  RECOVERY_VERSION,
  writeRecoveryFile,
} from '#shared/wire/recoveryFile.ts'
import { fileCache } from '../files/fileCache.ts'
import { loadRecord } from '../record/recordStore.ts'
import { readMembers } from '../storage/heldFacts.ts'
import { exportHolding, holdingsOf } from './holdings.ts'
import type { SavedPlan } from './savedPlan.ts'
import { hasWork } from './work.ts'

/** The images in a plan's texts, and the attachments of its events. */
export function savedPlanFiles(saved: SavedPlan): FileHash[] {
  const { text, unsynced = text, setAside = [], suggesting = [], unsent, lost = [], events } = saved
  const updates = [unsynced, ...setAside.map(({ mine }) => mine), ...suggesting.map(({ edits }) => edits)]
  return [
    ...updates.flatMap((update) => (update === undefined ? [] : filesInUpdate(fromBase64(update)))),
    ...[...unsent, ...lost].flatMap(attachedFiles),
    ...replay(knownEvents(events)).erasures.attached,
  ]
}

/** Everything as one recovery file. Rejects if a store cannot be read, rather than leave a plan out. */
export async function recoveryFile({ user, committee, role, guest }: Account): Promise<Blob> {
  const plans: SavedPlan[] = []
  const names = new Map<UserId, string>()
  for (const holding of await holdingsOf(user.id)) {
    const saved = await exportHolding(user.id, holding)
    if (saved.text === undefined && saved.events.length === 0 && !hasWork(holding.work)) continue
    plans.push(saved)
    const record = await loadRecord(user.id, saved.id, Number.MAX_SAFE_INTEGER)
    for (const [person, name] of record.names) names.set(person, name)
  }
  async function* content(): AsyncGenerator<HeldPlan | HeldFile> {
    yield* plans
    for (const hash of new Set(plans.flatMap(savedPlanFiles))) {
      const file = await fileCache(user.id).get(hash)
      if (file !== null) yield { type: 'file', hash, base64: toBase64(file.bytes) }
    }
  }
  const header = {
    format: RECOVERY_FORMAT,
    version: RECOVERY_VERSION,
    schema: TEXT_SCHEMA,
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
