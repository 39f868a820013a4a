/** Clicks and taps on commented words. */
import type { EditorProps, EditorView } from '@tiptap/pm/view'
import type { EventId } from '#shared/plan/ids.ts'
import { hasScreenKeyboard } from '../../lib/screenKeyboard.ts'
import { threadAt } from './commentDecorations.ts'
import type { Commenting } from './commenting.ts'
import { passagesOfEditor, positionOfSpot } from './passages.ts'

/** Overlapping comments share a highlight; the pointer means the shortest one under it. */
export function pointedThread(
  view: EditorView,
  { journal, places }: Commenting,
  event: MouseEvent,
): EventId | null {
  const { target, clientX: left, clientY: top } = event
  let best = { id: threadAt(target), length: Infinity }
  if (!(target instanceof Element) || !target.matches('.comment-mark')) return best.id
  const position = view.posAtCoords({ left, top })?.pos ?? -1
  const text = passagesOfEditor(view.state.doc)
  for (const { id, resolved } of journal.threads.get()) {
    const place = places.get().get(id)
    if (resolved || place?.kind !== 'range') continue
    const [from, to] = [positionOfSpot(text, place.from), positionOfSpot(text, place.to)]
    if (from <= position && position <= to && to - from < best.length) best = { id, length: to - from }
  }
  return best.id
}

/**
 * A click places the cursor and shows the thread. A tap only shows the thread, because a cursor would open the
 * keyboard. Once she is typing, taps on the words of the thread that she has just read place the cursor.
 */
export function openOnClick(commenting: Commenting): NonNullable<EditorProps['handleDOMEvents']> {
  const isEditing = (view: EditorView, thread: EventId): boolean =>
    view.editable && view.hasFocus() && (!hasScreenKeyboard() || thread === commenting.active.get())
  return {
    mousedown: (view, event) => {
      const thread = view.editable && hasScreenKeyboard() ? pointedThread(view, commenting, event) : null
      if (thread === null || isEditing(view, thread)) return false
      event.preventDefault()
      return true
    },
    click: (view, event) => {
      const thread = pointedThread(view, commenting, event)
      // A drag that selects words ends in a click too.
      if (thread === null || (view.hasFocus() && getSelection()?.isCollapsed === false)) return false
      if (!isEditing(view, thread)) commenting.open(thread, 'focus')
      else if (!hasScreenKeyboard()) commenting.open(thread, null)
      return false
    },
  }
}
