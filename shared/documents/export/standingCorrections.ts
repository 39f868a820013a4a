/** A correction keeps the words that it is about, also once they are deleted. Only writers get those (RULES W20). */
import type * as Y from 'yjs'
import { correctableIn, type Reading, readBlock, readEntries } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { isFixAttribute } from '#shared/text/roots.ts'
import { reducedAttributes } from '#shared/upgrade/text/corrections/corrections.ts'

type Attributes = Readonly<Record<string, unknown>>

/** What each corrected block says by itself, by its id. */
function saidIn(doc: Y.Doc): Map<unknown, readonly Reading[]> {
  const { front, blocks } = blocksOfDoc(doc)
  const said = new Map<unknown, readonly Reading[]>()
  readPlan(front, blocks, (block, context) => {
    if (block.fix) said.set(block.id, correctableIn(block, readEntries(block, context).readings))
    return readBlock(block, context)
  })
  return said
}

/** Gives new values for those of a block's attributes that keep such words. */
export function standingCorrections(doc: Y.Doc): (attributes: Attributes) => Record<string, string> {
  let said: Map<unknown, readonly Reading[]> | undefined
  return (attributes) => {
    if (!Object.keys(attributes).some(isFixAttribute)) return {}
    said ??= saidIn(doc)
    return reducedAttributes(attributes, said.get(attributes['id']) ?? [])
  }
}
