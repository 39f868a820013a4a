import { Decoration } from '@tiptap/pm/view'
import { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { changedMonths, movedBy } from '#shared/text/merge/applying/patchText.ts'
import { drawnEdits } from '#shared/text/suggestion.ts'
import { messages, messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import { cardId } from './cardId.ts'
import { keyedInline } from './keyedDecorations.ts'
import { isNewCommentKey } from './newComments.ts'
import { type EditorPassages, positionOfSpot, spanOfPlace } from './passages.ts'

/** What a screen reader says of commented words. */
const markWords = messages({
  'zh-Hans': { hint: (keys: string) => `有意见，按 ${keys} 查看` },
  en: { hint: (keys: string) => `Has a comment. Press ${keys} to read it` },
})

/** CSS renders the words, so they are never copied or read back as text. */
const insertion = (thread: string, words: string) => (): HTMLElement => {
  const element = document.createElement('span')
  element.className = 'suggestion-added'
  element.dataset['thread'] = thread
  element.dataset['words'] = words
  return element
}

/** Both months, behind an item that is to move. */
function monthMove(thread: string, end: number, months: { before: number[]; after: number[] }): Decoration {
  const { list, month } = messagesNow(readingWords)
  const words = ` ${list(months.before.map(month))} → ${list(months.after.map(month))}`
  return Decoration.widget(end, insertion(thread, words), { key: `${thread}${words}`, side: 1 })
}

/** Open suggestions in the text. Of overlapping ones, only the active or else the oldest is drawn. */
function redlines(
  text: EditorPassages,
  places: ReadonlyMap<string, ResolvedAnchor>,
  threads: readonly Thread[],
  active: string | null,
): Decoration[] {
  const decorations: Decoration[] = []
  const taken: { start: number; end: number }[] = []
  for (const { id, anchor, suggestion, patch, resolved } of new Set([
    ...threads.filter((one) => one.id === active),
    ...threads,
  ])) {
    const place = places.get(id)
    if (resolved || place?.kind !== 'range' || place.changed) continue
    const months = patch && movedBy(patch).includes(place.block) ? changedMonths(patch) : undefined
    if (months) decorations.push(monthMove(id, positionOfSpot(text, place.to), months))
    if (suggestion === undefined) continue
    const { passage, offset } = place.from
    if (passage !== place.to.passage || place.to.offset - offset !== anchor?.quote.length) continue
    const edit = { from: offset, to: place.to.offset, insert: suggestion }
    const drawn = drawnEdits(text.passages[passage]?.text ?? '', edit)
    const start = positionOfSpot(text, { passage, offset: 0 })
    if (taken.some((one) => one.start < start + drawn.to && start + drawn.from < one.end)) continue
    taken.push({ start: start + drawn.from, end: start + drawn.to })
    for (const { from, to, insert } of drawn.edits) {
      if (from < to) decorations.push(keyedInline(start + from, start + to, { class: 'suggestion-removed' }))
      if (insert !== '')
        decorations.push(
          Decoration.widget(start + to, insertion(id, insert), { key: `${id} ${to} ${insert}`, side: 1 }),
        )
    }
  }
  return decorations
}

type Highlight = { id: string; from: number; to: number }

/** Unmerged, many overlapping comments would cut the text into one element per character. */
function mergeOverlapping(highlights: readonly Highlight[]): (Highlight & { ids: string[] })[] {
  const merged: (Highlight & { ids: string[] })[] = []
  for (const next of highlights.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (last !== undefined && next.from < last.to) {
      last.to = Math.max(last.to, next.to)
      last.ids.push(next.id)
    } else merged.push({ ...next, ids: [next.id] })
  }
  return merged
}

/** A place's words, paragraph by paragraph. */
function highlightsOf(text: EditorPassages, id: string, place: ResolvedAnchor | undefined): Highlight[] {
  const span = spanOfPlace(text, place)
  if (span === null) return []
  const highlights: Highlight[] = []
  for (let passage = span.from.passage; passage <= span.to.passage; passage += 1) {
    const from = passage === span.from.passage ? span.from.offset : 0
    const to = passage === span.to.passage ? span.to.offset : (text.passages[passage]?.text.length ?? 0)
    const start = positionOfSpot(text, { passage, offset: 0 })
    if (from < to) highlights.push({ id, from: start + from, to: start + to })
  }
  return highlights
}

/** Highlights for open threads, unless the text is locked, and for the active card, the pointed one and new comments. */
export function commentDecorations(
  text: EditorPassages,
  places: ReadonlyMap<string, ResolvedAnchor>,
  threads: readonly Thread[],
  active: string | null,
  pointed: string | null,
  isLocked: boolean,
  linkedCards: string,
): Decoration[] {
  const decorations = isLocked ? [] : redlines(text, places, threads, active)
  const singled = { 'comment-active': active, 'comment-pointed': pointed }
  for (const [name, id] of Object.entries(singled))
    for (const { from, to } of id === null ? [] : highlightsOf(text, id, places.get(id)))
      decorations.push(keyedInline(from, to, { class: name }))
  for (const id of [...places.keys()].filter(isNewCommentKey))
    for (const { from, to } of highlightsOf(text, id, places.get(id)))
      decorations.push(keyedInline(from, to, { class: 'comment-new' }))
  const highlights = threads
    .filter(
      ({ resolved, id }) => (!(resolved || isLocked) || id === active) && places.get(id)?.kind === 'range',
    )
    .flatMap(({ id }) => highlightsOf(text, id, places.get(id)))
  const mark = {
    class: 'comment-mark',
    role: 'mark',
    'aria-description': messagesNow(markWords).hint(keysLabel('nextCard')),
  }
  const linked = new Set(linkedCards.split(','))
  for (const { id, from, to, ids } of mergeOverlapping(highlights)) {
    const cards = ids
      .filter((one) => linked.has(one))
      .map(cardId)
      .join(' ')
    decorations.push(
      keyedInline(from, to, { ...mark, 'data-thread': id, ...(cards && { 'aria-details': cards }) }),
    )
  }
  return decorations
}

/** The thread of a clicked element. */
export function threadAt(target: EventTarget | null): EventId | null {
  const element = target instanceof Element ? target.closest<HTMLElement>('[data-thread]') : null
  const id = EventId.safeParse(element?.dataset['thread'])
  return id.success ? id.data : null
}
