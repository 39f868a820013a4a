/** Changes to the stored records of set-aside work. */
import { type Idb, requestResult } from './idb.ts'
import type { SetAsideRecord } from './setAsideRecord.ts'

/** Changes a record, and returns it as it was. */
export const updateSetAside = (
  db: Idb,
  id: string,
  change: (record: SetAsideRecord) => Partial<SetAsideRecord>,
): Promise<SetAsideRecord | undefined> =>
  db.run('readwrite', 'aside', async (tx) => {
    const aside = tx.objectStore('aside')
    const record = await requestResult(aside.get(id) as IDBRequest<SetAsideRecord | undefined>)
    if (record !== undefined) aside.put({ ...record, ...change(record) })
    return record
  })

export const deleteSetAside = (db: Idb, id: string): Promise<void> =>
  db.run('readwrite', 'aside', async (tx) => {
    tx.objectStore('aside').delete(id)
  })
