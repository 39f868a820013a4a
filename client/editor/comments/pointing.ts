/** Clicks and taps on commented words. */
import type { EditorProps, EditorView } from '@tiptap/pm/view'
import type { EventId } from '#shared/plan/ids.ts'
import { hasScreenKeyboard } from '../../lib/screenKeyboard.ts'
import { threadAt } from './commentDecorations.ts'
import type { Commenting } from './commenting.ts'
import { isNewCommentKey, newDrafts, type NewKey } from './newComments.ts'
import { passagesOfEditor, positionOfSpot, spanOfPlace } from './passages.ts'

/** Overlapping comments share a highlight; the pointer means the shortest one under it, sent or not. */
export function pointedThread(
  view: EditorView,
  { journal, places }: Commenting,
  event: MouseEvent,
): EventId | NewKey | null {
  const { target, clientX: left, clientY: top } = event
  let best: { id: EventId | NewKey | null; length: number } = { id: threadAt(target), length: Infinity }
  if (!(target instanceof Element) || !target.matches('.comment-mark, .comment-new')) return best.id
  const position = view.posAtCoords({ left, top })?.pos ?? -1
  const text = passagesOfEditor(view.state.doc)
  const open = journal.threads
    .get()
    .filter(({ id, resolved }) => !resolved && places.get().get(id)?.kind === 'range')
  for (const id of [...newDrafts(journal).map(({ key }) => key), ...open.map((thread) => thread.id)]) {
    const place = spanOfPlace(text, places.get().get(id))
    if (place === null) continue
    const [from, to] = [positionOfSpot(text, place.from), positionOfSpot(text, place.to)]
    if (from <= position && position <= to && to - from < best.length) best = { id, length: to - from }
  }
  return best.id
}

/**
 * A click places the cursor and shows the thread. A tap only shows the thread, because a cursor would open the
 * keyboard. Once she is typing, taps on the words of the thread that she has just read place the cursor.
 * A tap on the words of an unsent comment does so only while its form is shown.
 */
export function openOnClick(commenting: Commenting): NonNullable<EditorProps['handleDOMEvents']> {
  // Noted at the press, because the cursor that it places closes the sheet before the click.
  let shownDraft: NewKey | null = null
  const isEditing = (view: EditorView, thread: EventId | NewKey): boolean =>
    view.editable &&
    (hasScreenKeyboard() && isNewCommentKey(thread)
      ? thread === shownDraft
      : view.hasFocus() && (!hasScreenKeyboard() || thread === commenting.active.get()))
  return {
    mousedown: (view, event) => {
      const chosen = commenting.chosen.get()
      shownDraft = commenting.isSheetOpen.get() && isNewCommentKey(chosen) ? chosen : null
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
