import type { Node } from '@tiptap/pm/model'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { changedMonths, movedBy } from '#shared/text/merge/applying/patchText.ts'
import { drawnEdits } from '#shared/text/suggestion.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { NEW } from './commenting.ts'
import { type EditorPassages, positionOfSpot } from './passages.ts'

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
      if (from < to)
        decorations.push(Decoration.inline(start + from, start + to, { class: 'suggestion-removed' }))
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
function mergeOverlapping(highlights: readonly Highlight[]): Highlight[] {
  const merged: Highlight[] = []
  for (const next of highlights.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (last !== undefined && next.from < last.to) last.to = Math.max(last.to, next.to)
    else merged.push({ ...next })
  }
  return merged
}

/** Highlights for open threads, the active thread and the draft comment. Locked text shows only the last two. */
export function commentDecorations(
  doc: Node,
  text: EditorPassages,
  places: ReadonlyMap<string, ResolvedAnchor>,
  threads: readonly Thread[],
  active: string | null,
  isLocked: boolean,
): DecorationSet {
  const decorations = isLocked ? [] : redlines(text, places, threads, active)
  const highlights: Highlight[] = []
  const shown = [
    ...threads.filter(({ resolved, id }) => !(resolved || isLocked) || id === active).map(({ id }) => id),
    NEW,
  ]
  for (const id of shown) {
    const place = places.get(id)
    if (place?.kind !== 'range') continue
    for (let passage = place.from.passage; passage <= place.to.passage; passage += 1) {
      const length = text.passages[passage]?.text.length ?? 0
      const from = passage === place.from.passage ? place.from.offset : 0
      const to = passage === place.to.passage ? place.to.offset : length
      if (from >= to) continue
      const start = positionOfSpot(text, { passage, offset: 0 })
      if (id !== NEW) highlights.push({ id, from: start + from, to: start + to })
      if (id === NEW || id === active)
        decorations.push(
          Decoration.inline(start + from, start + to, {
            class: id === NEW ? 'comment-new' : 'comment-active',
          }),
        )
    }
  }
  for (const { id, from, to } of mergeOverlapping(highlights))
    decorations.push(Decoration.inline(from, to, { class: 'comment-mark', 'data-thread': id }))
  return DecorationSet.create(doc, decorations)
}

/** The thread of a clicked element. */
export function threadAt(target: EventTarget | null): EventId | null {
  const element = target instanceof Element ? target.closest<HTMLElement>('[data-thread]') : null
  const id = EventId.safeParse(element?.dataset['thread'])
  return id.success ? id.data : null
}
