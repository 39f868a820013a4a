/** Encodes a replica for those who may not read History (RULES W20). A replica has already dropped deleted content. */
import * as Y from 'yjs'
import { BODY, FRONT, isFixAttribute } from '#shared/text/roots.ts'
import { BLANK_KEY, writersEntriesOf } from '#shared/text/writersEntries.ts'
import {
  attributeItems,
  emptyLinks,
  mapItems,
  withBlankItems,
  withAttributeValues,
} from '#shared/text/yjsInternals.ts'
import { scanUpdate } from '../validate/scanUpdate.ts'

const keyOf = ({ client, clock }: Y.ID): string => `${BLANK_KEY}${client}.${clock}`

/** Values for the corrections that a state vector lacks, where the stored ones keep former words. */
async function standingValues(doc: Y.Doc, vector: Uint8Array): Promise<Map<Y.Item, string>> {
  const known = Y.decodeStateVector(vector)
  const lacking = doc
    .getXmlFragment(BODY)
    .toArray()
    .flatMap((block) =>
      block instanceof Y.XmlElement
        ? attributeItems(block, isFixAttribute).map(([name, item]) => ({ block, name, item }))
        : [],
    )
    .filter(({ item: { id } }) => id.clock >= (known.get(id.client) ?? 0))
  if (lacking.length === 0) return new Map()
  // Few plans have corrections, and the reader is slow to load.
  const { standingCorrections } = await import('#shared/documents/export/standingCorrections.ts')
  const reduce = standingCorrections(doc)
  return new Map(
    lacking.flatMap(({ block, name, item }) => {
      const value = reduce(block.getAttributes())[name]
      return value === undefined ? [] : [[item, value]]
    }),
  )
}

/**
 * What a state vector lacks. Writers' entries are blank rather than deleted, and each has a key of its own: a
 * deletion that only the receiver knows would come back as her edit.
 */
export async function presentState(doc: Y.Doc, vector: Uint8Array): Promise<Uint8Array> {
  const values = await standingValues(doc, vector)
  const items = [...mapItems(doc.getMap(FRONT), writersEntriesOf(doc)), ...emptyLinks(doc)]
  return withBlankItems(items, keyOf, () =>
    withAttributeValues(values, () => Y.encodeStateAsUpdate(doc, vector)),
  )
}

function withoutDeleteSet(update: Uint8Array): Uint8Array {
  const end = scanUpdate(update, { struct: () => undefined, deletion: () => undefined })
  const cut = update.slice(0, end + 1)
  cut[end] = 0
  return cut
}

/** One update in place of the replica's latest `updates`. It has only their deletions, not the whole history's. */
export async function mergedPresentUpdate(doc: Y.Doc, updates: readonly Uint8Array[]): Promise<Uint8Array> {
  const now = Y.encodeStateVector(doc)
  const before = Y.decodeStateVector(now)
  for (const update of updates)
    for (const [client, from] of Y.parseUpdateMeta(update).from)
      before.set(client, Math.min(from, before.get(client) ?? from))
  const written = withoutDeleteSet(await presentState(doc, Y.encodeStateVector(before)))
  return Y.mergeUpdates([written, ...updates.map((update) => Y.diffUpdate(update, now))])
}
