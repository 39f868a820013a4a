/** A correction keeps the words that it is about, also once they are deleted. Only writers get those (RULES W20). */
import type * as Y from 'yjs'
import { type Said, standingFix } from '#shared/plan/decisions/fix.ts'
import { fixIn, reducedAttributes } from '#shared/plan/decisions/fixAttributes.ts'
import { readBlock, readEntries } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { isFixAttribute } from '#shared/text/roots.ts'

type Attributes = Readonly<Record<string, unknown>>

/** What each corrected block says by itself, by its id. */
function saidIn(doc: Y.Doc): Map<unknown, readonly Said[]> {
  const { front, blocks } = blocksOfDoc(doc)
  const said = new Map<unknown, readonly Said[]>()
  readPlan(front, blocks, (block, context) => {
    if (block.fix) {
      const { goals, monthly } = readEntries(block, context).readings
      said.set(block.id, block.kind === 'goal' ? goals : monthly.filter(({ source }) => source === 'block'))
    }
    return readBlock(block, context)
  })
  return said
}

/** Gives new values for those of a block's attributes that keep such words. The block reads the same with them. */
export function standingCorrections(doc: Y.Doc): (attributes: Attributes) => Record<string, string> {
  let said: Map<unknown, readonly Said[]> | undefined
  return (attributes) => {
    if (!Object.keys(attributes).some(isFixAttribute)) return {}
    said ??= saidIn(doc)
    return reducedAttributes(attributes, standingFix(fixIn(attributes), said.get(attributes['id']) ?? []))
  }
}
