import { useCallback, useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { untilEdited } from '#shared/text/untilEdited.ts'
import { conflictStamp } from '#shared/writing/merge/present.ts'
import { watchDoc } from '../../lib/watchDoc.ts'

/** A card is not compared with the text on every keystroke. */
const REREAD_MS = 200

/** A document, and its text when a conflict's passage last changed. */
export type ConflictText = { doc: Y.Doc; tree: Tree }

/** All cards share one tree, until the text changes. */
const treeOf = untilEdited(readTree)

/** Follows the edits of a conflict's passage. `refresh` reads it at once, and returns it. */
export function usePassage(
  doc: Y.Doc,
  conflict: Conflict,
): { passage: ConflictText; refresh: () => ConflictText } {
  const [passage, setPassage] = useState<ConflictText>(() => ({ doc, tree: treeOf(doc) }))
  const refresh = useCallback((): ConflictText => {
    const now = { doc, tree: treeOf(doc) }
    setPassage((old) =>
      old.doc === doc && conflictStamp(old.tree, conflict) === conflictStamp(now.tree, conflict) ? old : now,
    )
    return now
  }, [doc, conflict])
  useEffect(() => {
    // An update may have arrived between the render and this effect.
    queueMicrotask(refresh)
    return watchDoc(doc, REREAD_MS, refresh)
  }, [doc, refresh])
  return { passage, refresh }
}
