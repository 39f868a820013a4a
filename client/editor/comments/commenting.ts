/**
 * What the editor and the comments' cards share about one open plan: the journal, where each thread is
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

/** The id of a thread's card, to which its marked words point. */
export const cardId = (thread: string): string => `comment-${thread}`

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

/**
 * What is still to be done for the active card: scroll to it, focus it, or both. `unanswered` first makes the first
 * unanswered thread the active one.
 */
type Reveal = 'scroll' | 'focus' | 'both' | 'unanswered' | null

export type Commenting = {
  journal: Journal
  doc: Y.Doc
  /** By the id of a thread or conflict, and NEW for the comment being written; empty until the editor has looked. */
  places: WritableObservable<Places>
  active: WritableObservable<EventId | null>
  /** The card under the pointer. */
  pointed: WritableObservable<string | null>
  reveal: WritableObservable<Reveal>
  /** Whether a screen without a margin shows the active card. */
  isSheetOpen: WritableObservable<boolean>
  /** Starts a comment, or moves the one being written to this place, words and all. */
  begin: (anchor: Anchor) => void
  /** Leaves the active card, and closes the form if nothing was written in it. */
  close: () => void
  /** Set by the editor. */
  selection: WritableObservable<TextSelection | null>
  /** Goes to the first comment that needs an answer. */
  answer: () => void
  /** Makes a thread or a conflict the active card. */
  open: (id: EventId, how?: Reveal) => void
  /** Counts up whenever a card or the form is asked for. */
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
  const reveal = createObservable<Reveal>(null)
  const isSheetOpen = createObservable(false)
  const ask = (id: EventId | null, how: Reveal): void => {
    active.set(id)
    reveal.set(how)
    isSheetOpen.set(true)
    asked.set(asked.get() + 1)
  }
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
    pointed: createObservable<string | null>(null),
    reveal,
    isSheetOpen,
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
      ask(null, 'both')
    },
    close: () => {
      closeBlank()
      active.set(null)
      reveal.set(null)
      isSheetOpen.set(false)
    },
    selection: createObservable<TextSelection | null>(null),
    answer: () => {
      closeBlank()
      ask(null, 'unanswered')
    },
    open: (id, how = 'both') => {
      closeBlank()
      ask(id, how)
    },
  }
}
