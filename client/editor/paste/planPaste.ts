import { type Editor, Extension } from '@tiptap/core'
import { Plugin, type Transaction } from '@tiptap/pm/state'
import { isBlankPlan } from '../commands/blank.ts'
import { dropLines } from './fragment.ts'
import { insertBlocks } from './insertBlocks.ts'
import { clipboardContent } from './ordinaryPaste.ts'
import { readPasted } from './readPasted.ts'
import { removeClutter } from './removeClutter.ts'
import type { PastedPlan } from './readPastedText.ts'

/** Called before the blocks are inserted. `isFirst` is true if the plan had at most a title. */
export type OnRead = (read: PastedPlan, isFirst: boolean) => void

/** Replaces the selection of `tr` with a plan that was read. */
export function insertPastedPlan(editor: Editor, read: PastedPlan, onRead: OnRead, tr: Transaction): void {
  onRead(read, isBlankPlan(tr.doc))
  insertBlocks(editor, read, tr)
  // A second undo step, so that the web page's lines can come back alone.
  removeClutter(editor, read.clutter?.map(({ id, text }) => ({ block: id, text })) ?? [])
}

/**
 * Reads a pasted plan into sections, goals and monthly items, as 导入 does, and fits a fragment to the block at
 * the cursor. Ctrl+Shift+V pastes plain lines.
 */
export const PlanPaste = Extension.create<{ onRead: OnRead }>({
  name: 'planPaste',
  addOptions: () => ({ onRead: () => undefined }),
  addProseMirrorPlugins() {
    const { editor, options } = this
    let isPlain = false
    return [
      new Plugin({
        props: {
          handleDOMEvents: {
            keydown: (_view, event) => {
              isPlain = event.shiftKey && (event.ctrlKey || event.metaKey)
              return false
            },
          },
          handleDrop: (view, { clientX, clientY }, { content }, moved) => {
            const target = view.dragging && view.posAtCoords({ left: clientX, top: clientY })
            if (!target || !dropLines(editor, content.content, target.pos, moved !== false)) return false
            view.focus()
            return true
          },
          handlePaste: (view, event, slice) => {
            const pasted = clipboardContent(event)
            if (isPlain || pasted.text + pasted.html === '') return false
            const read = readPasted(editor, pasted, slice)
            if (typeof read === 'boolean') return read
            insertPastedPlan(editor, read, options.onRead, view.state.tr)
            return true
          },
        },
      }),
    ]
  },
})
