/**
 * Private API: replaces the binding's `mux`, and uses `mapping` and `_forceRerender`. A `compositionupdate` event
 * must restart ProseMirror's 5 s timeout on Android.
 */
import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Plugin } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { type ProsemirrorBinding, yCursorPluginKey, ySyncPluginKey } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { sharedEnd, sharedStart } from '#shared/text/sharedEnds.ts'
import { NODES } from '#shared/text/schema.ts'
import { bindingOf } from './binding.ts'
import { COMPOSITION, CompositionUndo } from './compositionUndo.ts'
import { itemsOf, itemText } from './items.ts'
import { rebaseInput } from './rebaseInput.ts'

/**
 * Copies a colleague's edit of `block` into the DOM text node that holds the composition. `replaceData` keeps the
 * browser's composition range, and ProseMirror leaves a node alone that already has the right text.
 * False if the edit touches the composed text or is not one plain replacement, or if that text is formatted.
 */
function patchComposedText(view: EditorView, block: Y.XmlElement, composed: string): boolean {
  const selection = view.dom.ownerDocument.getSelection()
  const node = selection?.focusNode
  if (selection === null || !(node instanceof Text)) return false
  const { $head } = view.state.selection
  // ProseMirror may rebuild a mark's element when the text beside it changes.
  if (($head.nodeBefore?.marks.length ?? 0) > 0) return false
  const before = $head.parent.textBetween(0, $head.parent.content.size, undefined, '\n')
  const after = block
    .toArray()
    .map((child) =>
      child instanceof Y.XmlText
        ? [...itemsOf(child)].map((item) => (item.deleted ? '' : itemText(item))).join('')
        : '\n',
    )
    .join('')
  const nodeStart = view.posAtDOM(node, 0) - $head.start()
  const composedAt = selection.focusOffset - composed.length
  if (before === after || !before.startsWith(node.data, nodeStart)) return false
  if (composedAt < 0 || !node.data.startsWith(composed, composedAt)) return false

  const prefix = sharedStart(before, after)
  const suffix = sharedEnd(before.slice(prefix), after.slice(prefix))
  const [from, to] = [prefix - nodeStart, before.length - suffix - nodeStart]
  if (to <= 0 || from >= node.length) return true
  if (from < 0 || to > node.length || (to >= composedAt && from <= selection.focusOffset)) return false
  node.replaceData(from, to - from, after.slice(prefix, after.length - suffix))
  return true
}

/** Blocks that keep their DOM when their attributes change (stableNodeView.ts). */
const STEADY: ReadonlySet<string> = new Set([NODES.goal, NODES.monthlyItem])

/** On Android, ProseMirror takes a composition for ended after 5 s without an event, although the browser's goes on. */
const KEEP_ALIVE_MS = 2000

/** Prepares the DOM for a transaction. False if rendering it could replace the text that is being composed. */
function tryKeepComposition(
  { changed }: Y.Transaction,
  binding: ProsemirrorBinding,
  view: EditorView,
  composed: string,
): boolean {
  const id: unknown = view.state.selection.$head.parent.attrs['id']
  const isOtherBlock = (type: unknown): boolean => {
    const node = type instanceof Y.XmlElement ? binding.mapping.get(type) : undefined
    return node !== undefined && !Array.isArray(node) && node.isTextblock && node.attrs['id'] !== id
  }
  const edited = new Set<unknown>()
  for (const [type, keys] of changed as Map<unknown, Set<unknown>>) {
    if (type === binding.type) return false
    if (type instanceof Y.XmlText && !isOtherBlock(type.parent)) edited.add(type.parent)
    if (type instanceof Y.XmlElement && !isOtherBlock(type) && (keys.has(null) || !STEADY.has(type.nodeName)))
      return false
  }
  const [block] = edited
  return (
    edited.size === 0 ||
    (edited.size === 1 && block instanceof Y.XmlElement && patchComposedText(view, block, composed))
  )
}

/**
 * Browsers abandon an IME composition when its DOM text is replaced, and the raw letters stay in the text. So an
 * edit that would replace it pauses the binding in both directions. The Yjs document keeps syncing. When the
 * composition ends, the editor catches up and the composed text is applied where its words are by then.
 */
export const CompositionGuard = Extension.create({
  name: 'compositionGuard',
  addExtensions: () => [CompositionUndo],
  addProseMirrorPlugins() {
    let paused: { base: Node; mux: ProsemirrorBinding['mux'] } | null = null
    let composed = ''
    let keepAlive: ReturnType<typeof setTimeout> | undefined
    return [
      new Plugin({
        props: {
          handleDOMEvents: {
            compositionupdate: (_view, { data }) => {
              composed = data
            },
            // Not before an input: some keyboards open a composition on any word that the cursor touches.
            input: (view) => {
              const renew = (): void => {
                if (view.isDestroyed || !view.composing) return
                view.dom.dispatchEvent(new CompositionEvent('compositionupdate', { data: composed }))
                keepAlive = setTimeout(renew, KEEP_ALIVE_MS)
              }
              clearTimeout(keepAlive)
              if (view.composing) keepAlive = setTimeout(renew, KEEP_ALIVE_MS)
            },
            compositionend: () => clearTimeout(keepAlive),
          },
        },
        // Colleagues' carets refer to text that is not rendered yet.
        filterTransaction: (transaction) =>
          paused === null || transaction.getMeta(yCursorPluginKey) === undefined,
        view: (view) => {
          const binding = bindingOf(view.state)
          if (binding === undefined) return {}
          const pause = (transaction: Y.Transaction): void => {
            if (paused !== null || !view.composing || transaction.origin === ySyncPluginKey) return
            if (
              transaction.origin instanceof Y.UndoManager ||
              tryKeepComposition(transaction, binding, view, composed)
            )
              return
            paused = { base: view.state.doc, mux: binding.mux }
            Object.assign(binding, { mux: () => undefined })
          }
          const resume = (): void => {
            if (paused === null || view.isDestroyed) return
            const { base, mux } = paused
            const typed = view.state
            paused = null
            Object.assign(binding, { mux })
            binding.mapping.clear()
            binding._forceRerender()
            view.dispatch(rebaseInput(base, typed, view.state).setMeta(COMPOSITION, true))
          }
          // In a microtask, after ProseMirror has read the committed text from the DOM.
          const resumeIfEnded = (): void => {
            if (paused !== null && !view.composing) queueMicrotask(resume)
          }
          const page = view.dom.ownerDocument
          binding.doc.on('beforeObserverCalls', pause)
          page.addEventListener('compositionend', resumeIfEnded)
          // A toolbar button leaves the composition open, and its command must see the current text.
          page.addEventListener('click', resume, true)
          return {
            update: resumeIfEnded,
            destroy: () => {
              binding.doc.off('beforeObserverCalls', pause)
              page.removeEventListener('compositionend', resumeIfEnded)
              page.removeEventListener('click', resume, true)
            },
          }
        },
      }),
    ]
  },
})
