import * as Y from 'yjs'
import { planScope } from '../../../server/store/record/journal.ts'
import type { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { EventId, type PlanId } from '#shared/plan/ids.ts'
import { PlanEventBody } from '#shared/record/events.ts'
import { figureIn, wordsIn } from './planText.ts'
import { namesIn, NOTHING, shows, type View, viewOf } from './view.ts'

/** What the server has committed in one epoch. It is read from the tables, so it does not depend on the relay. */
export class ServerContent {
  view = NOTHING
  /** Every word, row and value that the text has had. */
  readonly marks = new Set<string>()
  /** The updates that the monitor has yet to check. `returned` has the words and rows that one brings back. */
  readonly unchecked: { before: View; after: View; returned: string[] }[] = []
  /** Every figure that the text has had. */
  readonly figures = new Set<string>()
  /** Who sent each word first, in the text or in a comment. */
  readonly senders = new Map<string, unknown>()
  /** The number of events, erased ones included. */
  length = 0
  readonly events: PlanEventBody[] = []
  /** The comments and conflicts that nobody has settled. A ballot cannot open while there are any. */
  readonly unsettled = new Map<EventId, PlanEventBody>()
  private readonly doc = new Y.Doc()
  private logSeq = 0
  private journalSeq = 0

  get text(): string {
    return this.view.text
  }

  read(db: SqliteConnection, plan: PlanId): void {
    const updates = 'SELECT seq, author, body FROM log WHERE plan = ? AND seq > ? ORDER BY seq'
    for (const { seq, author, body } of db.all(updates, plan, this.logSeq)) {
      this.logSeq = Number(seq)
      Y.applyUpdate(this.doc, body as Uint8Array)
      this.noteView(viewOf(this.doc))
      this.figures.add(figureIn(this.text))
      this.noteSender(this.text, author)
    }
    const events = 'SELECT seq, event, author, body FROM journal WHERE scope = ? AND seq > ? ORDER BY seq'
    for (const { seq, event, author, body } of db.all(events, planScope(plan), this.journalSeq)) {
      this.journalSeq = Number(seq)
      this.length += 1
      // An erased event has no body.
      if (typeof body === 'string')
        this.noteEvent(EventId.parse(event), author, PlanEventBody.parse(JSON.parse(body)))
    }
  }

  private noteView(after: View): void {
    const before = this.view
    const returned = namesIn(after).filter((name) => this.marks.has(name) && !shows(before, name))
    this.unchecked.push({ before, after, returned })
    for (const mark of [...wordsIn(after.text), ...after.table.facts]) this.marks.add(mark)
    this.view = after
  }

  private noteSender(text: string, sender: unknown): void {
    for (const word of wordsIn(text)) if (!this.senders.has(word)) this.senders.set(word, sender)
  }

  private noteEvent(id: EventId, author: unknown, body: PlanEventBody): void {
    if (body.kind === 'comment') this.noteSender(body.text, author)
    this.events.push(body)
    if (body.kind === 'comment' || body.kind === 'conflict-opened') this.unsettled.set(id, body)
    else if (body.kind === 'resolve') this.unsettled.delete(body.thread)
    else if (body.kind === 'conflict-decided' || body.kind === 'erase') this.unsettled.delete(body.event)
  }
}
