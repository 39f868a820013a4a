/** Takes an accepted suggestion out of the text again, and tells whether a text has a suggestion's wording. */
import type * as Y from 'yjs'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyAsSuggestion, readChange, type StoredSuggestion } from './accept.ts'

/** The opposite change. `after` is where the blocks stood before, so moved and deleted ones return there. */
const reversed = ({
  version,
  cell,
  after,
  before,
  preceding,
  move,
  from,
  to,
}: StoredChange): StoredChange => ({
  version,
  cell,
  after,
  before,
  preceding,
  move,
  from: to,
  to: from,
})

/** Whether the text is without the suggestion now. It writes nothing, and is false, if that would undo a later edit. */
export function takeBackSuggestion(doc: Y.Doc, stored: StoredSuggestion): boolean {
  const tree = readTree(doc)
  const read = readChange(doc, tree.body, stored)
  if (read === null) return false
  const result = applyAsSuggestion(reversed(read.change), tree, stored)
  if (result.outcome !== 'applied' || !read.isCertain) return result.outcome === 'unchanged'
  writeTree(doc, result.tree)
  return true
}

/** How a suggestion's passage reads: as `suggested`, as it was `before`, or as neither. `tree` is that of `doc`. */
export function wordingIn(
  doc: Y.Doc,
  tree: Tree,
  stored: StoredSuggestion,
): 'suggested' | 'before' | 'other' {
  const read = readChange(doc, tree.body, stored)
  // Nothing is left to find of a paragraph that was deleted as suggested.
  if (read === null) return stored.suggestion === '' ? 'suggested' : 'other'
  const [forth, back] = [{ ...read.change, isContested: false }, reversed(read.change)]
  // The merge of words is cheap, and nearly always enough.
  const ahead = applyChanges([forth], tree.body, tree.front).outcome
  if (ahead === 'unchanged') return 'suggested'
  const behind = applyChanges([back], tree.body, tree.front).outcome
  if (behind === 'unchanged') return 'before'
  // A split cannot always be made twice, but it can be undone.
  if (behind === 'applied' && ahead !== 'applied') return 'suggested'
  return applyAsSuggestion(forth, tree, stored).outcome === 'unchanged' ? 'suggested' : 'other'
}
