/** Checks an edit that is offered after a restore against the two histories, whatever base it was derived from. */
import * as Y from 'yjs'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { phrasesNotIn, spaced } from '#shared/text/merge/applying/phrases.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { firstItem } from '#shared/text/yjsInternals.ts'

/** Each text as far as `other` has received it too, with its deleted characters. */
function sharedText(doc: Y.Doc, other: Y.Doc): string {
  const texts = new Set(
    [...doc.store.clients.values()]
      .flat()
      .flatMap((struct) =>
        struct instanceof Y.Item && struct.parent instanceof Y.XmlText ? [struct.parent] : [],
      ),
  )
  let all = ''
  for (const text of texts) {
    for (let item = firstItem(text); item !== null; item = item.right)
      if (item.content instanceof Y.ContentString)
        all += item.content.str.slice(0, Math.max(0, Y.getState(other.store, item.id.client) - item.id.clock))
    all += '\n'
  }
  return all
}

/**
 * Tests whether a change adds a phrase that the server had too, and has deleted or holds elsewhere. If the device has it
 * twice, it was copied or typed again. `ours` must keep its deleted content.
 */
export function undoesOthers(ours: Y.Doc, current: Y.Doc, own: Tree, now: Tree): (change: Change) => boolean {
  // Deleted characters stand among the others, so this text has no word boundaries.
  const shared = sharedText(ours, current).replaceAll(' ', '')
  const [mine, text] = [spaced(describe(own.body)), spaced(describe(now.body))]
  const isOld = (phrase: string): boolean =>
    shared.includes(phrase.replaceAll(' ', '')) && (!text.includes(phrase) || mine.split(phrase).length === 2)
  return ({ from, to }) => phrasesNotIn(describe(to), describe(from)).some(isOld)
}
