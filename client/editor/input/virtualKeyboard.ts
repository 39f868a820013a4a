import { isiOS } from '@tiptap/core'
import type { EditorView } from '@tiptap/pm/view'
import { textMarker } from '../commands/listLines.ts'
import { keepDomSelection } from '../yjs/keepDomSelection.ts'
import { pluginExtension } from '../pluginExtension.ts'

const KEY_CODES = { Enter: 13, Backspace: 8, Delete: 46 }
const LAST_CHARACTER = /.$/su

/** Runs the editor's bindings for a key. False if none of them applies. */
function press(view: EditorView, key: keyof typeof KEY_CODES, shiftKey = false): boolean {
  const event = new KeyboardEvent('keydown', { key, shiftKey, keyCode: KEY_CODES[key] })
  return view.someProp('handleKeyDown', (handle) => handle(view, event)) === true
}

/** Text with line breaks: a last word together with Enter, or an entry of the keyboard's own clipboard. */
function insertLines(view: EditorView, text: string): void {
  const word = /^(.*)\r?\n$/u.exec(text)?.[1]
  if (word === undefined) {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    view.dom.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    return
  }
  if (word !== '') view.dispatch(view.state.tr.insertText(word))
  press(view, 'Enter')
}

/** Backspace. False where the browser is about to delete plain text, which it does best. */
function deleteBackward(view: EditorView): boolean {
  const { $from, empty } = view.state.selection
  const { anchorNode, focusNode, focusOffset = 0, isCollapsed } = document.getSelection() ?? {}
  // A keyboard may select what it deletes, even several characters, before the editor hears of that selection.
  const isKeyboardRange = empty && isCollapsed === false
  const isInText =
    anchorNode === focusNode &&
    focusNode instanceof Text &&
    focusNode.parentElement?.isContentEditable === true
  if (isKeyboardRange && isInText && $from.parentOffset !== textMarker($from.parent).length) return false
  if (!press(view, 'Backspace')) {
    if (isInText && focusOffset > 0) return false
    // Behind a chip or a colleague's caret, the browser would delete that instead.
    const before = $from.parent.textBetween(0, $from.parentOffset, undefined, '\n')
    const length = LAST_CHARACTER.exec(before)?.[0].length ?? 0
    if (length > 0) view.dispatch(view.state.tr.delete($from.pos - length, $from.pos).scrollIntoView())
  }
  if (isKeyboardRange) keepDomSelection(view)
  return true
}

/** Makes the edit in place of the browser. False if it is left to the browser. */
function applyInput(view: EditorView, { inputType, data }: InputEvent): boolean {
  if (inputType === 'insertParagraph' || inputType === 'insertLineBreak')
    return press(view, 'Enter', inputType === 'insertLineBreak')
  if (view.composing) return false
  if (inputType === 'deleteContentBackward') return deleteBackward(view)
  if (inputType === 'deleteContentForward') return press(view, 'Delete')
  if (inputType !== 'insertText' || data === null) return false
  const { $from, $to } = view.state.selection
  if (data.includes('\n')) insertLines(view, data)
  // ProseMirror does this on `keypress`, which a virtual keyboard does not send.
  else if (!$from.sameParent($to) || !$from.parent.isTextblock)
    view.dispatch(view.state.tr.insertText(data).scrollIntoView())
  else return false
  return true
}

/**
 * Gives a virtual keyboard the key bindings of a real one (RULES T15). Android reports most keys as code 229, and says
 * what they do only in `beforeinput`. ProseMirror would let the browser edit the DOM and then guess the key, which
 * fails beside month headings, chips and carets. On iOS it replays Enter itself.
 */
export const VirtualKeyboard = pluginExtension('virtualKeyboard', () => ({
  props: {
    handleDOMEvents: {
      beforeinput: (view, event) => {
        if (!view.editable || !event.cancelable || isiOS()) return false
        if (applyInput(view, event)) event.preventDefault()
        // Skips ProseMirror's Android workaround, which reads a deletion late and may repeat it.
        return true
      },
    },
  },
}))
