import type { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { EditorView } from '@tiptap/pm/view'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { visibleText } from '#shared/reading/inputs/html/visible.ts'
import { NODE_DEPTH } from '#shared/text/schema.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { pasteEntries } from './entries.ts'
import { MAX_PASTED_CELLS, visibleHtml } from './visibleHtml.ts'
import { pluginExtension } from '../pluginExtension.ts'

export type Pasted = { text: string; html: string }

/** In UTF-16 units. A plan of a hundred pages has about 200,000. */
const MAX_TEXT_LENGTH = 300_000
/** Word writes about thirty characters of markup per character of text. */
const MAX_HTML_LENGTH = 30 * MAX_TEXT_LENGTH

/** Counts cells without parsing, which can take half a minute for a large spreadsheet. */
const hasTooManyCells = (html: string): boolean =>
  (html.match(/<t[dh][\s>]/giu)?.length ?? 0) > MAX_PASTED_CELLS

export const isTooLong = ({ text, html }: Pasted): boolean =>
  text.length > MAX_TEXT_LENGTH || html.length > MAX_HTML_LENGTH || hasTooManyCells(html)

/** Whether a node nests deeper than the relay accepts. */
const isTooDeep = (node: Node, nodeDepth: number): boolean =>
  nodeDepth > NODE_DEPTH || node.children.some((child) => isTooDeep(child, nodeDepth + 1))

/** Looser than the reader's grammar, which has not loaded. */
const MAY_NAME_MONTH = new RegExp(`^.{0,12}(?:月|季度|${ENGLISH_MONTHS.join('|')})`, 'iu')

/** Lines under a section's or month's heading are left for the reader. */
function isHeadingLine({ textContent }: Node): boolean {
  const line = textContent.trim()
  return (typedNumber(line)?.level ?? Infinity) < 3 || MAY_NAME_MONTH.test(line)
}

export const clipboardContent = (event: ClipboardEvent): Pasted => ({
  text: event.clipboardData?.getData('text/plain') ?? '',
  html: event.clipboardData?.getData('text/html') ?? '',
})

/** Each editor's text before the first paste of several blocks that was made without the reader. */
export const beforeUnreadPaste = new WeakMap<EditorView, Node>()

/** What holds for every paste, also before the reader has loaded: limits, no hidden text, and a new undo step. */
export const ordinaryPaste = (onTooLong: () => void): Extension =>
  pluginExtension('ordinaryPaste', (editor) => ({
    props: {
      handleDOMEvents: {
        paste: (_view, event) => {
          if (!isTooLong(clipboardContent(event))) return false
          event.preventDefault()
          onTooLong()
          return true
        },
      },
      transformPastedHTML: visibleHtml,
      transformPastedText: visibleText,
      handlePaste: (view, _event, { content }) => {
        const { state } = view
        if (content.content.some((node) => isTooDeep(node, state.selection.$from.depth + 1))) {
          onTooLong()
          return true
        }
        undoManagerOf(state)?.stopCapturing()
        if (typedPlanOf(state) !== undefined) return false
        if (!content.content.some(isHeadingLine) && pasteEntries(editor, content.content)) return true
        if (content.childCount > 1 && !beforeUnreadPaste.has(view)) beforeUnreadPaste.set(view, state.doc)
        return false
      },
    },
  }))
