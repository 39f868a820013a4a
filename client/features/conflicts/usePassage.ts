import { useCallback, useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { conflictStamp } from '#shared/writing/merge/present.ts'

/** A card is not compared with the text on every keystroke. */
const REREAD_MS = 200

/** A document, and its text when a conflict's passage last changed. */
export type ConflictText = { doc: Y.Doc; tree: Tree }

const trees = new WeakMap<Y.Doc, Tree>()

/** All cards share one tree, until the text changes. */
function treeOf(doc: Y.Doc): Tree {
  const known = trees.get(doc)
  if (known !== undefined) return known
  const tree = readTree(doc)
  trees.set(doc, tree)
  doc.once('update', () => trees.delete(doc))
  return tree
}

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
    let timer: ReturnType<typeof setTimeout> | undefined
    const schedule = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined
        refresh()
      }, REREAD_MS)
    }
    schedule()
    doc.on('update', schedule)
    return () => {
      doc.off('update', schedule)
      clearTimeout(timer)
    }
  }, [doc, refresh])
  return { passage, refresh }
}
