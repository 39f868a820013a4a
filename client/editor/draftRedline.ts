import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin, PluginKey } from '@tiptap/pm/state'
import { Decoration, DecorationSet, type EditorView } from '@tiptap/pm/view'
import { redlineMarks } from '#shared/documents/review/redlineMarks.ts'
import { at } from '#shared/text/merge/node.ts'
import { passagesOfEditor } from './comments/passages.ts'

const PAUSE_MS = 150

const key = new PluginKey<DecorationSet>('draftRedline')

/** CSS renders the words, so they are never copied or read back as text. */
function removed(position: number, tag: 'span' | 'div', words: string, side = -1): Decoration {
  const draw = (): HTMLElement => {
    const element = document.createElement(tag)
    element.className = 'draft-removed'
    element.dataset['words'] = words
    return element
  }
  return Decoration.widget(position, draw, { key: `${tag} ${side} ${words}`, side })
}

/** The outermost place between two text blocks that can hold a line; a table and its rows cannot. */
function placeBetween(doc: Node, above: number | undefined, below: number | undefined): number {
  if (below === undefined) return doc.content.size
  const $below = doc.resolve(below)
  const depth = above === undefined ? 0 : $below.sharedDepth(above)
  return $below.node(depth).type.spec['tableRole'] ? $below.before() : $below.before(depth + 1)
}

function redline(base: readonly string[], doc: Node): DecorationSet {
  const { passages, starts } = passagesOfEditor(doc)
  const marks = redlineMarks(
    base,
    passages.map(({ text }) => text),
  )
  const decorations = marks.map((mark): Decoration => {
    if (mark.kind === 'removedLines')
      return removed(placeBetween(doc, starts[mark.line - 1], starts[mark.line]), 'div', mark.text)
    const position = at(starts, mark.line) + mark.offset
    // Browsers type into the text before the cursor. Moving that across a widget would end a composition.
    return mark.kind === 'removed'
      ? removed(position, 'span', mark.text, mark.offset === 0 ? -1 : 1)
      : Decoration.inline(position, position + mark.text.length, { class: 'draft-added' })
  })
  return DecorationSet.create(doc, decorations)
}

const ignoreFiles = (data: DataTransfer | null): boolean =>
  data !== null && data.files.length > 0 && data.getData('text/plain') === ''

/** Shows how the text differs from the passages `base`. It is redrawn in pauses, and never during a composition. */
export const draftRedline = (base: readonly string[]): Extension =>
  Extension.create({
    name: 'draftRedline',
    // Sees a pasted file before the image node, which would upload it.
    priority: 102,
    addProseMirrorPlugins: () => [
      new Plugin<DecorationSet>({
        key,
        state: {
          init: () => DecorationSet.empty,
          apply: (transaction, shown) =>
            transaction.getMeta(key)
              ? redline(base, transaction.doc)
              : shown.map(transaction.mapping, transaction.doc),
        },
        view(view: EditorView) {
          let timer: ReturnType<typeof setTimeout> | undefined
          const schedule = (): void => {
            clearTimeout(timer)
            timer = setTimeout(
              () => (view.composing ? schedule() : view.dispatch(view.state.tr.setMeta(key, true))),
              PAUSE_MS,
            )
          }
          schedule()
          return {
            update: (_view, before) => {
              if (view.state.doc !== before.doc) schedule()
            },
            destroy: () => clearTimeout(timer),
          }
        },
        props: {
          decorations: (state) => key.getState(state),
          handlePaste: (_view, { clipboardData }) => ignoreFiles(clipboardData),
          handleDrop: (_view, { dataTransfer }) => ignoreFiles(dataTransfer),
        },
      }),
    ],
  })
