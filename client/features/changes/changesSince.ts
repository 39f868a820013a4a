import { toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import type { FieldChange } from '#shared/documents/fieldChanges/compareFields.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { compareTexts } from '../history/compareTexts.ts'
import { fieldChanges } from '../fieldChanges/fieldChanges.ts'
import type { Visit } from './lastSeen.ts'

export type BlockChange = { change: BlockDifference; fields: FieldChange[] }

/** A month's heading is stored on its first item, so it passes to another when that item moves. */
const withoutHeading = (block: Block): Block => ({ ...block, monthHeading: null })

export const isChanged = ({ change, fields }: BlockChange): boolean =>
  change.kind !== 'same' || fields.length > 0

/** Every block with how its words and data differ from a visit, in text order. */
export function changesSince(visit: Pick<Visit, 'front' | 'blocks' | 'vector'>, doc: Y.Doc): BlockChange[] {
  const [front, blocks] = [frontOf(doc), blocksWithImages(doc)]
  const fieldsOf = fieldChanges(readPlan(visit.front, visit.blocks), readPlan(front, blocks), {
    withNew: true,
  })
  const changes = compareTexts(
    visit.blocks.map(withoutHeading),
    blocks.map(withoutHeading),
    doc,
    visit.vector,
  )
  return changes.map((change) => ({ change, fields: fieldsOf(change) }))
}

/** The text of a visit. Without a stored state it lacks inline formats. */
export function visitedText({ state, front, blocks }: Visit): Y.Doc {
  const doc = new Y.Doc()
  if (state === undefined) writeBlocks(doc, front, blocks)
  else Y.applyUpdate(doc, state)
  return doc
}

/** What the device had of the log at a visit. */
export const seenAt = (visit: Visit): string | undefined =>
  visit.state && toBase64(Y.encodeSnapshot(Y.snapshot(visitedText(visit))))
