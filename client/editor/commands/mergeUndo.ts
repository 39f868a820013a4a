/**
 * Undoes or redoes a table edit whose words a colleague or a merge has rewritten since. Yjs knows only the characters
 * that the edit wrote, and would leave a value that now has others. So the way back is merged with today's text.
 */
import { prosemirrorToYXmlFragment } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { FIELD_NAMES, type FieldName } from '#shared/plan/fields/fields.ts'
import { hasSameCells } from '#shared/reading/reader/matchRows.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { changedKeys, withoutSource } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { type AnyRow, followRows, taskAndCostRows, shownValue } from '#shared/writing/change/rowValues.ts'
import { readText } from '#shared/writing/write.ts'
import type { Reverse, UndoSnapshot } from '../yjs/undo.ts'

function docOf({ body, front }: UndoSnapshot): Y.Doc {
  const doc = new Y.Doc()
  prosemirrorToYXmlFragment(body, doc.getXmlFragment(BODY))
  for (const [key, value] of Object.entries(front)) doc.getMap(FRONT).set(key, value)
  return doc
}

/** A snapshot's Yjs ids are new, so they must not guide the merge. */
function treeOf(doc: Y.Doc): Tree {
  const { front, body } = readTree(doc)
  return { front, body: body.map(withoutSource) }
}

const rowsIn = (doc: Y.Doc): AnyRow[] => taskAndCostRows(readText(blocksOfDoc(doc)))

/** The titles of the rows that the step added, changed or removed, and that `current` does not have as `before` does. */
function rowsLeft(before: Y.Doc, after: Y.Doc, current: Y.Doc): string[] {
  const [earlier, rows, today] = [rowsIn(before), rowsIn(after), rowsIn(current)]
  const [old, now] = [followRows(rows, earlier), followRows(rows, today)]
  const present = new Set([...old.values(), ...followRows(earlier, today).keys()])
  const missing = earlier.filter((row) => !present.has(row)).map(({ cells }) => cells.title)
  const changed = rows.flatMap((row) => {
    const [wanted, own] = [old.get(row), now.get(row)]
    const lacks = (one: AnyRow, field: FieldName): boolean =>
      shownValue(one, field) !== (wanted && shownValue(wanted, field))
    if (own === undefined) return wanted && !hasSameCells(wanted.cells, row.cells) ? row.cells.title : []
    const isRenamed = wanted && ![row, own].some(({ cells }) => cells.title === wanted.cells.title)
    return isRenamed || FIELD_NAMES.some((field) => lacks(row, field) && lacks(own, field))
      ? own.cells.title
      : []
  })
  return [...changed, ...missing]
}

export const reverseByMerge: Reverse = (doc, step) => {
  const [before, after] = [docOf(step.before), docOf(step.after)]
  const { tree, conflicts } = mergePlans(treeOf(after), treeOf(before), readTree(doc))
  return {
    write: () => writeTree(doc, tree),
    left: () => {
      if (conflicts.length > 0) return rowsLeft(before, after, doc)
      // A decision that a merge has stored under new words looks like a colleague's, and is no conflict.
      const left =
        changedKeys(step.before.front, step.after.front).length > 0 ? rowsLeft(before, after, doc) : []
      return left.length > 0 ? left : null
    },
  }
}
