import { castDraft, type Draft } from 'immer'
import { z } from 'zod'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { startOfText } from '#shared/plan/compare/splitTokens.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { changedMonths, movedBy, patchText } from '#shared/text/merge/applying/patchText.ts'
import { isPlainPatch, WordingBase } from '#shared/text/merge/applying/plainPatch.ts'
import { StoredChange } from '#shared/text/merge/storedChange.ts'
import { shownWording } from '#shared/text/suggestion.ts'
import { checkDeadline, OmitsReplies } from './consultation.ts'
import { mayComment, mayResolve, mayWrite } from './permissions.ts'
import { type BodyOf, checkPermission, type PlanState, type Proposal, type Subject } from './subject.ts'
import {
  isOwnUnanswered,
  keptByErasure,
  outcomeOfResolving,
  settleThread,
  type ThreadOutcome,
} from './threadOutcomes.ts'
import { seesThread } from './visibility.ts'

export const CommentText = z.string().trim().min(1).max(MAX_COMMENT_LENGTH)

export const MAX_MENTIONS = 100
/** Bounds the work of one erasure. */
const MAX_COMMENT_EDITS = 100

/** Empty only beside a suggested wording. */
const OptionalText = z.string().trim().max(MAX_COMMENT_LENGTH)
const mentions = z.array(UserId).max(MAX_MENTIONS).optional()

export const MAX_FACT_CHANGES = 20
export const MAX_FACT_LENGTH = 80

/** A figure, date, name or title that a suggestion changes. One side is empty if it is added or dropped. */
const FactChange = z.object({
  before: z.string().max(MAX_FACT_LENGTH),
  after: z.string().max(MAX_FACT_LENGTH),
})
export type FactChange = z.infer<typeof FactChange>

/** Marks a remark as the result of a comparison: with a Word file, unless it has an `origin`. */
const WordSource = z.object({
  /** As the file names them, unverified; '' if it does not. */
  author: z.string().max(MAX_NAME_LENGTH),
  /** The suggestion replaces text that was changed after the export. */
  contested: z.boolean().optional(),
  origin: z.enum(['paste', 'redraft']).optional(),
  /** The first of them, in pasted text. */
  facts: z.array(FactChange).max(MAX_FACT_CHANGES).optional(),
})
export type WordSource = z.infer<typeof WordSource>
const word = WordSource.optional()

/** On a reply or an edit: it was written for an internal thread, and is refused if that has been opened since. */
const internal = z.boolean().optional()

/** Marks a suggestion as typed in 建议模式. `contested`: it replaces text that a colleague changed meanwhile. */
const FromDraft = z.object({ contested: z.boolean().optional() })

export const CommentFields = z.object({
  kind: z.literal('comment'),
  anchor: Anchor,
  text: OptionalText,
  mentions,
  /** Replaces the quote; empty to delete it. It cannot be edited, so what is accepted is what was shown. */
  suggestion: z
    .string()
    .max(MAX_COMMENT_LENGTH)
    .regex(/^[^\r\n]*$/)
    .optional(),
  /** The text that `suggestion` was made on. Without it, the place is found from the anchor. */
  base: WordingBase.optional(),
  /** A suggestion that adds, removes, moves or replaces whole blocks. */
  patch: StoredChange.optional(),
  word,
  fromDraft: FromDraft.optional(),
  internal: z
    .boolean()
    .optional()
    .describe(
      'Keeps the thread among the chair and members. For a `chair` or `member` token, it is the default outside a consultation.',
    ),
  /** Whether guests get it. If absent, that depends on the stage at which it arrives. */
  guests: z.boolean().optional(),
})

const ThreadEvent = z.discriminatedUnion('kind', [
  CommentFields.refine(({ text, suggestion, patch }) => text !== '' || (suggestion ?? patch) !== undefined, {
    path: ['text'],
    error: 'Can be empty only with `suggestion` or `patch`',
  })
    .refine(({ suggestion, base }) => base === undefined || suggestion !== undefined, {
      path: ['base'],
      error: 'Needs `suggestion`',
    })
    .refine(
      ({ anchor, suggestion, patch }) =>
        suggestion === undefined ||
        (patch === undefined && canSuggestOn(anchor) && suggestion !== anchor.quote),
      {
        path: ['suggestion'],
        error: 'Must change words that the anchor selects in one paragraph, without `patch`',
      },
    ),
  z.object({ kind: z.literal('reply'), thread: EventId, text: CommentText, mentions, word, internal }),
  z.object({ kind: z.literal('comment-edited'), event: EventId, text: CommentText, mentions, internal }),
  z.object({ kind: z.literal('suggestion-accepted'), thread: EventId, omitsReplies: OmitsReplies }),
  z.object({
    kind: z.literal('resolve'),
    thread: EventId,
    declines: z
      .literal(true)
      .optional()
      .describe('Set by the server when the chair or a member resolves a suggestion, which declines it.'),
  }),
  z.object({
    kind: z.literal('reopen'),
    thread: EventId,
    tookBack: z.literal(true).optional().describe('The caller took the accepted wording out of the text.'),
  }),
])

/** A suggestion replaces words within one paragraph. */
export const canSuggestOn = ({ from, to, quote }: Anchor): boolean =>
  from !== null && to !== null && quote !== '' && !quote.includes('\n')

/** A comment or reply. `text` is null once erased; `at` is null while it is in the outbox. */
export type Remark = {
  id: EventId
  author: UserId
  at: number | null
  text: string | null
  mentions?: UserId[]
  word?: WordSource
  /** The latest edit. */
  edited?: { at: number | null }
}

/** A comment and its replies. Erasing the comment also erases its anchor. */
export type Thread = Remark & {
  anchor: Anchor | null
  replies: Remark[]
  resolved: boolean
  suggestion?: string
  base?: WordingBase
  patch?: StoredChange
  fromDraft?: z.infer<typeof FromDraft>
  /** The first acceptance of the suggestion. Reopening clears it. */
  accepted?: { author: UserId; at: number | null }
  /** The suggestion was written into the text, and has not been taken back. */
  applied?: true
  /** Absent while it is open, and if its author merely withdrew it. */
  outcome?: ThreadOutcome
  /** Only the chair and members get it, and it is in no paper or count. */
  internal?: true
  /** When its author opened it to everybody. */
  opened?: { at: number | null }
}

/** What a comment suggests, for display. `movesBelow` is the line above a move's new place. */
export type SuggestedText = {
  before: string
  after: string
  movesBelow?: string
  months?: ReturnType<typeof changedMonths>
}

/** Null for a plain comment. */
export function suggestedText({
  anchor,
  suggestion,
  patch,
}: Pick<Thread, 'anchor' | 'suggestion' | 'patch'>): SuggestedText | null {
  if (patch !== undefined && movedBy(patch).length > 0) {
    const months = changedMonths(patch)
    return {
      ...patchText(patch),
      movesBelow: startOfText(anchor?.quote ?? '', 20),
      ...(months && { months }),
    }
  }
  if (patch !== undefined) return patchText(patch)
  if (suggestion === undefined) return null
  return anchor === null ? { before: '', after: suggestion } : shownWording(anchor, suggestion)
}

/** The words that a thread is about. A move is anchored on its new place, and a wording may quote part of a figure. */
export function quoteOf(thread: Pick<Thread, 'anchor' | 'suggestion' | 'patch'>): string {
  const text = thread.patch && movedBy(thread.patch).length === 0 ? null : suggestedText(thread)
  return text?.before ?? thread.anchor?.quote ?? ''
}

export type Threads = {
  /** Includes placeholders for erased events. Read it through `listThreads` and `findThread`. */
  byId: ReadonlyMap<EventId, Thread>
  threadOfReply: ReadonlyMap<EventId, EventId>
  /** The ids of each remark's edits, which the server erases with it. */
  editsOf: ReadonlyMap<EventId, readonly EventId[]>
}

const isVisible = (thread: Thread): boolean =>
  thread.text !== null || thread.replies.length > 0 || (thread.resolved && thread.outcome !== undefined)

/** Oldest first. An erased comment is listed only while it has replies or an answer. */
export const listThreads = ({ byId }: Threads): Thread[] => [...byId.values()].filter(isVisible)

export function findThread({ byId }: Threads, id: EventId): Thread | null {
  const thread = byId.get(id)
  return thread !== undefined && isVisible(thread) ? thread : null
}

/** Only writers import, and send a patch that can change more than its redline shows. */
const needsWriter = ({
  patch,
  fromDraft,
  word,
  internal,
}: Extract<z.infer<typeof ThreadEvent>, { kind: 'comment' }>): boolean =>
  Boolean(word || internal || (patch && !(fromDraft && isPlainPatch(patch))))

/** Builds the rule for an event that refers to a thread. */
const decideOnThread =
  (may: typeof mayResolve) =>
  (state: PlanState, { author, role, guest, body }: Proposal<{ thread: EventId }>): RefusalCode | null => {
    if (!seesThread(state, { user: author, role, guest }, body.thread)) return 'not-found'
    const thread = findThread(state.threads, body.thread)
    if (thread === null) return state.entries.get(body.thread)?.kind === null ? 'closed' : 'not-found'
    return checkPermission(state.stage, (stage) => may(role, stage, isOwnUnanswered(thread, author)))
  }

/** The thread that holds a comment or reply. */
export const threadOfRemark = ({ byId, threadOfReply }: Threads, id: EventId): Thread | undefined =>
  byId.get(threadOfReply.get(id) ?? id)

const checkAudience = (thread: Thread | undefined, internal: boolean | undefined): RefusalCode | null =>
  internal && !thread?.internal ? 'thread-opened' : null

function decideEdit(
  state: PlanState,
  { author, role, body }: Proposal<{ event: EventId; internal?: boolean | undefined }>,
): RefusalCode | null {
  const entry = state.entries.get(body.event)
  if (entry?.kind === null) return 'closed'
  const thread = threadOfRemark(state.threads, body.event)
  if (thread === undefined || !seesThread(state, { user: author, role }, thread.id)) return 'not-found'
  if (entry?.author !== author) return 'not-allowed'
  const edits = state.threads.editsOf.get(body.event)?.length ?? 0
  // A settled thread keeps the words that were answered.
  const isClosed = thread.resolved || edits >= MAX_COMMENT_EDITS
  return (
    checkPermission(state.stage, (stage) => mayComment(role, stage)) ??
    (isClosed ? 'closed' : checkAudience(thread, body.internal))
  )
}

/** Also allows a second or late acceptance: its edit is already in the text. */
function decideAcceptance(
  state: PlanState,
  { role, body }: Proposal<{ thread: EventId }>,
): RefusalCode | null {
  const thread = state.threads.byId.get(body.thread)
  if (thread === undefined || (thread.text !== null && suggestedText(thread) === null)) return 'not-found'
  return checkPermission(state.stage, (stage) => mayWrite(role, stage))
}

function erase(state: Draft<Threads>, { event: id, internal }: BodyOf<'erase'>): void {
  const thread = threadOfRemark(state, id)
  if (thread === undefined) return
  if (state.threadOfReply.delete(id)) {
    thread.replies = thread.replies.filter((reply) => reply.id !== id)
    return
  }
  Object.assign(thread, { text: null, anchor: null }, internal && { internal })
  delete thread.mentions
  delete thread.edited
  delete thread.suggestion
  delete thread.base
  delete thread.patch
  delete thread.fromDraft
  delete thread.word
  delete thread.outcome
}

export const threads: Subject<Threads, typeof ThreadEvent> = {
  schema: ThreadEvent,
  initial: { byId: new Map(), threadOfReply: new Map(), editsOf: new Map() },
  kinds: {
    comment: {
      decide: (state, { role, at, body }) =>
        checkPermission(state.stage, (stage) => (needsWriter(body) ? mayWrite : mayComment)(role, stage)) ??
        checkDeadline(state, { role, at }),
      erasable: true,
      waitsForText: true,
    },
    reply: {
      decide: (state, event) =>
        decideOnThread(event.body.word ? mayWrite : mayComment)(state, event) ??
        checkAudience(state.threads.byId.get(event.body.thread), event.body.internal),
      erasable: true,
    },
    'comment-edited': { decide: decideEdit, erasable: 'by-server' },
    'suggestion-accepted': { decide: decideAcceptance, waitsForText: true },
    resolve: { decide: decideOnThread(mayResolve) },
    // A reopened thread holds up the vote like a new one.
    reopen: {
      decide: (state, event) => decideOnThread(mayResolve)(state, event) ?? checkDeadline(state, event),
    },
  },
  reduce(state, { id, author, at, body }) {
    const { byId, threadOfReply, editsOf } = state.threads
    switch (body?.kind) {
      // An erased event may have been a comment whose replies follow.
      case undefined:
      case 'comment': {
        const content = {
          text: body?.text ?? null,
          anchor: body?.anchor ?? null,
          ...(body?.mentions && { mentions: body.mentions }),
          ...(body?.suggestion !== undefined && { suggestion: body.suggestion }),
          ...(body?.fromDraft && { fromDraft: body.fromDraft }),
          ...(body?.base && { base: castDraft(body.base) }),
          ...(body?.patch && { patch: castDraft(body.patch) }),
          ...(body?.word && { word: body.word }),
          ...(body?.internal && { internal: body.internal }),
        }
        byId.set(id, { id, author, at, ...content, replies: [], resolved: false })
        break
      }
      case 'reply':
        byId.get(body.thread)?.replies.push({
          id,
          author,
          at,
          text: body.text,
          ...(body.mentions && { mentions: body.mentions }),
          ...(body.word && { word: body.word }),
        })
        threadOfReply.set(id, body.thread)
        break
      case 'comment-edited': {
        editsOf.set(body.event, [...(editsOf.get(body.event) ?? []), id])
        const thread = threadOfRemark(state.threads, body.event)
        const remark = thread?.replies.find((reply) => reply.id === body.event) ?? thread
        if (remark !== undefined && remark.text !== null)
          Object.assign(remark, { text: body.text, mentions: body.mentions ?? [], edited: { at } })
        break
      }
      case 'suggestion-accepted': {
        const thread = byId.get(body.thread)
        if (thread === undefined) break
        thread.accepted ??= { author, at }
        thread.applied = true
        settleThread(thread, 'answered')
        break
      }
      case 'comments-answered':
        for (const thread of body.threads.flatMap((one) => byId.get(one) ?? []))
          settleThread(thread, 'answered')
        break
      case 'resolve': {
        const thread = byId.get(body.thread)
        if (thread !== undefined && thread.outcome === undefined)
          settleThread(thread, outcomeOfResolving(thread, author, body.declines))
        break
      }
      case 'reopen': {
        const thread = byId.get(body.thread)
        if (thread === undefined) break
        thread.resolved = false
        delete thread.accepted
        delete thread.outcome
        if (body.tookBack) delete thread.applied
        break
      }
      case 'erase': {
        // An unsent erasure lacks the server's fields.
        const keeps =
          at === null
            ? keptByErasure(threadOfRemark(state.threads, body.event), state.rounds.length > 0)
            : body.keeps
        erase(state.threads, body)
        const kept = keeps && byId.get(keeps.thread)
        if (kept) kept.outcome = keeps.outcome
      }
    }
  },
}

/** The events that carry somebody's words in a thread. */
export const COMMENT_KINDS: ReadonlySet<string> = new Set([
  'comment',
  'reply',
  'comment-edited',
  'comments-answered',
])
