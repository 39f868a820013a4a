import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { Idb, resultOf } from './idb.ts'
import { mergeAll } from '../yjs/updates.ts'
import { planStoreName } from './names.ts'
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
}

export type Meta = {
  generation: number
  standing: AccessMessage | null
  /** The plan was deleted on the server. */
  gone?: boolean
}

export const INITIAL_META: Meta = { generation: 1, standing: null }

export const openPlanDatabase = (user: UserId, plan: PlanId): Idb =>
  new Idb(planStoreName(user, plan), (db) => {
    db.createObjectStore('rows', { keyPath: 'key' })
    db.createObjectStore('meta')
    db.createObjectStore('aside', { keyPath: 'id' })
  })

export const readRows = (tx: IDBTransaction, keys?: IDBKeyRange): Promise<UpdateRow[]> =>
  resultOf(tx.objectStore('rows').getAll(keys) as IDBRequest<UpdateRow[]>)

export const readMeta = async (tx: IDBTransaction): Promise<Meta> =>
  (await resultOf(tx.objectStore('meta').get('meta') as IDBRequest<Meta | undefined>)) ?? INITIAL_META

export const isPending = (row: UpdateRow): boolean => row.pending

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

export const isLoose = ({ key }: UpdateRow): boolean => key < SEGMENT

/**
 * Stored rows as updates to apply: the snapshot, the segments by age, and the loose rows, which have no order. Any order
 * gives the same text, but this one is the fastest.
 */
export const updatesInOrder = (rows: readonly UpdateRow[]): Uint8Array[] => [
  ...rows.filter(isSnapshot).map((row) => row.update),
  ...rows.filter((row) => !isLoose(row) && !isSnapshot(row)).map((row) => row.update),
  mergeAll(rows.filter(isLoose).map((row) => row.update)),
]
