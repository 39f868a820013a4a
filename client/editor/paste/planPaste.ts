import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import { find, tokenize } from 'linkifyjs'
import { visibleText } from '#shared/reading/inputs/html/visible.ts'
import { NODE_DEPTH } from '#shared/text/schema.ts'
import { isBlankPlan } from '../commands/blank.ts'
import { setLinkify } from '../schema/lateLinkify.ts'
import { pasteKey } from './heldPaste.ts'
import { insertBlocks } from './insertBlocks.ts'
import { type Pasted, readPasted } from './readPasted.ts'
import { removeClutter } from './removeClutter.ts'
import { MAX_CELLS, visibleHtml } from './visibleHtml.ts'
import type { ReadText } from './readText.ts'

/** In UTF-16 units. A plan of a hundred pages has about 200,000. */
const MAX_TEXT_LENGTH = 300_000
/** Word writes about thirty characters of markup per character of text. */
const MAX_HTML_LENGTH = 30 * MAX_TEXT_LENGTH

/** Counts cells without parsing, which can take half a minute for a large spreadsheet. */
const hasTooManyCells = (html: string): boolean => (html.match(/<t[dh][\s>]/giu)?.length ?? 0) > MAX_CELLS

/** Whether a node nests deeper than the relay accepts. */
const isTooDeep = (node: Node, nodeDepth: number): boolean =>
  nodeDepth > NODE_DEPTH || node.children.some((child) => isTooDeep(child, nodeDepth + 1))

const clipboardContent = (event: ClipboardEvent): Pasted => ({
  text: event.clipboardData?.getData('text/plain') ?? '',
  html: event.clipboardData?.getData('text/html') ?? '',
})

/**
 * Reads a pasted plan into sections, goals and monthly items, as 导入 does, and fits a fragment to the block at
 * the cursor. Ctrl+Shift+V pastes plain lines. Oversized content is rejected before parsing.
 */
export const PlanPaste = Extension.create<{
  /** Called before the blocks are inserted. `isFirst` is true if the plan had at most a title. */
  onRead: (read: ReadText, isFirst: boolean) => void
  onTooLong: () => void
}>({
  name: 'planPaste',
  addOptions: () => ({ onRead: () => undefined, onTooLong: () => undefined }),
  addProseMirrorPlugins() {
    const { editor, options } = this
    setLinkify({ find, tokenize })
    let isPlain = false
    return [
      new Plugin({
        key: pasteKey,
        props: {
          handleDOMEvents: {
            keydown: (_view, event) => {
              isPlain = event.shiftKey && (event.ctrlKey || event.metaKey)
              return false
            },
            paste: (_view, event) => {
              const { text, html } = clipboardContent(event)
              if (text.length <= MAX_TEXT_LENGTH && html.length <= MAX_HTML_LENGTH && !hasTooManyCells(html))
                return false
              event.preventDefault()
              options.onTooLong()
              return true
            },
          },
          transformPastedHTML: visibleHtml,
          transformPastedText: visibleText,
          handlePaste: (view, event, slice) => {
            const { depth } = view.state.selection.$from
            if (slice.content.content.some((node) => isTooDeep(node, depth + 1))) {
              options.onTooLong()
              return true
            }
            const pasted = clipboardContent(event)
            if (isPlain || pasted.text + pasted.html === '') return false
            const read = readPasted(editor, pasted, slice)
            if (typeof read === 'boolean') return read
            options.onRead(read, isBlankPlan(view.state.doc))
            insertBlocks(editor, read)
            // A second undo step, so that the web page's lines can come back alone.
            removeClutter(editor, read.clutter?.map(({ id, text }) => ({ block: id, text })) ?? [])
            return true
          },
        },
      }),
    ]
  },
})
