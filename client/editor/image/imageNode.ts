import { type Editor, Node, type NodeViewRenderer } from '@tiptap/core'
import { Plugin, Selection } from '@tiptap/pm/state'
import { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { ATTRIBUTES, NODES } from '#shared/text/schema.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { messagesNow } from '../../i18n/messages.ts'
import type { PlanFiles } from '../../sync/files/planFiles.ts'
import { isOwnHtml } from '../paste/visibleHtml.ts'
import { insertImages } from './insertImages.ts'

/** Inserts the files of a paste or drop. Images that its HTML refers to are reported and never fetched. */
function receive(editor: Editor, data: DataTransfer | null): boolean {
  const html = data?.getData('text/html') ?? ''
  if (data === null || isOwnHtml(html)) return false
  // Word and Excel also offer copied text as a picture.
  const hasText = (): boolean =>
    new DOMParser().parseFromString(html, 'text/html').body.textContent.trim() !== ''
  if (data.files.length > 0 && !hasText()) {
    void insertImages(editor, [...data.files])
    return true
  }
  if (/<(?:img|v:imagedata)\s/iu.test(html))
    editor.emit('imagesRejected', { messages: [messagesNow(fileWords).notPasted] })
  return false
}

/**
 * A block that refers to a stored file. Only the editor's own HTML parses into one.
 * The view is passed in, so that the schema loads in plain Node.
 */
export const imageNode = (files: PlanFiles, view: NodeViewRenderer | null) =>
  Node.create({
    name: NODES.image,
    // Sees a paste before the handlers for text.
    priority: 101,
    group: 'block',
    atom: true,
    addStorage: () => ({ files }),
    addAttributes: () =>
      Object.fromEntries(
        Object.entries({ ...ATTRIBUTES.image, textAlign: null })
          .filter(([name]) => name !== 'id')
          .map(([name, value]) => [name, { default: value, rendered: false, parseHTML: () => null }]),
      ),
    parseHTML: () => [
      {
        tag: 'figure[data-image]',
        getAttrs: ({ dataset }) => parseUntrustedJson(ImageAttrs, dataset['image']) ?? false,
      },
    ],
    renderHTML: ({ node, HTMLAttributes }) => [
      'figure',
      { ...HTMLAttributes, 'data-image': JSON.stringify(node.attrs) },
    ],
    addNodeView: () => view,
    addProseMirrorPlugins() {
      const { editor } = this
      return [
        new Plugin({
          props: {
            handlePaste: (_view, event) => receive(editor, event.clipboardData),
            handleDrop: (view, { dataTransfer, clientX, clientY }) => {
              if (view.dragging !== null || !receive(editor, dataTransfer)) return false
              const { tr, doc } = view.state
              const target = view.posAtCoords({ left: clientX, top: clientY })
              if (target !== null) view.dispatch(tr.setSelection(Selection.near(doc.resolve(target.pos))))
              return true
            },
          },
        }),
      ]
    },
  })
