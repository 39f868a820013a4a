import type { Editor } from '@tiptap/core'
import { Selection, TextSelection } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import {
  addFirstTask,
  addLineAbove,
  type DrawnMonth,
  drawnMonths,
  removeLineAbove,
  retypeMonth,
} from '../commands/retypeMonth.ts'
import { positionOf } from '../navigation/findBlock.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { isShortcut } from '../../lib/shortcuts.ts'
import { caretRect, isOnLine, placeCaret, selectionIn } from './caret.ts'
import { selectHeading } from './headingSelection.ts'
import { monthHeadingWords } from './messages.ts'

declare module '@tiptap/core' {
  interface EditorEvents {
    /** Her words could not become the month's heading, and were put into the text as a line. */
    headingKept: { words: string; reason: 'noMonth' | 'gone' }
  }
}

/** A virtual keyboard says what its keys do only in `beforeinput`. */
const KEY_OF_INPUT: Record<string, string> = {
  insertParagraph: 'Enter',
  insertLineBreak: 'Enter',
  deleteContentBackward: 'Backspace',
  deleteWordBackward: 'Backspace',
  deleteContentForward: 'Delete',
  deleteWordForward: 'Delete',
  historyUndo: 'undo',
  historyRedo: 'redo',
}

/** The browser would apply these to the text around the field, and not tell the editor. */
const SHORTCUTS = ['undo', 'redo', 'selectAll'] as const
const WITH_CTRL: Record<string, string> = {
  Home: 'textStart',
  End: 'textEnd',
  ArrowLeft: 'ArrowLeft',
  ArrowRight: 'ArrowRight',
}

function keyOf(event: KeyboardEvent): string {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event
  const shortcut = SHORTCUTS.find((name) => isShortcut(event, name))
  if (shortcut !== undefined) return shortcut
  if (shiftKey && !ctrlKey && !altKey && !metaKey && key.startsWith('Arrow')) return `Shift+${key}`
  if (altKey || metaKey || (shiftKey && key !== 'Enter')) return ''
  return ctrlKey ? (WITH_CTRL[key] ?? '') : key
}

type Around = {
  /** Puts the cursor into the heading above this item. */
  reopen: (first: BlockId) => void
  /** Takes her words if the text no longer can: it has become read-only, or was replaced. */
  putAside: (words: string) => void
}

/** A month's heading while the cursor is in it. Her words stay in the DOM, and `end` writes them to the plan. */
export class OpenHeading {
  readonly field: HTMLElement
  private readonly editor: Editor
  private readonly listening = new AbortController()
  private readonly around: Around
  private month: DrawnMonth
  private caret = 0

  constructor(editor: Editor, field: HTMLElement, month: DrawnMonth, around: Around) {
    this.editor = editor
    this.field = field
    this.month = month
    this.around = around
    // Firefox 115 has no `plaintext-only`.
    field.contentEditable = 'true'
    field.setAttribute('role', 'textbox')
    field.setAttribute('aria-label', messagesNow(monthHeadingWords).heading)
    this.listen()
  }

  get isOpen(): boolean {
    return !this.listening.signal.aborted
  }

  private get words(): string {
    // Browsers type a no-break space at the end of a line.
    return this.field.textContent.replaceAll('\u00a0', ' ')
  }

  private get isChanged(): boolean {
    return this.words.trim() !== this.month.words.replaceAll('\u00a0', ' ')
  }

  private listen(): void {
    const { field } = this
    const { signal } = this.listening
    const onKey = (event: KeyboardEvent): void => {
      if (!isImeKey(event) && this.press(keyOf(event))) event.preventDefault()
    }
    const onInput = (event: InputEvent): void => {
      const { inputType, isComposing } = event
      const isRich = inputType.startsWith('format') || inputType === 'insertFromDrop'
      // A keyboard may send its last word together with Enter.
      if (inputType === 'insertText' && event.data?.includes('\n')) {
        event.preventDefault()
        this.insert(event.data)
        if (event.data.endsWith('\n')) this.press('Enter')
      } else if (isRich || (!isComposing && this.press(KEY_OF_INPUT[inputType] ?? ''))) event.preventDefault()
    }
    const onPaste = (event: ClipboardEvent): void => {
      event.preventDefault()
      this.insert(event.clipboardData?.getData('text/plain') ?? '')
    }
    // Deferred, because a command or a redraw may be what moves the focus. Another window leaves it in the field.
    const endIfLeft = (): void =>
      queueMicrotask(() => {
        if (document.activeElement !== field) this.end()
      })
    // A toolbar button keeps the focus where it is, and its command must see her words.
    const onClick = ({ target }: Event): void => {
      if (target instanceof Element && target.closest('button')) this.leave()
    }
    const noteCaret = (): void => {
      if (document.activeElement === field) this.caret = selectionIn(field)?.to ?? this.caret
    }
    field.addEventListener('keydown', onKey, { signal })
    field.addEventListener('beforeinput', onInput, { signal })
    field.addEventListener('paste', onPaste, { signal })
    field.addEventListener('input', noteCaret, { signal })
    for (const type of ['blur', 'pointercancel']) field.addEventListener(type, endIfLeft, { signal })
    document.addEventListener('click', onClick, { signal, capture: true })
    document.addEventListener('selectionchange', noteCaret, { signal })
    // The page may be closing.
    document.addEventListener('visibilitychange', () => this.isChanged && this.end(), { signal })
  }

  private insert(text: string): void {
    const { from, to } = selectionIn(this.field) ?? { from: this.caret, to: this.caret }
    const line = text.trim().replace(/\s*\n\s*/gu, ' ')
    this.field.textContent = this.words.slice(0, from) + line + this.words.slice(to)
    placeCaret(this.field, from + line.length)
  }

  /** This month in the current text, where colleagues may have added, moved or deleted its tasks. */
  find(): DrawnMonth | undefined {
    const [first] = this.month.tasks
    const ids = new Set(this.month.tasks.map(({ id }) => id))
    const sharing = drawnMonths(this.editor.state).filter(({ tasks }) => tasks.some(({ id }) => ids.has(id)))
    const same = sharing.filter(({ tasks }) => tasks[0].node.attrs['months'] === first.node.attrs['months'])
    // Under other months, it is hers only if it has not become part of another heading's tasks.
    const candidates = same.length > 0 ? same : sharing.filter(({ tasks }) => ids.has(tasks[0].id))
    return candidates.find(({ tasks }) => tasks[0].id === first.id) ?? candidates[0]
  }

  /** Follows a change of the text. A redraw may have taken the field out of the page and put it back. */
  follow(): void {
    const { field, editor } = this
    const month = this.find()
    if (month === undefined || !field.isConnected || !editor.isEditable) {
      queueMicrotask(() => this.leave())
      return
    }
    const isOutdated = !this.isChanged && month.words !== this.month.words
    if (isOutdated) field.textContent = month.words
    this.month = month
    if (isOutdated || document.activeElement === document.body) placeCaret(field, this.caret)
  }

  /** Stops editing without a write. */
  close(): void {
    const { field } = this
    this.listening.abort()
    for (const name of ['contenteditable', 'role', 'aria-label']) field.removeAttribute(name)
    field.textContent = this.month.words
  }

  /** Stops editing, and writes her words if she has changed them. */
  end(): void {
    if (!this.isOpen) return
    const { editor, isChanged } = this
    const words = this.words.trim()
    this.close()
    if (!isChanged) return
    if (editor.isDestroyed || !editor.isEditable) {
      this.around.putAside(words)
      return
    }
    const month = this.find()
    if (month !== undefined) {
      if (!retypeMonth(editor, month, words)) editor.emit('headingKept', { words, reason: 'noMonth' })
    } else if (words !== '') {
      const { $from } = editor.state.selection
      const line = { type: 'paragraph', content: [{ type: 'text', text: words }] }
      asOneUndo(editor, () => editor.commands.insertContentAt($from.posAtIndex($from.index(0), 0), line))
      editor.emit('headingKept', { words, reason: 'gone' })
    }
  }

  /** Ends, and gives the focus to the text if the field had it. */
  private leave(): void {
    if (!this.isOpen) return
    const hadFocus = [this.field, document.body].some((one) => one === document.activeElement)
    this.end()
    if (hadFocus && !this.editor.isDestroyed) this.editor.view.focus()
  }

  /** Leaves for the line above or below. With `x`, the cursor keeps its column. */
  private moveOut(direction: -1 | 1, x?: number): true {
    const { view } = this.editor
    const [first] = this.month.tasks
    if (direction < 0 && first.position === 0) return true
    // The text gets the focus first, so that a phone's keyboard stays up.
    view.focus()
    this.end()
    const { doc, tr } = view.state
    const start = positionOf(this.editor, first.id) ?? first.position
    let selection = Selection.near(doc.resolve(start), direction)
    if (x !== undefined && selection instanceof TextSelection) {
      view.dispatch(view.state.tr.setSelection(selection).scrollIntoView())
      const { top, bottom } = view.coordsAtPos(selection.head)
      const $near = doc.resolve(view.posAtCoords({ left: x, top: (top + bottom) / 2 })?.pos ?? selection.head)
      if ($near.sameParent(selection.$head)) selection = new TextSelection($near)
    }
    view.dispatch(tr.setSelection(selection).scrollIntoView())
    return true
  }

  /** Goes on with her selection in the text below. It takes in the whole heading. Returns the first task. */
  selectOn(): BlockId {
    const [{ id }] = this.month.tasks
    this.editor.view.focus()
    this.end()
    selectHeading(this.editor, id)
    return id
  }

  private enter(from: number, to: number): true {
    const { editor, words } = this
    const [{ id }] = this.month.tasks
    if (words.trim() === '') return this.moveOut(1)
    if (to === 0) addLineAbove(editor, id)
    // Inside the words, Enter only confirms them: half a month is no heading.
    else if (from < words.trimEnd().length) this.moveOut(1)
    else {
      editor.view.focus()
      asOneUndo(editor, () => {
        this.end()
        addFirstTask(editor, id)
      })
      editor.commands.scrollIntoView()
    }
    return true
  }

  /** Her words are written first, so that they are the step that is taken back, and can be redone. */
  private takeBack(command: 'undo' | 'redo'): true {
    const { editor, isChanged } = this
    const [{ id }] = this.month.tasks
    this.leave()
    editor.commands[command]()
    if (isChanged) this.around.reopen(id)
    return true
  }

  /** Does what a key means at the edges of the words. False if the key is the browser's. */
  private press(key: string): boolean {
    const { field, words } = this
    const { from, to } = selectionIn(field) ?? { from: this.caret, to: this.caret }
    switch (key) {
      case 'Enter':
        return this.enter(from, to)
      case 'Backspace':
        if (to > 0) return false
        return (words !== '' && removeLineAbove(this.editor, this.month.tasks[0].id)) || this.moveOut(-1)
      case 'Delete':
        return from === words.length && (words !== '' || this.moveOut(1))
      case 'selectAll':
        this.leave()
        return this.editor.commands.selectAll()
      case 'textStart':
      case 'textEnd':
        this.leave()
        return this.editor.commands.focus(key === 'textStart' ? 'start' : 'end')
      case 'ArrowLeft':
        return to === 0 && this.moveOut(-1)
      case 'ArrowRight':
        return from === words.length && this.moveOut(1)
      case 'ArrowUp':
        return isOnLine(field, from, 'first') && this.moveOut(-1, caretRect(field, from).left)
      case 'ArrowDown':
        return isOnLine(field, to, 'last') && this.moveOut(1, caretRect(field, to).left)
      case 'Shift+ArrowDown':
        return isOnLine(field, to, 'last') && Boolean(this.selectOn())
      case 'Shift+ArrowRight':
        return to === words.length && from < to && Boolean(this.selectOn())
      case 'undo':
      case 'redo':
        return this.takeBack(key)
      default:
        return false
    }
  }
}
