/** Private API: calls prosemirror-view's `domObserver.suppressSelectionUpdates`. */
import type { EditorView } from '@tiptap/pm/view'

/**
 * Makes a keyboard's deletion harmless. Chrome on Android deletes the DOM selection even if `beforeinput` was cancelled,
 * and then sets the cursor by text offset. ProseMirror restores its own selection afterwards.
 */
export function keepDomSelection(view: EditorView): void {
  const { domObserver } = view as EditorView & { domObserver: { suppressSelectionUpdates: () => void } }
  domObserver.suppressSelectionUpdates()
  document.getSelection()?.collapseToEnd()
}
