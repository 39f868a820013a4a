/** When new lines are read, and how Backspace takes a reading back. It loads with the reader. */
import { type Editor, Extension } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import { keydownHandler } from '@tiptap/pm/keymap'
import { Plugin, type Transaction } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { endLine, lineEndingAtCursor } from './itemTyping.ts'
import { hasNoWords, newLinesOf, type TrackedLine } from './newLines.ts'
import { readLines } from './readLines.ts'

const cursorLine = ({ state }: Editor): unknown => state.selection.$head.parent.attrs['id']

/** The last Enter that changed a line's kind or month: its undo step, the plain line, and the line that it started. */
type Conversion = { step: unknown; plain: TrackedLine; next: unknown }

const lastStep = ({ state }: Editor): unknown => undoManagerOf(state)?.undoStack.at(-1)

function lineReading(editor: Editor): Plugin {
  const lines = newLinesOf(editor)
  let conversion: Conversion | null = null

  const enter = (): boolean => {
    const plain = lineEndingAtCursor(editor)?.node
    const id = cursorLine(editor)
    const line = lines.get(id)
    if (!plain || !line || hasNoWords(plain, line)) return false
    if (plain.type.name === NODES.heading) return false
    if (line.state === (plain.eq(line.node) ? 'read' : 'returned')) line.state = 'typed'
    if (line.state !== 'typed') return false
    asOneUndo(editor, () => {
      endLine(editor)
      readLines(editor, cursorLine(editor))
    })
    editor.commands.scrollIntoView()
    const read = editor.state.doc.children.find(({ attrs }) => attrs['id'] === id)
    const isSame = read?.type === plain.type && read.attrs['months'] === plain.attrs['months']
    conversion = isSame
      ? null
      : { step: lastStep(editor), plain: { ...line, node: plain }, next: cursorLine(editor) }
    return true
  }

  const backspace = (): boolean => {
    if (!conversion || conversion.step !== lastStep(editor) || conversion.next !== cursorLine(editor))
      return false
    lines.set(conversion.plain.node.attrs['id'], { ...conversion.plain, state: 'returned' })
    conversion = null
    return editor.commands.undo()
  }

  // A line also ends when she leaves it. And Enter may come before the reader, or during a composition.
  let timer: ReturnType<typeof setTimeout> | undefined
  const readSoon = (): void => {
    if (lines.size === 0) return
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (editor.isDestroyed || !editor.state.selection.empty) return
      const { dom } = editor.view
      readLines(editor, dom.ownerDocument.activeElement === dom ? cursorLine(editor) : null)
    })
  }
  const onSelection = ({ transaction }: { transaction: Transaction }): void => {
    if (!transaction.docChanged && !isChangeOrigin(transaction)) readSoon()
  }

  return new Plugin({
    props: {
      handleKeyDown: keydownHandler({ Enter: enter, Backspace: backspace }),
      handleDOMEvents: { blur: readSoon, compositionend: readSoon },
    },
    view: () => {
      editor.on('selectionUpdate', onSelection)
      readSoon()
      return { destroy: () => void editor.off('selectionUpdate', onSelection) }
    },
  })
}

export const LineReading = Extension.create({
  name: 'lineReading',
  addProseMirrorPlugins() {
    return [lineReading(this.editor)]
  },
})
