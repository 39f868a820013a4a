import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { difference } from '#shared/plan/compare/difference.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { createObservable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { commitEarly, getEntry, Idb } from '../../sync/storage/idb.ts'
import { visitStoreName } from '../../sync/storage/names.ts'

/** The text as a user last had it on screen, with its Yjs state vector. */
export type Visit = {
  version: 1
  at: number
  vector: Uint8Array
  front: Front
  blocks: readonly Block[]
  /** The whole Yjs state. Without it, the changes are shown but cannot be restored. */
  state?: Uint8Array
}

const STORE = 'visits'
const KEY = 'last'
const SAVE_DELAY_MS = 3_000
/** A tab hidden for this long counts as a new visit. */
const AWAY_MS = 10 * 60_000

const warn = (cause: unknown): void => console.warn('last visit:', cause)

/** Remembers the text that the user has seen on this device, and notices changes made while they were away. */
export class LastSeen {
  /** The visit since which the text has changed. It stays stored until `acknowledge`. */
  readonly missed = createObservable<Visit | null>(null)
  private readonly session: PlanSession
  private readonly user: UserId
  private db: Idb | null = null
  private last: Visit | null = null

  constructor(session: PlanSession, user: UserId) {
    this.session = session
    this.user = user
  }

  readonly acknowledge = (): void => {
    this.missed.set(null)
    this.save()
  }

  /** Returns the function that stops watching. */
  watch(): () => void {
    const { doc, facts, plan } = this.session
    const db = new Idb(visitStoreName(this.user, plan), (created) => created.createObjectStore(STORE))
    const listeners = new AbortController()
    const { signal } = listeners
    let timer: ReturnType<typeof setTimeout> | undefined
    let hasSynced = facts.get().connected

    const saveIfVisible = (isLeaving = false): void => {
      clearTimeout(timer)
      if (!document.hidden) this.save(isLeaving)
    }
    const onUpdate = (): void => {
      clearTimeout(timer)
      timer = setTimeout(saveIfVisible, SAVE_DELAY_MS)
    }
    const onVisibility = (): void => {
      if (document.hidden) this.save(true)
      else if (Date.now() - (this.last?.at ?? 0) > AWAY_MS) {
        hasSynced = facts.get().connected
        this.compare()
      }
    }
    const unsubscribe = facts.subscribe(() => {
      if (hasSynced || !facts.get().connected) return
      hasSynced = true
      this.compare()
    })
    doc.on('update', onUpdate)
    document.addEventListener('visibilitychange', onVisibility, { signal })
    addEventListener('pagehide', () => saveIfVisible(true), { signal })
    db.inStore('readonly', STORE, (store) => getEntry<Visit>(store, KEY))
      .then((stored) => {
        if (signal.aborted) return
        this.db = db
        this.last = stored?.version === 1 ? stored : null
        this.compare()
      })
      .catch(warn)

    return () => {
      saveIfVisible()
      listeners.abort()
      unsubscribe()
      doc.off('update', onUpdate)
      this.db = null
      db.close()
    }
  }

  private compare(): void {
    const changes = this.last === null ? [] : difference(this.last.blocks, blocksWithImages(this.session.doc))
    if (changes.some(({ kind }) => kind !== 'same')) this.missed.set(this.last)
    else this.acknowledge()
  }

  private save(isLeaving = false): void {
    if (this.db === null || this.missed.get() !== null) return
    const { doc } = this.session
    const [front, blocks] = [frontOf(doc), blocksWithImages(doc)]
    const [vector, state] = [Y.encodeStateVector(doc), Y.encodeStateAsUpdate(doc)]
    const visit: Visit = { version: 1, at: Date.now(), vector, front, blocks, state }
    this.last = visit
    const write = async (tx: IDBTransaction): Promise<void> => {
      tx.objectStore(STORE).put(visit, KEY)
      await commitEarly(tx, isLeaving)
    }
    this.db.run('readwrite', STORE, write, 'relaxed').catch(warn)
  }
}
