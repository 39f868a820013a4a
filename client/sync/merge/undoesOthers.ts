/** Checks an edit that is offered after a restore against the two histories, whatever base it was derived from. */
import * as Y from 'yjs'
import { type Conflict, describe } from '#shared/text/merge/merging/conflict.ts'
import { phrasesNotIn, spaced } from '#shared/text/merge/applying/phrases.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { firstItem, structsSince } from '#shared/text/yjsInternals.ts'
import { editBetween } from '#shared/writing/fields/entry.ts'

/** The texts of `doc` as far as `other` has received them too, with deleted characters, and what it shows besides. */
function splitText(doc: Y.Doc, other: Y.Doc): { shared: string; own: string } {
  const texts = new Set(
    structsSince(doc).flatMap((struct) =>
      struct instanceof Y.Item && struct.parent instanceof Y.XmlText ? [struct.parent] : [],
    ),
  )
  let [shared, own] = ['', '']
  for (const text of texts) {
    for (let item = firstItem(text); item !== null; item = item.right) {
      if (!(item.content instanceof Y.ContentString)) continue
      const received = Math.max(0, Y.getState(other.store, item.id.client) - item.id.clock)
      shared += item.content.str.slice(0, received)
      if (!item.deleted) own += item.content.str.slice(received)
    }
    shared += '\n'
    own += '\n'
  }
  return { shared, own }
}

/**
 * Tests whether a change adds a phrase that the server had too, and has deleted or holds elsewhere. If the device has it
 * twice, it was copied or typed again. `ours` must keep its deleted content.
 */
export function undoesOthers(
  ours: Y.Doc,
  current: Y.Doc,
  own: Tree,
  now: Tree,
): (change: StoredChange) => boolean {
  // Deleted characters stand among the others, so this text has no word boundaries.
  const shared = splitText(ours, current).shared.replaceAll(' ', '')
  const [mine, text] = [spaced(describe(own.body)), spaced(describe(now.body))]
  const isOld = (phrase: string): boolean =>
    shared.includes(phrase.replaceAll(' ', '')) && (!text.includes(phrase) || mine.split(phrase).length === 2)
  return ({ from, to }) => phrasesNotIn(describe(to), describe(from)).some(isOld)
}

/**
 * Whether a clash is a deletion of words that a restore has since removed, against new words in their place.
 * Their writer never saw the deleted ones, so she did not reword them. `base` is the state before the deletion.
 */
export function deletesUnrelated(edit: Conflict, base: Y.Doc, current: Y.Doc): boolean {
  if (edit.kind !== 'text') return false
  // A clash has whole tokens, so all three versions may have the 元 of a deleted figure.
  const [deleted, typed] = [editBetween(edit.ours, edit.base), editBetween(edit.ours, edit.theirs)]
  if (deleted.from < deleted.to || typed.from < typed.to || typed.text.includes(deleted.text)) return false
  return (
    splitText(base, current).own.includes(deleted.text) && splitText(current, base).own.includes(typed.text)
  )
}
