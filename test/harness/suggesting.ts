import type * as Y from 'yjs'
import { type Draft, draftEvents, linesOf } from '#shared/documents/review/draft.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { CLERK } from '../fixtures/review/plan.ts'
import { fork } from './merge/replicas.ts'
import { ReviewedPlan } from './wordReview.ts'

/** A plan, and a delegate's private copy of it. */
export class SuggestedPlan extends ReviewedPlan {
  readonly draft: Draft

  constructor(doc: Y.Doc) {
    super(doc, false)
    this.draft = { id: 'draft', base: readTree(doc).body, doc: fork(2, doc) }
  }

  get lines(): string[] {
    return linesOf(readTree(this.doc).body)
  }

  submit(): void {
    for (const event of draftEvents(this.draft, this.doc, this.state, CLERK)) this.post(event, 'delegate')
  }
}
