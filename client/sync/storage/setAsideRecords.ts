/** Changes to the stored records of set-aside work. */
import { getEntry, type Idb } from './idb.ts'
import type { SetAsideRecord } from './setAsideRecord.ts'

/** Changes a record, and returns it as it was. */
export const updateSetAside = (
  db: Idb,
  id: string,
  change: (record: SetAsideRecord) => Partial<SetAsideRecord>,
): Promise<SetAsideRecord | undefined> =>
  db.inStore('readwrite', 'aside', async (aside) => {
    const record = await getEntry<SetAsideRecord>(aside, id)
    if (record !== undefined) aside.put({ ...record, ...change(record) })
    return record
  })

export const deleteSetAside = (db: Idb, id: string): Promise<void> =>
  db.inStore('readwrite', 'aside', (aside) => void aside.delete(id))
