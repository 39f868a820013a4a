import { Awareness } from 'y-protocols/awareness'
import * as Y from 'yjs'
import { type SuggestingDraft, hasChanges } from '#shared/documents/review/draft.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { newId } from '../../lib/newId.ts'
import { createObservable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { PrivateCopyStore, type StoredDraft } from '../../sync/record/privateCopyStore.ts'
import { contains, docOf } from '../../sync/yjs/updates.ts'

const warn = (cause: unknown): null => {
  console.warn('private copy:', cause)
  return null
}

/** The copy of a plan that one edits in 建议模式. Each edit is stored on this device, and none is sent. */
export class PrivateCopy implements SuggestingDraft {
  readonly id: string
  readonly base: readonly Node[]
  /** The same text as blocks, for the task table. */
  readonly baseText: ReturnType<typeof blocksOfDoc>
  readonly doc: Y.Doc
  /** The plan's session with this copy as its text, and no colleagues. */
  readonly session: PlanSession
  /** The last edit could not be stored. */
  readonly isVolatile = createObservable(false)
  private readonly store: PrivateCopyStore

  constructor(session: PlanSession, store: PrivateCopyStore, stored: StoredDraft) {
    const doc = docOf(stored.base)
    this.id = stored.id
    this.base = readTree(doc).body
    this.baseText = blocksOfDoc(doc)
    this.doc = doc
    this.store = store
    const [body, front] = [doc.getXmlFragment(BODY), doc.getMap(FRONT)]
    this.session = { ...session, doc, body, front, awareness: new Awareness(doc) }
    const copied = Y.encodeStateVector(doc)
    for (const edit of stored.edits) Y.applyUpdate(doc, edit)
    // All edits each time, so that one write makes up for any that failed.
    doc.on('update', () => {
      store.save(stored, doc.clientID, Y.encodeStateAsUpdate(doc, copied)).then(
        () => this.isVolatile.set(false),
        (cause: unknown) => {
          warn(cause)
          this.isVolatile.set(true)
        },
      )
    })
  }

  /** Takes in what other tabs have typed into this draft, so that submitting it leaves nothing behind. */
  async catchUp(): Promise<void> {
    const stored = await this.store.load().catch(warn)
    if (stored?.id === this.id) for (const edit of stored.edits) Y.applyUpdate(this.doc, edit)
  }

  /** Removes it from this device. */
  async discard(): Promise<void> {
    const seen = Y.snapshot(this.doc)
    await this.store.remove(this.id, (edit) => contains(seen, edit)).catch(warn)
  }

  /** It stays on this device if it has changes. */
  close(): void {
    if (!hasChanges(this)) void this.discard()
    this.store.close()
    this.doc.destroy()
  }
}

/** Continues the user's unsubmitted copy, or else copies the plan as it is now. */
export async function openPrivateCopy(user: UserId, session: PlanSession): Promise<PrivateCopy> {
  const store = new PrivateCopyStore(user, session.plan)
  const stored = await store.load().catch(warn)
  const fresh = (): StoredDraft => ({ id: newId(), base: Y.encodeStateAsUpdate(session.doc), edits: [] })
  return new PrivateCopy(session, store, stored ?? fresh())
}
