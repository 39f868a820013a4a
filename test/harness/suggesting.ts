import { expect } from 'vitest'
import type * as Y from 'yjs'
import { writePlanDocx } from '#shared/documents/export/docx/planDocx.ts'
import { type SuggestingDraft, draftEvents } from '#shared/documents/review/draft.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { CLERK, PLAN } from '../fixtures/review/plan.ts'
import { zipEntry } from './exporting.ts'
import { fork } from './merge/replicas.ts'
import { PolishedPlan } from './polish.ts'
import { testSealing } from './stamping.ts'
import { editPart, ReviewedPlan } from './wordReview.ts'

/** What a draft can change: its lines of text. Typed numbers follow from their order. */
export const linesOf = (body: readonly Node[]): string[] =>
  leavesOf(body).flatMap(({ text }) => text.replace(/^\d+、/u, '').trim() || [])

/** A plan, and a delegate's private copy of it. */
export class SuggestedPlan extends ReviewedPlan {
  readonly draft: SuggestingDraft

  constructor(doc: Y.Doc, draft?: SuggestingDraft) {
    super(doc, false)
    this.draft = draft ?? { id: 'draft', base: readTree(doc).body, doc: fork(2, doc) }
  }

  get lines(): string[] {
    return linesOf(readTree(this.doc).body)
  }

  submit(): void {
    for (const event of draftEvents(this.draft, this.doc, this.state, CLERK)) this.post(event, 'delegate')
  }
}

const exported = (doc: Y.Doc): Promise<Uint8Array> =>
  writePlanDocx({ id: PLAN, sealing: testSealing() }, doc, renderDocument(doc), {})

/** Each makes the suggestions on `doc` that lead to `wanted`. */
export const SOURCES = {
  建议模式: (doc: Y.Doc, wanted: Y.Doc): ReviewedPlan => {
    const plan = new SuggestedPlan(doc, { id: 'draft', base: readTree(doc).body, doc: wanted })
    plan.submit()
    return plan
  },
  /** Imported twice, which must add nothing. */
  Word: async (doc: Y.Doc, wanted: Y.Doc): Promise<ReviewedPlan> => {
    const plan = new ReviewedPlan(doc, false)
    const reviewed = zipEntry(await exported(wanted), 'word/document.xml')
    const file = editPart(await exported(doc), () => reviewed)
    plan.import(file)
    expect(plan.import(file)).toEqual([])
    return plan
  },
  paste: (doc: Y.Doc, wanted: Y.Doc): ReviewedPlan => {
    const plan = new PolishedPlan(doc)
    plan.paste(new PolishedPlan(wanted).lines)
    return plan
  },
}
