import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { Seal, transferText } from '#shared/record/adoption/seal.ts'
import { publicKeyOf, signText } from '../adoption/ed25519.ts'
import type { SqlRow } from '../backup/readPages.ts'
import type { Database } from '../database.ts'
import { InstallationMeta } from '../meta.ts'
import { connectDatabase } from '../open.ts'
import { JournalStore, planScope } from '../record/journal.ts'
import type { TablePage } from './archivedTables.ts'
import { encodeArchive } from './format.ts'
import { readCommittee } from './readCommittee.ts'

export type ExportRequest = { location: string; committee: CommitteeId; exportedAt: number }

/** Seals from an earlier server already have that server's transfer signature. */
async function signTransfer(db: Database, row: SqlRow): Promise<SqlRow> {
  const key = await new InstallationMeta(db).signingKey()
  if (key === null || typeof row['seal'] !== 'string') return row
  const seal = Seal.parse(JSON.parse(row['seal']))
  if (seal.key !== publicKeyOf(key)) return row
  const transfer = signText(key, transferText(seal, await new JournalStore(db).all(planScope(seal.plan))))
  return { ...row, seal: JSON.stringify({ ...seal, transfer }) }
}

async function* exportedPages(db: Database, committee: CommitteeId): AsyncGenerator<TablePage> {
  for await (const { table, rows } of readCommittee(db, committee))
    yield {
      table,
      rows: table === 'frozen_texts' ? await Promise.all(rows.map((row) => signTransfer(db, row))) : rows,
    }
}

/** Streams one consistent view of a committee. It has its own connection, so writers need not wait. */
export async function exportArchive(
  { location, ...header }: ExportRequest,
  openOutput: () => Writable,
): Promise<void> {
  await using db = await connectDatabase(location)
  const schema = await db.maintenance.schemaVersion()
  const stampSecret = await new InstallationMeta(db).stampSecret(header.committee)
  await db.readTransaction(async () =>
    pipeline(
      encodeArchive({ schema, ...header, stampSecret }, exportedPages(db, header.committee)),
      createGzip(),
      openOutput(),
    ),
  )
}
