/** Private API: sets `Transaction._needFormattingCleanup`. */
import type * as Y from 'yjs'

/**
 * Stops Yjs from deleting redundant formats after remote updates. That cleanup is a local edit, which the relay would
 * refuse from a read-only user (RULES T3).
 */
export function disableFormattingCleanup(doc: Y.Doc): void {
  doc.on('afterTransaction', (transaction) => {
    transaction._needFormattingCleanup = false
  })
}
