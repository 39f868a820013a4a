import * as Y from 'yjs'
import type { CorrectedBlock } from '#shared/upgrade/text/corrections/steps.ts'
import { correctable } from '../../../correcting.ts'
import { releasedJson } from '../../../released.ts'

/** Drafts with corrections, each with its corrected rows and the blocks in which one has lapsed. */
export function correctedDrafts(): { doc: Y.Doc; rows: object[]; lapsed: string[] }[] {
  const drafts: { update: string; rows: object[]; lapsed: string[] }[] = releasedJson(
    'c2f5698',
    'corrections.json',
  )
  return drafts.map(({ update, ...expected }) => {
    const doc = new Y.Doc()
    Y.applyUpdate(doc, Buffer.from(update, 'base64'))
    return { doc, ...expected }
  })
}

export const samples = (): CorrectedBlock[] =>
  correctedDrafts()
    .flatMap(({ doc }) => correctable(doc))
    .map((block) => ({ attributes: block.getAttributes(), said: [], corrections: [] }))
