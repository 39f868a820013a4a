import type { Node } from '@tiptap/pm/model'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { NEW } from './commenting.ts'
import { type EditorPassages, positionOfSpot } from './passages.ts'
import { redlines } from './redlines.ts'

/** A section's comment count. CSS renders the number, so it is not part of the text. */
const countElement = (thread: string, count: number, isActive: boolean) => (): HTMLElement => {
  const button = document.createElement('button')
  button.type = 'button'
  button.className = isActive ? 'comment-count comment-count-active' : 'comment-count'
  button.contentEditable = 'false'
  button.dataset['thread'] = thread
  button.dataset['count'] = String(count)
  button.setAttribute('aria-label', messagesNow(editorWords).sectionComments(count))
  return button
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

/** Highlights and counts for open threads, the active thread and the draft comment. */
export function commentDecorations(
  doc: Node,
  text: EditorPassages,
  places: ReadonlyMap<string, ResolvedAnchor>,
  threads: readonly Thread[],
  active: string | null,
): DecorationSet {
  const decorations = redlines(text, places, threads, active)
  const highlights: Highlight[] = []
  const sections = new Map<number, string[]>()
  const shown = [...threads.filter(({ resolved, id }) => !resolved || id === active).map(({ id }) => id), NEW]
  for (const id of shown) {
    const place = places.get(id)
    if (place?.kind === 'section' && id !== NEW)
      sections.set(place.passage, [...(sections.get(place.passage) ?? []), id])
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
  for (const [passage, ids] of sections) {
    const end = positionOfSpot(text, { passage, offset: text.passages[passage]?.text.length ?? 0 })
    const isActive = active !== null && ids.some((id) => id === active)
    decorations.push(
      Decoration.widget(end, countElement(ids[0] ?? '', ids.length, isActive), {
        side: 2,
        key: `comments ${ids.join()} ${isActive}`,
        ignoreSelection: true,
        stopEvent: () => true,
      }),
    )
  }
  return DecorationSet.create(doc, decorations)
}

/** The thread of a clicked element. */
export function threadAt(target: EventTarget | null): EventId | null {
  const element = target instanceof Element ? target.closest<HTMLElement>('[data-thread]') : null
  const id = EventId.safeParse(element?.dataset['thread'])
  return id.success ? id.data : null
}
