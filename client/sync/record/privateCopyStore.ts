import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { getEntries, Idb, requestResult, thenClose } from '../storage/idb.ts'
import { draftStoreName } from '../storage/names.ts'

/** A private copy of a plan: the Yjs state that was copied, and one update for each time that it was opened and edited. */
export type StoredDraft = { id: string; base: Uint8Array; edits: Uint8Array[] }

const BASES = 'bases'
const EDITS = 'edits'
const ALL = [BASES, EDITS]

/** Keys in `edits` are the draft's id and a Yjs client id, so two tabs never overwrite each other. */
const editKeys = (id: string): IDBKeyRange => IDBKeyRange.bound([id, 0], [id, Infinity])

const readEdits = (tx: IDBTransaction, id: string): Promise<Uint8Array[]> =>
  getEntries<Uint8Array>(tx.objectStore(EDITS), editKeys(id))

/** What one user has typed in a plan's 建议模式 and not submitted. */
export class PrivateCopyStore {
  private readonly db: Idb

  constructor(user: UserId, plan: PlanId) {
    this.db = new Idb(draftStoreName(user, plan), (db) => {
      for (const name of ALL) db.createObjectStore(name)
    })
  }

  /** There is more than one only if two tabs began at once; the next is loaded when this one is gone. */
  async load(): Promise<StoredDraft | null> {
    return (await this.loadAll())[0] ?? null
  }

  loadAll(): Promise<StoredDraft[]> {
    return this.db.run('readonly', ALL, async (tx) => {
      const bases = tx.objectStore(BASES)
      const drafts: StoredDraft[] = []
      for (const id of (await requestResult(bases.getAllKeys())) as string[]) {
        const base = await requestResult(bases.get(id) as IDBRequest<Uint8Array>)
        drafts.push({ id, base, edits: await readEdits(tx, id) })
      }
      return drafts
    })
  }

  /** Also stores the base if it is missing: another tab may have submitted the draft. */
  save({ id, base }: Pick<StoredDraft, 'id' | 'base'>, client: number, edit: Uint8Array): Promise<void> {
    return this.db.run('readwrite', ALL, async (tx) => {
      tx.objectStore(EDITS).put(edit, [id, client])
      if ((await requestResult(tx.objectStore(BASES).count(id))) === 0) tx.objectStore(BASES).put(base, id)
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

  close(): void {
    this.db.close()
  }
}

export const readDrafts = (user: UserId, plan: PlanId): Promise<StoredDraft[]> =>
  thenClose(new PrivateCopyStore(user, plan), (store) => store.loadAll())

/** False if the store fails. */
export const hasDraft = async (user: UserId, plan: PlanId): Promise<boolean> =>
  (await readDrafts(user, plan).catch(() => [])).length > 0
