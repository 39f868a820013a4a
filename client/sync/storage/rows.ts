import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { getEntries, getEntry, Idb } from './idb.ts'
import { mergeAll } from '../yjs/updates.ts'
import { planStoreName } from './names.ts'
import type { SetAsideRecord } from './setAsideRecord.ts'
import { newId } from '../../lib/newId.ts'

/** The schema of a plan's local database, and helpers that run inside a transaction. */

/** One stored update. `places` are the blocks it touched; `pending` until the relay acknowledged it. */
export type UpdateRow = {
  key: string
  update: Uint8Array
  pending: boolean
  places: readonly string[]
  /** Made while connected, so the relay may have it without having said so. */
  sent?: boolean
  /** The id of its writer's next insertion. A relay that has that one has this update too. */
  next?: { client: number; clock: number }
  /** The update must not cross a colleague's edit unmerged: it changes a figure or the structure, or applies a choice. */
  exclusive?: boolean
  /** Set on a row that was written without reading the generation first. In any other generation the row is ignored. */
  generation?: number
}

export type CopyMeta = {
  /** Identifies the stored copy. It changes whenever the copy is set aside or replaced. */
  generation: number
  standing: AccessMessage | null
  /** The plan was deleted on the server. */
  gone?: boolean
}

const INITIAL_META: CopyMeta = { generation: 1, standing: null }

export const openPlanDatabase = (user: UserId, plan: PlanId): Idb =>
  new Idb(planStoreName(user, plan), (db) => {
    db.createObjectStore('rows', { keyPath: 'key' })
    db.createObjectStore('meta')
    db.createObjectStore('aside', { keyPath: 'id' })
  })

/** The object stores that `readRows` needs. */
export const ROWS = ['rows', 'meta']
export const ALL_STORES = [...ROWS, 'aside']

/** Undefined in a database that no session has loaded since it was created, or since the browser cleared it. */
export const readStoredMeta = (tx: IDBTransaction): Promise<CopyMeta | undefined> =>
  getEntry<CopyMeta>(tx.objectStore('meta'), 'meta')

export const readMeta = async (tx: IDBTransaction): Promise<CopyMeta> =>
  (await readStoredMeta(tx)) ?? INITIAL_META

export function writeMeta(tx: IDBTransaction, meta: CopyMeta): void {
  tx.objectStore('meta').put(meta, 'meta')
}

/** The rows of the current generation. */
export async function readRows(tx: IDBTransaction, keys?: IDBKeyRange): Promise<UpdateRow[]> {
  const [meta, rows] = await Promise.all([
    readStoredMeta(tx),
    getEntries<UpdateRow>(tx.objectStore('rows'), keys),
  ])
  return rows.filter(({ generation }) => generation === undefined || generation === meta?.generation)
}

/** The rows that no compaction has merged, which include all pending ones. */
export const readLooseRows = (tx: IDBTransaction): Promise<UpdateRow[]> =>
  readRows(tx, IDBKeyRange.upperBound(SEGMENT, true))

export const readSetAside = (tx: IDBTransaction): Promise<SetAsideRecord[]> =>
  getEntries<SetAsideRecord>(tx.objectStore('aside'))

export const isPendingRow = (row: UpdateRow): boolean => row.pending
export const isSettledRow = (row: UpdateRow): boolean => !row.pending
export const updatesOfRows = (rows: readonly UpdateRow[]): Uint8Array[] => rows.map((row) => row.update)

/** More loose rows than this are merged into a segment. */
export const MAX_LOOSE_ROWS = 300

/** Key prefixes of compacted rows. They sort after the keys of all other rows, which are called loose. */
export const SEGMENT = '~'
export const SNAPSHOT = '~~'

export const isSnapshot = ({ key }: UpdateRow): boolean => key.startsWith(SNAPSHOT)

/** A row for an update that the relay has. */
export const settledRow = (update: Uint8Array, prefix = ''): UpdateRow => ({
  key: prefix + newId(),
  update,
  pending: false,
  places: [],
})

/** Merges acknowledged rows into one. The time in its key sorts segments by age. */
export const segmentOf = (rows: readonly UpdateRow[]): UpdateRow =>
  settledRow(mergeAll(updatesOfRows(rows)), SEGMENT + Date.now())

export const isLoose = ({ key }: UpdateRow): boolean => key < SEGMENT

/**
 * Stored rows as updates to apply: the snapshot, the segments by age, and the loose rows, which have no order. Any order
 * gives the same text, but this one is the fastest.
 */
export const updatesInOrder = (rows: readonly UpdateRow[]): Uint8Array[] => [
  ...updatesOfRows(rows.filter(isSnapshot)),
  ...updatesOfRows(rows.filter((row) => !isLoose(row) && !isSnapshot(row))),
  mergeAll(updatesOfRows(rows.filter(isLoose))),
]
