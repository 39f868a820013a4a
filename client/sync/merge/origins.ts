import type * as Y from 'yjs'

/** Origin of the transaction that applies the relay's updates together with the merge's repair. */
export const MERGED = Symbol('merged')

/** In the meta of that transaction: whether the relay's side deleted an item since the base. Undo leaves it deleted. */
export const DELETED_BY_THEM = Symbol('deleted by them')
export type DeletionTest = (id: Y.ID) => boolean

/** Origin of the edit that applies a chosen version. */
export const CHOSEN = Symbol('chosen')

/** How the record follows when a choice's edit is undone, or redone. */
export type ChoiceRecord = { undo: () => unknown; redo: () => unknown }

/** Applies a chosen version as one undo step. */
export const asChoice = <T>(doc: Y.Doc, apply: () => T, record: ChoiceRecord): T =>
  doc.transact(({ meta }) => {
    meta.set(CHOSEN, record)
    return apply()
  }, CHOSEN)

/** Origin of a write that only records what the text says, such as its period. It is no step for undo. */
export const FOLLOWS_TEXT = Symbol('follows the text')
