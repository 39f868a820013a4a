import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { Idb, resultOf } from '../storage/idb.ts'
import { recordStoreName } from '../storage/names.ts'

/** A private copy of a plan: the Yjs state that was copied, and one update for each time that it was opened and edited. */
export type StoredDraft = { id: string; base: Uint8Array; edits: Uint8Array[] }

const BASES = 'bases'
const EDITS = 'edits'
const ALL = [BASES, EDITS]

/** Keys in `edits` are the draft's id and a Yjs client id, so two tabs never overwrite each other. */
const editKeys = (id: string): IDBKeyRange => IDBKeyRange.bound([id, 0], [id, Infinity])

const readEdits = (tx: IDBTransaction, id: string): Promise<Uint8Array[]> =>
  resultOf(tx.objectStore(EDITS).getAll(editKeys(id)) as IDBRequest<Uint8Array[]>)

/** What one user has typed in a plan's 建议模式 and not submitted. */
export class DraftStore {
  private readonly db: Idb

  constructor(user: UserId, plan: PlanId) {
    this.db = new Idb(`${recordStoreName(user, plan)}.drafts`, (db) => {
      for (const name of ALL) db.createObjectStore(name)
    })
  }

  /** There is more than one only if two tabs began at once; the next is loaded when this one is gone. */
  load(): Promise<StoredDraft | null> {
    return this.db.run('readonly', ALL, async (tx) => {
      const cursor = await resultOf(tx.objectStore(BASES).openCursor())
      if (cursor === null) return null
      const id = cursor.key as string
      return { id, base: cursor.value as Uint8Array, edits: await readEdits(tx, id) }
    })
  }

  /** Also stores the base if it is missing: another tab may have submitted the draft. */
  save({ id, base }: Pick<StoredDraft, 'id' | 'base'>, client: number, edit: Uint8Array): Promise<void> {
    return this.db.run('readwrite', ALL, async (tx) => {
      tx.objectStore(EDITS).put(edit, [id, client])
      if ((await resultOf(tx.objectStore(BASES).count(id))) === 0) tx.objectStore(BASES).put(base, id)
    })
  }

  /** Keeps a draft to which another tab has added something that the caller has not seen. */
  remove(id: string, isSeen: (edit: Uint8Array) => boolean): Promise<void> {
    return this.db.run('readwrite', ALL, async (tx) => {
      if (!(await readEdits(tx, id)).every(isSeen)) return
      tx.objectStore(EDITS).delete(editKeys(id))
      tx.objectStore(BASES).delete(id)
    })
  }

  count(): Promise<number> {
    return this.db.run('readonly', BASES, (tx) => resultOf(tx.objectStore(BASES).count()))
  }

  close(): void {
    this.db.close()
  }
}

/** False if the store fails. */
export async function hasDraft(user: UserId, plan: PlanId): Promise<boolean> {
  const store = new DraftStore(user, plan)
  const count = await store.count().catch(() => 0)
  store.close()
  return count > 0
}
