/** Turns a reviewed Word file or a pasted part into events. Ids are derived from content, so a second import adds nothing. */
import type * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { findThread, listThreads, type WordSource } from '#shared/record/threads.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { type Leaf, leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { type Node, textOf } from '#shared/text/merge/node.ts'
import { patchText } from '#shared/text/merge/applying/patchText.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { annexChanges, annexRowAnchor } from './annexChanges.ts'
import { type Base, commentDigest, squeeze } from './base.ts'
import { CurrentText } from './currentText.ts'
import type { ReviewedFile } from './reviewedFile.ts'
import { hashId } from './stamp.ts'
import {
  exceedsEventSize,
  suggestChanges,
  type ReviewSuggestion,
  suggestionKey,
  suggestionsFor,
} from './suggest.ts'
import { wantedText } from './wantedText.ts'
import type { WordComment } from './wordComments.ts'

export type ReviewEvent = { id: EventId; body: BodyOf<'comment' | 'reply' | 'resolve'> }

/** `known` was imported before, or is already in the text. `manual` is an edit that arrives as a comment. */
export type ReviewItem = {
  kind: 'suggestion' | 'manual' | 'comment' | 'known'
  events: ReviewEvent[]
  order: number
}

const KNOWN: ReviewItem = { kind: 'known', events: [], order: 0 }
/** Half the limit, because a character may take two code units. */
const COMMENT_PART = new RegExp(`\\S[^]{0,${MAX_COMMENT_LENGTH / 2 - 1}}`, 'gu')

const eventId = (...seed: unknown[]): EventId => EventId.parse(hashId(...seed))

const sourceOf = (authors: readonly string[]): WordSource => ({
  author: [...new Set(authors)].join('、').trim().slice(0, MAX_NAME_LENGTH).toWellFormed(),
})

/** A comment on an anchor, or a reply in a thread. Overlong text continues in replies. */
function remarkEvents(id: EventId, target: Anchor | EventId, whole: string, word: WordSource): ReviewEvent[] {
  const parts = whole.length > MAX_COMMENT_LENGTH ? (whole.match(COMMENT_PART) ?? []) : [whole]
  const thread = typeof target === 'string' ? target : id
  return parts.map((text, index) => ({
    id: index === 0 ? id : eventId(id, index),
    body:
      index === 0 && typeof target !== 'string'
        ? { kind: 'comment', anchor: target, text, word }
        : { kind: 'reply', thread, text, word },
  }))
}

/** The threads of the comments that the export itself wrote. */
function exportedThreads(
  comments: readonly WordComment[],
  base: Base,
): Map<WordComment, EventId | undefined> {
  const threads = new Map<WordComment, EventId | undefined>()
  const unmatched = Map.groupBy(base.comments, ({ digest }) => digest)
  for (const byQuote of [true, false])
    for (const comment of comments) {
      const candidates = threads.has(comment) ? [] : (unmatched.get(commentDigest(comment)) ?? [])
      const index = candidates.findIndex(({ quote }) => !byQuote || quote === comment.range?.original)
      if (index >= 0) threads.set(comment, candidates.splice(index, 1)[0]?.thread)
    }
  return threads
}

/** Finds the first text block of a node of `body`. */
function leafFinder(body: readonly Node[]): (node: Node | undefined) => Leaf | undefined {
  const leaves = new Map<Node | undefined, Leaf>(leavesOf(body).map((leaf) => [leaf.node, leaf]))
  return (node) => node && leaves.get(leavesOf([node])[0]?.node)
}

const manualItem = (
  id: EventId,
  anchor: Anchor,
  text: { before: string; after: string },
  word: WordSource,
): ReviewItem => ({
  kind: 'manual',
  events: remarkEvents(id, anchor, `“${text.before.trim()}” → “${text.after.trim()}”`, word),
  order: 0,
})

/** A change that is too large for an event arrives as a comment. */
function suggestionItem(id: EventId, suggested: ReviewSuggestion, source: WordSource): ReviewItem {
  const { content, change, contested, passage } = suggested
  const word = { ...source, ...(contested && { contested }) }
  if (exceedsEventSize(content)) return manualItem(id, content.anchor, patchText(change), word)
  const body = { kind: 'comment', text: '', ...content, word } as const
  return { kind: 'suggestion', events: [{ id, body }], order: passage }
}

const editedBy = ({ savedBy }: ReviewedFile, authors: string[]): WordSource =>
  sourceOf(authors.length > 0 ? authors : [savedBy])

/** Adds the key of each suggestion to `suggested`. */
function* editItems(
  file: ReviewedFile,
  state: PlanState,
  current: CurrentText,
  suggested: Set<string>,
): Generator<ReviewItem> {
  const { base, text, version, comparison } = file
  const leafOf = leafFinder(text.body)
  const { body, editsOf } = wantedText(text, comparison.edits)
  const used = new Set<EventId>()
  for (const { change, suggestions } of suggestChanges(current, base.body, body)) {
    const edits = editsOf(change)
    // A suggestion of one edit has that edit's id, so the edit is known even if it is grouped differently next time.
    const ids = edits.map(({ path, from, to, nodes }) => eventId(version, path, from, to, nodes.map(textOf)))
    const [first] = ids
    const id =
      first && ids.length === 1 && !used.has(first) ? first : eventId(version, ids, patchText(change))
    used.add(id)
    const isKnown =
      state.entries.has(id) || (first !== undefined && ids.every((one) => state.entries.has(one)))
    const source = editedBy(
      file,
      edits.flatMap(({ authors }) => authors),
    )
    for (const { content } of suggestions) suggested.add(suggestionKey(content))
    if (isKnown || suggestions.length === 0) yield KNOWN
    else
      for (const [index, one] of suggestions.entries())
        yield suggestionItem(index === 0 ? id : eventId(id, 'part', index), one, source)
  }
  for (const edit of comparison.manual) {
    const leaf = leafOf(edit.near)
    const id = eventId(version, leaf?.id, edit.before, edit.after)
    yield state.entries.has(id)
      ? KNOWN
      : manualItem(id, current.locate(leaf), edit, editedBy(file, edit.authors))
  }
}

/** A reviewer may change a value both in its sentence and in the annex, and the sentence's suggestion then says it. */
function* annexItems(
  file: ReviewedFile,
  state: PlanState,
  current: CurrentText,
  suggested: ReadonlySet<string>,
): Generator<ReviewItem> {
  for (const { row, key, before, after, authors, texts } of annexChanges(file)) {
    const id = eventId(file.version, 'annex', row, key, before, after)
    const source = editedBy(file, authors)
    if (state.entries.has(id)) yield KNOWN
    else if (texts === undefined)
      yield manualItem(id, current.locate(...annexRowAnchor(file, row)), { before, after }, source)
    else {
      const all = suggestionsFor(current, ...texts)
      const own = all.filter(({ content }) => !suggested.has(suggestionKey(content)))
      if (all.length === 0) yield KNOWN
      for (const [index, one] of own.entries())
        yield suggestionItem(index === 0 ? id : eventId(id, 'part', index), one, source)
    }
  }
}

function* commentItems(file: ReviewedFile, state: PlanState, current: CurrentText): Generator<ReviewItem> {
  const leafOf = leafFinder(file.text.body)
  const exported = exportedThreads(file.comments, file.base)
  // A reply to a thread that has been erased starts a new one.
  const threads = new Map([...exported].filter(([, id]) => id && findThread(state.threads, id)))
  // LibreOffice may put a new comment before the exported one on the same words.
  for (const [{ parent }, id] of threads) if (parent && !threads.has(parent)) threads.set(parent, id)
  const counts = new Map<string, number>()
  for (const comment of file.comments) {
    const { author, text, parent, done, range = parent?.range } = comment
    if (exported.has(comment) || text === '') continue
    const row = range && file.comparison.annex?.rows.get(range.block)
    const [leaf, words] =
      row === undefined
        ? [leafOf(range && file.comparison.origins.get(range.block)), range]
        : annexRowAnchor(file, row)
    const key = JSON.stringify([leaf?.id, author, squeeze(text)])
    counts.set(key, (counts.get(key) ?? 0) + 1)
    const id = eventId(file.version, key, counts.get(key))
    const thread = threads.get(parent ?? comment)
    const isKnown = state.entries.has(id)
    if (thread || !isKnown || findThread(state.threads, id)) threads.set(comment, thread ?? id)
    if (isKnown) {
      yield KNOWN
      continue
    }
    const events = remarkEvents(id, thread ?? current.locate(leaf, words), text, sourceOf([author]))
    if (done && !thread) events.push({ id: eventId(id, 'done'), body: { kind: 'resolve', thread: id } })
    yield { kind: 'comment', events, order: 0 }
  }
}

/** Yields item by item, so that the caller can stay responsive. `doc` must not change meanwhile; it is not written. */
export function* reviewItems(file: ReviewedFile, doc: Y.Doc, state: PlanState): Generator<ReviewItem> {
  const current = new CurrentText(doc)
  const suggested = new Set<string>()
  yield* editItems(file, state, current, suggested)
  yield* annexItems(file, state, current, suggested)
  yield* commentItems(file, state, current)
}

/** The suggestions of a pasted part. One that is already open is `known`. */
export function revisionItems(
  doc: Y.Doc,
  state: PlanState,
  wanted: readonly Node[],
  sourceOf: (change: StoredChange) => WordSource,
): ReviewItem[] {
  const current = new CurrentText(doc)
  const open = new Set(listThreads(state.threads).flatMap((one) => (one.resolved ? [] : suggestionKey(one))))
  return suggestionsFor(current, current.body, wanted).map((one) =>
    open.has(suggestionKey(one.content))
      ? KNOWN
      : suggestionItem(eventId(state.entries.size, one.content), one, sourceOf(one.change)),
  )
}
