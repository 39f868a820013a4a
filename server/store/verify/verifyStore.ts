import { errorCode, errorMessage } from '../../lib/errors.ts'
import type { Database } from '../database.ts'
import { nativeHash } from '../files/files.ts'
import type { Tables } from '../tables.ts'
import { isMachineFault } from './machineFault.ts'
import type { Corruption, Verification } from './types.ts'
import { verifyRecord } from './verifyRecord.ts'
import { verifyTexts } from './verifyTexts.ts'

const corruptFile = (why: string): Corruption => ({ table: 'gongni.sqlite', row: 'the file', why })

/** Checks every linked file against its hash, one at a time to bound memory. */
async function verifyFiles({ query }: Database): Promise<Corruption | null> {
  for (const { hash } of await query.selectFrom('plan_files').select('hash').distinct().execute()) {
    const file = await query.selectFrom('files').select('bytes').where('hash', '=', hash).executeTakeFirst()
    if (file === undefined) return { table: 'files', row: hash, why: 'the row is missing' }
    if (nativeHash(file.bytes) !== hash)
      return { table: 'files', row: hash, why: 'the content differs from its hash' }
  }
  return null
}

export async function verifyStore(db: Database): Promise<Verification> {
  const count = async (table: keyof Tables): Promise<number> => {
    const row = await db.query
      .selectFrom(table)
      .select(({ fn }) => fn.countAll<number>().as('count'))
      .executeTakeFirstOrThrow()
    return row.count
  }
  try {
    return await db.readTransaction(async () => {
      const damage = await db.maintenance.checkIntegrity()
      if (damage !== null) return { corruption: corruptFile(damage) }
      const corruption = (await verifyTexts(db)) ?? (await verifyRecord(db)) ?? (await verifyFiles(db))
      if (corruption !== null) return { corruption }
      return { plans: await count('plans'), updates: await count('log'), events: await count('journal') }
    })
  } catch (cause) {
    if (errorCode(cause) !== 'ERR_SQLITE_ERROR' || isMachineFault(cause)) throw cause
    return { corruption: corruptFile(errorMessage(cause)) }
  }
}
