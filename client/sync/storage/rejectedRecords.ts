/** Changes to the stored records of set-aside work. */
import { type Idb, resultOf } from './idb.ts'
import type { RejectedRecord } from './rejectedRecord.ts'

/** Changes a record, and returns it as it was. */
export const updateRejected = (
  db: Idb,
  id: string,
  change: (record: RejectedRecord) => Partial<RejectedRecord>,
): Promise<RejectedRecord | undefined> =>
  db.run('readwrite', 'aside', async (tx) => {
    const aside = tx.objectStore('aside')
    const record = await resultOf(aside.get(id) as IDBRequest<RejectedRecord | undefined>)
    if (record !== undefined) aside.put({ ...record, ...change(record) })
    return record
  })

export const deleteRejected = (db: Idb, id: string): Promise<void> =>
  db.run('readwrite', 'aside', async (tx) => {
    tx.objectStore('aside').delete(id)
  })
