/** Recovery files as a device that is up to date would save them, without a browser. */
import { buffer } from 'node:stream/consumers'
import * as Y from 'yjs'
import { loadFrozen } from '../../server/features/adoption/frozenPlan.ts'
import { readRecordState } from '../../server/store/record/recordState.ts'
import type { NamedBytes } from '../../server/features/recovery/readRecoveryFile.ts'
import { planScope, sha256 } from '../../server/store/record/journal.ts'
import type { Store } from '../../server/store/store.ts'
import { eventFor } from '#shared/record/withholding.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'
import type { Account } from '#shared/wire/api.ts'
import {
  type HeldFile,
  type HeldPlan,
  RECOVERY_FORMAT,
  type RecoveryHeader,
  writeRecoveryFile,
} from '#shared/wire/recoveryFile.ts'

export type Held = { header: RecoveryHeader; plans: HeldPlan[]; files: HeldFile[] }

export const base64Of = (doc: Y.Doc): string => Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')

export async function holdings(store: Store, account: Account, at: number): Promise<Held> {
  const plans: HeldPlan[] = []
  const files: HeldFile[] = []
  for (const { id, createdAt, createdBy, amends } of await store.plans.list(account.committee.id)) {
    const state = await readRecordState(store, id)
    const reader = { ...account, user: account.user.id }
    const frozen = await loadFrozen(store, id)
    plans.push({
      type: 'plan',
      id,
      title: null,
      isDeleted: false,
      row: { createdAt, createdBy, amends: amends ?? undefined },
      seal: frozen?.seal ?? undefined,
      frozen: frozen?.canonical,
      text: await store.texts.read(id, undefined, base64Of),
      events: (await store.journal.all(planScope(id))).map((event) => eventFor(state, reader, event)),
      unsent: [],
    })
    for (const [hash, { bytes }] of await store.files.findAll(id, [...(await store.files.hashesOf(id))]))
      files.push({ type: 'file', hash, base64: Buffer.from(bytes).toString('base64') })
  }
  const rows = await store.members.listWithGuests(account.committee.id)
  const header: RecoveryHeader = {
    format: RECOVERY_FORMAT,
    version: 1,
    schema: TEXT_SCHEMA,
    savedAt: at,
    account,
    members: { at, rows, plans: plans.map(({ id }) => id) },
    names: rows.map(({ id, name }) => [id, name]),
  }
  return { header, plans, files }
}

export async function fileOf(
  { header, plans, files }: Held,
  name = header.account.user.name,
): Promise<NamedBytes> {
  return { name, bytes: await buffer(writeRecoveryFile(header, [...plans, ...files], sha256)) }
}
