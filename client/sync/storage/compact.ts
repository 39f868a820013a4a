import { deleteDatabase, inSoleStore } from './idb.ts'

const SCRATCH = ['gongni.scratch.1', 'gongni.scratch.2', 'gongni.scratch.3']

/**
 * Chromium keeps overwritten values in a site's LevelDB files until it compacts them, which deleting a database
 * does. The first deletion only moves the log into a table; the next ones merge that table with older ones.
 */
export async function compactStorage(): Promise<void> {
  for (const name of SCRATCH)
    await inSoleStore([name, 'values'], 'readwrite', (store) => void store.put(0, 0))
  for (const name of SCRATCH) await deleteDatabase(name)
}
