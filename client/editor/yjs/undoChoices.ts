import type * as Y from 'yjs'
import { FRONT } from '#shared/text/schema.ts'
import { type ChoiceRecord, CHOSEN } from '../../sync/merge/origins.ts'

/** Makes an accepted suggestion or a chosen version an undo step of its own. Undoing it opens the question again. */
export function trackChoices(manager: Y.UndoManager): void {
  const { doc, captureTransaction } = manager
  let current: ChoiceRecord | undefined
  manager.addTrackedOrigin(CHOSEN)
  manager.captureTransaction = (transaction) => {
    current = transaction.meta.get(CHOSEN) as ChoiceRecord | undefined
    if (transaction.origin === CHOSEN) {
      manager.addToScope(doc.getMap(FRONT))
      manager.stopCapturing()
    }
    return captureTransaction(transaction)
  }
  manager.on('stack-item-added', ({ stackItem, origin }) => {
    stackItem.meta.set(CHOSEN, current ?? manager.currStackItem?.meta.get(CHOSEN))
    if (origin === CHOSEN) manager.stopCapturing()
  })
  manager.on('stack-item-popped', ({ stackItem, type }) => {
    const record = stackItem.meta.get(CHOSEN) as ChoiceRecord | undefined
    record?.[type]()
  })
}
