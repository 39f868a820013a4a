/**
 * What the editor and the comments panel share about one open plan: the journal, where each thread is
 * in the text now, which thread is looked at, and the place of a comment being written.
 */
import type * as Y from 'yjs'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { lastActivity } from '#shared/record/attention.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import type { Obstacle } from '#shared/writing/merge/accept.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { isUnread, loadReadMarks, type ReadMarks, saveReadMarks } from '../../sync/record/readMarks.ts'
import { createObservable, type WritableObservable, type Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { Draft } from '../../sync/record/recordStore.ts'
import type { AcceptTarget } from './acceptSuggestion.ts'

/** The key of a comment that is being written, beside the ids of threads. */
export const NEW = 'new'

/** Whether nothing was written in a draft. */
export const isBlank = ({ text, suggestion, anchor }: Draft): boolean =>
  text === '' && (suggestion === undefined || suggestion === anchor?.quote)

/** Where the user is in the text. */
export type TextSelection = {
  /** An anchor on the selected words, if any. */
  words: () => Anchor | null
  /** The id of the top-level block with the cursor. */
  block: () => string | undefined
  /** The id of the nearest section heading at or above the cursor. */
  heading: () => string | undefined
}

export type Commenting = {
  journal: Journal
  doc: Y.Doc
  /** By thread id, and NEW for the comment being written; empty until the editor has looked. */
  places: WritableObservable<Places>
  active: WritableObservable<EventId | null>
  /** Starts a comment, or moves the one being written to this place, words and all. */
  begin: (anchor: Anchor) => void
  /** Closes the form if nothing was written in it. A heading's button opens it also for one who came to read. */
  closeBlank: () => void
  /** Set by the editor. */
  selection: WritableObservable<TextSelection | null>
  /** Counts the requests to answer the open comments one by one; 0 when the user is not doing so. */
  answering: WritableObservable<number>
  /** Opens the panel for that. */
  answer: () => void
  /** Looks at a thread. */
  open: (thread: EventId) => void
  /** Counts up whenever the panel is asked for, by a click in the text or a new comment. */
  asked: Observable<number>
  obstacles: NonNullable<AcceptTarget['obstacles']>
  readMarks: Observable<ReadMarks>
  isUnread: (thread: Thread, marks?: ReadMarks) => boolean
  markRead: (threads: readonly Thread[]) => void
}

type Places = ReadonlyMap<string, ResolvedAnchor>

const samePlaces = (a: Places, b: Places): boolean =>
  a.size === b.size && [...a].every(([id, place]) => b.get(id) === place)

export function openCommenting(session: PlanSession, user: UserId): Commenting {
  const { journal } = session
  const active = createObservable<EventId | null>(null)
  const asked = createObservable(0)
  const answering = createObservable(0)
  const readMarks = createObservable(loadReadMarks(user, session.plan))
  const activityOf = (thread: Thread): number =>
    lastActivity(thread, user, journal.state.get().consultation.answers.get(thread.id))
  const closeBlank = (): void => {
    const draft = journal.drafts.get().get(NEW)
    if (draft !== undefined && isBlank(draft)) journal.keepDraft({ key: NEW, text: '', anchor: null })
  }
  return {
    journal,
    doc: session.doc,
    places: createObservable<Places>(new Map(), samePlaces),
    active,
    asked,
    obstacles: createObservable<ReadonlyMap<EventId, Obstacle | null>>(new Map()),
    readMarks,
    isUnread: (thread, marks = readMarks.get()) => isUnread(marks, thread.id, activityOf(thread)),
    markRead: (threads) => {
      const read = Object.fromEntries(threads.map((thread) => [thread.id, activityOf(thread)]))
      readMarks.set(saveReadMarks(user, session.plan, { ...readMarks.get(), ...read }))
    },
    begin: (anchor) => {
      const draft = journal.drafts.get().get(NEW)
      const suggestion = draft?.suggestion === draft?.anchor?.quote ? undefined : draft?.suggestion
      journal.keepDraft({ key: NEW, text: draft?.text ?? '', anchor, suggestion, audience: draft?.audience })
      answering.set(0)
      active.set(null)
      asked.set(asked.get() + 1)
    },
    closeBlank,
    selection: createObservable<TextSelection | null>(null),
    answering,
    answer: () => {
      closeBlank()
      active.set(null)
      answering.set(answering.get() + 1)
      asked.set(asked.get() + 1)
    },
    open: (thread) => {
      closeBlank()
      active.set(thread)
      asked.set(asked.get() + 1)
    },
  }
}
