import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import { visibleText } from '../../../shared/inputs/html/visible.ts'
import { NODE_DEPTH } from '../../../shared/text/schema.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { isBlankPlan } from '../commands/blank.ts'
import { insertBlocks, takesBlocks } from './insertBlocks.ts'
import type { Pasted, readPasted } from './readPasted.ts'
import { MAX_CELLS, visibleHtml } from './visibleHtml.ts'
import type { ReadText } from './readText.ts'

/** What is pasted at once, UTF-16 units of text; a plan of a hundred pages has 200,000. */
const LONGEST = 300_000
/** Its HTML, UTF-16 units: Word writes some thirty characters of markup for one of text. */
const LONGEST_HTML = 30 * LONGEST

/** Whether HTML holds a sheet of figures; counted before it is parsed, which alone takes half a minute. */
const isSheet = (html: string): boolean => (html.match(/<t[dh][\s>]/giu)?.length ?? 0) > MAX_CELLS

/** Whether something stands deeper than the relay takes; `at` is the node's own depth. */
const isTooDeep = (node: Node, at: number): boolean =>
  at > NODE_DEPTH || node.children.some((child) => isTooDeep(child, at + 1))

const pastedOf = (event: ClipboardEvent): Pasted => ({
  text: event.clipboardData?.getData('text/plain') ?? '',
  html: event.clipboardData?.getData('text/html') ?? '',
})

const loadReader = prefetch(() => import('./readPasted.ts'))

/**
 * Pasting a plan into the text gives sections, goals and monthly items, like 导入; other words are pasted as
 * they are, and Ctrl+Shift+V pastes anything so. What is too long is refused before it is parsed.
 */
export const PlanPaste = Extension.create<{
  /** A text is about to be pasted as blocks; `isFirst` when nothing but a title was written before. */
  onRead: (read: ReadText, isFirst: boolean) => void
  onTooLong: () => void
}>({
  name: 'planPaste',
  addOptions: () => ({ onRead: () => undefined, onTooLong: () => undefined }),
  addProseMirrorPlugins() {
    const { editor, options } = this
    let isPlain = false
    // The reader loads after the editor. A paste before then waits for it, and is replayed.
    let reader: typeof readPasted | null = null
    let replayed: Pasted | null = null
    const loading = loadReader().then((module) => void (reader = module.readPasted))
    loading.catch((cause: unknown) => console.warn('paste:', cause))
    const replay = (pasted: Pasted): void => {
      if (editor.isDestroyed || !editor.isEditable) return
      replayed = pasted
      if (pasted.html === '') editor.view.pasteText(pasted.text)
      else editor.view.pasteHTML(pasted.html)
      replayed = null
    }
    return [
      new Plugin({
        props: {
          handleDOMEvents: {
            keydown: (_view, event) => {
              isPlain = event.shiftKey && (event.ctrlKey || event.metaKey)
              return false
            },
            paste: (_view, event) => {
              const { text, html } = pastedOf(event)
              if (text.length <= LONGEST && html.length <= LONGEST_HTML && !isSheet(html)) return false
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
            const pasted = replayed ?? pastedOf(event)
            if (isPlain || pasted.text + pasted.html === '' || !takesBlocks(view.state)) return false
            if (reader === null && replayed === null) {
              const retry = (): void => replay(pasted)
              loading.then(retry, retry)
              return true
            }
            const read = reader?.(pasted) ?? null
            if (read === null) return false
            options.onRead(read, isBlankPlan(view.state.doc))
            insertBlocks(editor, read)
            return true
          },
        },
      }),
    ]
  },
})
