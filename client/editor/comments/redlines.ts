import { Decoration } from '@tiptap/pm/view'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { editsBetween } from '#shared/text/suggestion.ts'
import { type EditorPassages, positionOfSpot } from './passages.ts'

/** CSS renders the words, so they are never copied or read back as text. */
const insertion = (thread: string, words: string) => (): HTMLElement => {
  const element = document.createElement('span')
  element.className = 'suggestion-added'
  element.dataset['thread'] = thread
  element.dataset['words'] = words
  return element
}

/** Open suggestions in the text. Of overlapping ones, only the active or else the oldest is drawn. */
export function redlines(
  text: EditorPassages,
  places: ReadonlyMap<string, ResolvedAnchor>,
  threads: readonly Thread[],
  active: string | null,
): Decoration[] {
  const decorations: Decoration[] = []
  const taken: { start: number; end: number }[] = []
  for (const { id, anchor, suggestion, resolved } of [
    ...threads.filter((one) => one.id === active),
    ...threads,
  ]) {
    const place = places.get(id)
    if (resolved || suggestion === undefined || place?.kind !== 'range' || place.changed) continue
    const [start, end] = [positionOfSpot(text, place.from), positionOfSpot(text, place.to)]
    if (end - start !== anchor?.quote.length || taken.some((one) => one.start < end && start < one.end))
      continue
    taken.push({ start, end })
    for (const { from, to, insert } of editsBetween(anchor.quote, suggestion)) {
      if (from < to)
        decorations.push(Decoration.inline(start + from, start + to, { class: 'suggestion-removed' }))
      if (insert !== '')
        decorations.push(
          Decoration.widget(start + to, insertion(id, insert), { key: `${id} ${to}`, side: 1 }),
        )
    }
  }
  return decorations
}
