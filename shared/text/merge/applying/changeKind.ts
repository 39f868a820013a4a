import { idsOf } from '../node.ts'
import { hasId } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'

/** What a change does. The stored form does not say. */
export type StoredChangeKind =
  /** Adds blocks. */
  | 'insertion'
  /** Removes blocks. */
  | 'deletion'
  /** Edits, converts or splits one block, which stays where it is. */
  | 'edit'
  /** Joins blocks, takes text from one to another, or puts others in their place. */
  | 'replacement'
  /** Moves blocks, and may edit them too. */
  | 'move'
  /** Moves blocks that it names without holding them, as a conflict over a position does. */
  | 'position'

export function changeKindOf({
  from,
  to,
  move,
}: Pick<StoredChange, 'from' | 'to' | 'move'>): StoredChangeKind {
  if (to.length === 0) return move.length > 0 ? 'position' : 'deletion'
  if (from.length === 0) return 'insertion'
  if (move.length > 0) return 'move'
  const keepsBlock = to.some((node) => hasId(node, from.flatMap(idsOf)))
  return from.length === 1 && keepsBlock ? 'edit' : 'replacement'
}

export const movesBlocks = (kind: StoredChangeKind): boolean => kind === 'move' || kind === 'position'

/** Whether it holds blocks both as they were and as they are wanted. */
export const rewritesBlocks = (kind: StoredChangeKind): boolean =>
  kind === 'edit' || kind === 'replacement' || kind === 'move'
