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

export const readRows = (tx: IDBTransaction): Promise<UpdateRow[]> =>
  resultOf(tx.objectStore('rows').getAll() as IDBRequest<UpdateRow[]>)

export const readMeta = async (tx: IDBTransaction): Promise<Meta> =>
  (await resultOf(tx.objectStore('meta').get('meta') as IDBRequest<Meta | undefined>)) ?? INITIAL_META

export const isPending = (row: UpdateRow): boolean => row.pending

/**
 * Merges the acknowledged rows into one and, optionally, the pending rows into another with a new key. Returns the
 * remaining rows.
 */
export function compactRows(
  tx: IDBTransaction,
  rows: readonly UpdateRow[],
  alsoPending: boolean,
): UpdateRow[] {
  const store = tx.objectStore('rows')
  const one = (of: readonly UpdateRow[], pending: boolean): UpdateRow[] => {
    if (of.length < 2) return [...of]
    const places = [...new Set(of.flatMap((row) => row.places))]
    const update = mergeAll(of.map((row) => row.update))
    const row = { key: newId(), update, pending, places: pending ? places : [] }
    for (const old of of) store.delete(old.key)
    store.put(row)
    return [row]
  }
  const pending = rows.filter(isPending)
  const settled = rows.filter((row) => !row.pending)
  return [...one(settled, false), ...(alsoPending ? one(pending, true) : pending)]
}
