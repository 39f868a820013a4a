/** Private API: calls prosemirror-view's `domSel.suppressChanges`. */
import type { EditorView } from '@tiptap/pm/view'

/**
 * Makes a keyboard's deletion harmless. Chrome on Android deletes the DOM selection even if `beforeinput` was cancelled,
 * and then sets the cursor by text offset. ProseMirror restores its own selection afterwards.
 */
export function keepDomSelection(view: EditorView): void {
  const { domSel } = view as EditorView & { domSel: { suppressChanges: () => void } }
  domSel.suppressChanges()
  document.getSelection()?.collapseToEnd()
}
