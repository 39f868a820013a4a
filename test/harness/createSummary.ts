import * as Y from 'yjs'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { PlanCreated, type PlanRow } from '#shared/wire/api.ts'
import { testId } from './ids.ts'
import { YEAR_PLAN } from './progress.ts'
import { newId, type Visitor } from './testApp.ts'

/** With a plan's text, which has goals and items that a summary must not get. */
export async function createSummary(author: Visitor, summary: SummaryRef): Promise<PlanRow> {
  const { front, blocks } = readSource(YEAR_PLAN, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, { ...front, summary }, blocks)
  const first = Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
  return (await author.send('POST', '/plans', { id: newId(), first })).as(PlanCreated).plan
}
