/**
 * What the editor and the comments' cards share about one open plan: the journal, where each thread is
 * in the text now, which thread is looked at, and the places of the comments being written.
 */
import type * as Y from 'yjs'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { lastActivity } from '#shared/record/attention.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import type { SuggestionObstacle } from '#shared/writing/merge/accept.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { isUnread, loadReadMarks, type ReadMarks, saveReadMarks } from '../../sync/record/readMarks.ts'
import { createObservable, type WritableObservable, type Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { newId } from '../../lib/newId.ts'
import type { AcceptTarget } from './acceptSuggestion.ts'
import { isEmptyComment, isNewCommentKey, isSamePassage, newDrafts, type NewKey } from './newComments.ts'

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
  /** By the id of a thread or conflict, or the key of a new comment; empty until the editor has looked. */
  places: WritableObservable<Places>
  active: WritableObservable<EventId | null>
  /** The active card, or else the new comment that was last asked for. */
  chosen: Observable<EventId | NewKey | null>
  /** The threads whose cards are in the page. The margin has only those near the screen, and a phone one. */
  shownCards: WritableObservable<ReadonlySet<string>>
  /** The card under the pointer. */
  pointed: WritableObservable<string | null>
  reveal: WritableObservable<Reveal>
  /** Whether a screen without a margin shows the active card. */
  isSheetOpen: WritableObservable<boolean>
  /** Starts a comment, or opens the unsent one that is on this very passage. */
  begin: (anchor: Anchor) => void
  /** Leaves the active card, and closes the forms in which nothing was written. */
  close: () => void
  /** Set by the editor. */
  selection: WritableObservable<TextSelection | null>
  /** Goes to the first comment that needs an answer. */
  answer: () => void
  /** Chooses the card of a thread, a conflict or a new comment. */
  open: (id: EventId | NewKey, how?: Reveal) => void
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
  const lastAsked = createObservable<NewKey | null>(null)
  const closeBlank = (kept?: string | null): void => {
    for (const draft of newDrafts(journal))
      if (draft.key !== kept && isEmptyComment(draft)) journal.drafts.discard(draft.key)
  }
  const ask = (id: EventId | NewKey | null, how: Reveal): void => {
    closeBlank(id)
    if (isNewCommentKey(id)) lastAsked.set(id)
    active.set(isNewCommentKey(id) ? null : id)
    reveal.set(how)
    isSheetOpen.set(true)
    asked.set(asked.get() + 1)
  }
  const readMarks = createObservable(loadReadMarks(user, session.plan))
  const activityOf = (thread: Thread): number =>
    lastActivity(thread, user, journal.state.get().consultation.answers.get(thread.id))
  return {
    journal,
    doc: session.doc,
    places: createObservable<Places>(new Map(), samePlaces),
    active,
    chosen: {
      get: () => {
        const keys = newDrafts(journal).map(({ key }) => key)
        return active.get() ?? keys.find((key) => key === lastAsked.get()) ?? keys.at(-1) ?? null
      },
      subscribe: (listener) => {
        const stops = [active, lastAsked, journal.drafts].map((source) => source.subscribe(listener))
        return () => stops.forEach((stop) => stop())
      },
    },
    shownCards: createObservable<ReadonlySet<string>>(new Set()),
    pointed: createObservable<string | null>(null),
    reveal,
    isSheetOpen,
    asked,
    obstacles: createObservable<ReadonlyMap<EventId, SuggestionObstacle | null>>(new Map()),
    readMarks,
    isUnread: (thread, marks = readMarks.get()) => isUnread(marks, thread.id, activityOf(thread)),
    markRead: (threads) => {
      const read = Object.fromEntries(threads.map((thread) => [thread.id, activityOf(thread)]))
      readMarks.set(saveReadMarks(user, session.plan, { ...readMarks.get(), ...read }))
    },
    begin: (anchor) => {
      const begun = newDrafts(journal).find((draft) => isSamePassage(draft.anchor, anchor))
      const key: NewKey = begun?.key ?? `new ${newId()}`
      if (begun === undefined) journal.keepDraft({ key, text: '', anchor })
      ask(key, 'both')
    },
    close: () => {
      closeBlank()
      active.set(null)
      reveal.set(null)
      isSheetOpen.set(false)
    },
    selection: createObservable<TextSelection | null>(null),
    answer: () => ask(null, 'unanswered'),
    open: (id, how = 'both') => ask(id, how),
  }
}
