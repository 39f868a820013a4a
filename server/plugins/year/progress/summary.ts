import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import { markDraftedFrom } from '#shared/text/draftedFrom.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import { loadProgress } from './loadProgress.ts'

/** Drafts a summary from the stored reports and answers, without saving it. Null unless `plan` is an adopted plan. */
export async function draftSummaryDoc(
  store: Store,
  plan: PlanId,
  kind: SummaryKind,
  today: string,
  changed: SummaryAnswers = {},
): Promise<Y.Doc | null> {
  const progress = await loadProgress(store, plan)
  if (progress === null) return null
  const { root } = progress.baseline
  const record = await store.plans.find(root)
  const { summaryAnswers } = await readRecordState(store, root)
  const { front, blocks, draftedFrom } = draftSummary(progress, kind, today, {
    answers: { ...summaryAnswers[kind], ...changed },
    committee: record ? await store.committees.nameOf(record.committee) : '',
  })
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  markDraftedFrom(doc, draftedFrom)
  return doc
}
