/** Encodes a replica for those who may not read History (RULES W20). A replica has already dropped deleted content. */
import * as Y from 'yjs'
import { FRONT } from '#shared/text/roots.ts'
import { BLANK_KEY, writersEntriesOf } from '#shared/text/writersEntries.ts'
import { emptyLinks, mapItems, withBlankItems } from '#shared/text/yjsInternals.ts'
import { scanUpdate } from '../validate/scanUpdate.ts'

const keyOf = ({ client, clock }: Y.ID): string => `${BLANK_KEY}${client}.${clock}`

/**
 * What a state vector lacks. Writers' entries are blank rather than deleted, and each has a key of its own: a
 * deletion that only the receiver knows would come back as her edit.
 */
export function presentState(doc: Y.Doc, vector: Uint8Array): Uint8Array {
  const items = [...mapItems(doc.getMap(FRONT), writersEntriesOf(doc)), ...emptyLinks(doc)]
  return withBlankItems(items, keyOf, () => Y.encodeStateAsUpdate(doc, vector))
}

function withoutDeleteSet(update: Uint8Array): Uint8Array {
  const end = scanUpdate(update, { struct: () => undefined, deletion: () => undefined })
  const cut = update.slice(0, end + 1)
  cut[end] = 0
  return cut
}

/** One update in place of the replica's latest `updates`. It has only their deletions, not the whole history's. */
export function presentChange(doc: Y.Doc, updates: readonly Uint8Array[]): Uint8Array {
  const now = Y.encodeStateVector(doc)
  const before = Y.decodeStateVector(now)
  for (const update of updates)
    for (const [client, from] of Y.parseUpdateMeta(update).from)
      before.set(client, Math.min(from, before.get(client) ?? from))
  const written = withoutDeleteSet(presentState(doc, Y.encodeStateVector(before)))
  return Y.mergeUpdates([written, ...updates.map((update) => Y.diffUpdate(update, now))])
}
