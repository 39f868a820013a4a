/** When lines are read, and how Backspace and undo take a reading back. It loads with the reader. */
import type { Editor } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import { keydownHandler } from '@tiptap/pm/keymap'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { NODES } from '#shared/text/schema.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { endLineOnEnter } from './listKeys.ts'
import { newLinesOf } from './newLines.ts'
import { refuseOpening } from './openers.ts'
import { type Conversion, readNewLines } from './readNewLines.ts'
import { pluginExtension } from '../pluginExtension.ts'

const cursorLine = ({ state }: Editor): unknown => state.selection.$head.parent.attrs['id']

const lastStep = ({ state }: Editor): object | undefined => undoManagerOf(state)?.undoStack.at(-1)

/** The lines that each undo step converted, and the text that it left. Undoing the step refuses their reading. */
const conversionsOf = memoizeWeak((editor: Editor) => {
  const steps = new WeakMap<object, { lines: Conversion[]; doc: Node; next: unknown }>()
  undoManagerOf(editor.state)?.on('stack-item-popped', ({ stackItem }) => {
    for (const line of steps.get(stackItem)?.lines ?? []) {
      newLinesOf(editor).set(line.node.attrs['id'], { ...line, state: 'returned' })
      if (line.opened) refuseOpening(editor, line.node)
    }
  })
  return steps
})

function remember(editor: Editor, lines: Conversion[], next?: unknown): void {
  const step = lastStep(editor)
  if (step && lines.length > 0) conversionsOf(editor).set(step, { lines, doc: editor.state.doc, next })
}

/** Reads the lines that she has left. With the focus elsewhere, that includes the cursor's. */
export const readLeftLines = (editor: Editor, hasFocus = true): void =>
  remember(editor, readNewLines(editor, hasFocus ? cursorLine(editor) : null))

function hasColleagueIn({ view, state }: Editor): boolean {
  const element = view.nodeDOM(state.selection.$from.before(1)) as Element | null
  return Boolean(element?.querySelector('.collaboration-carets__caret'))
}

function enter(editor: Editor): boolean {
  const [lines, { parent, parentOffset, depth }] = [newLinesOf(editor), editor.state.selection.$from]
  if (depth !== 1) return false
  const id = cursorLine(editor)
  // After a reload, this page does not know that the line is hers.
  if (
    !lines.has(id) &&
    parentOffset === parent.content.size &&
    parent.type.name !== NODES.heading &&
    !hasColleagueIn(editor)
  )
    lines.set(id, { node: parent, state: 'edited', supplied: '' })
  let [isEnded, converted] = [false, [] as Conversion[]]
  const end = (): void => {
    isEnded = endLineOnEnter(editor)
    if (isEnded) converted = readNewLines(editor, cursorLine(editor))
  }
  asOneUndo(editor, end)
  if (!isEnded) return false
  remember(editor, converted, cursorLine(editor))
  return editor.commands.scrollIntoView()
}

/** Backspace right after an Enter that converted a line takes both back, unless a colleague has edited that line. */
function backspace(editor: Editor): boolean {
  const last = conversionsOf(editor).get(lastStep(editor) ?? editor)
  const { doc, selection } = editor.state
  if (!last || last.next !== cursorLine(editor) || !selection.empty) return false
  const ids = new Set([last.next, ...last.lines.map(({ node }) => node.attrs['id'] as unknown)])
  const linesIn = ({ children }: Node): string =>
    JSON.stringify(children.filter(({ attrs }) => ids.has(attrs['id'])))
  return linesIn(doc) === linesIn(last.doc) && editor.commands.undo()
}

export const LineReading = pluginExtension('lineReading', (editor) => {
  // A line also ends when she leaves it. And Enter may come before the reader, or during a composition.
  let timer: ReturnType<typeof setTimeout> | undefined
  const readSoon = (): void => {
    if (newLinesOf(editor).size === 0) return
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (editor.isDestroyed || !editor.state.selection.empty) return
      const { dom } = editor.view
      readLeftLines(editor, dom.ownerDocument.activeElement === dom)
    })
  }
  const onSelection = ({ transaction }: { transaction: Transaction }): void => {
    if (!transaction.docChanged && !isChangeOrigin(transaction)) readSoon()
  }

  return {
    props: {
      handleKeyDown: keydownHandler({ Enter: () => enter(editor), Backspace: () => backspace(editor) }),
      handleDOMEvents: { blur: readSoon, compositionend: readSoon },
    },
    view: () => {
      editor.on('selectionUpdate', onSelection)
      readSoon()
      return { destroy: () => void editor.off('selectionUpdate', onSelection) }
    },
  }
})
