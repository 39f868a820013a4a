import { strToU8, unzipSync, zipSync } from 'fflate'
import type * as Y from 'yjs'
import { type ReviewEvent, reviewItems } from '#shared/documents/review/review.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { decide } from '#shared/record/decide.ts'
import { PlanEventBody, type ProposedEvent } from '#shared/record/events.ts'
import { INITIAL_STATE, reducePending } from '#shared/record/reduce.ts'
import type { Role } from '#shared/record/roles.ts'
import { listThreads, suggestedText, type Thread } from '#shared/record/threads.ts'
import { applySuggestion, type SuggestionResult } from '#shared/writing/merge/accept.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { CLERK, PLAN, planDoc, QUESTION, questionAnchor } from '../fixtures/review/plan.ts'
import { readStamped } from './stamping.ts'
import { zipEntry } from './exporting.ts'
import { plainText } from './plainText.ts'

export const editPart = (
  bytes: Uint8Array,
  change: (xml: string) => string,
  path = 'word/document.xml',
): Uint8Array => zipSync({ ...unzipSync(bytes), [path]: strToU8(change(zipEntry(bytes, path))) })

/** A plan and its record, which validates events as the server does. */
export class ReviewedPlan {
  readonly doc: Y.Doc
  state = INITIAL_STATE

  constructor(doc = planDoc(), hasQuestion = true) {
    this.doc = doc
    if (!hasQuestion) return
    this.post({
      id: QUESTION.id,
      body: { kind: 'comment', anchor: questionAnchor(doc), text: QUESTION.text },
    })
  }

  get text(): string {
    return plainText(renderDocument(this.doc))
  }

  get threads(): Thread[] {
    return listThreads(this.state.threads)
  }

  get suggestions(): Thread[] {
    return this.threads.filter(suggestedText)
  }

  post({ id, body }: ProposedEvent, role: Role = 'member'): void {
    const parsed = PlanEventBody.parse(JSON.parse(JSON.stringify(body)))
    const refusal = decide(this.state, { author: CLERK, role, at: 0, body: parsed })
    if (refusal !== null) throw new Error(refusal)
    this.state = reducePending(this.state, CLERK, [{ id, body: parsed }])
  }

  import(bytes: Uint8Array): ReviewEvent[] {
    const file = readStamped(bytes, PLAN)
    if (file === null) throw new Error('no version')
    const events = [...reviewItems(file, this.doc, this.state)].flatMap((item) => item.events)
    for (const event of events) this.post(event)
    return events
  }

  acceptAll(threads = this.suggestions): SuggestionResult['outcome'][] {
    return threads.map((thread) => applySuggestion(this.doc, thread).outcome)
  }

  /** Edits the plan as a colleague would. */
  type(from: string, to: string): void {
    const { passages, pieces } = passagesOfDoc(this.doc)
    for (const [text, { passage }] of pieces) {
      const offset = passages[passage]?.text.indexOf(from) ?? -1
      if (offset >= 0) return text.applyDelta([{ retain: offset }, { delete: from.length }, { insert: to }])
    }
    throw new Error(`not in the plan: ${from}`)
  }
}
