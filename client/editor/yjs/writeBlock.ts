/**
 * Private API: replaces the binding's `_prosemirrorChanged` and `_forceRerender`, and uses `mapping`,
 * `beforeTransactionSelection` and `updateYFragment`.
 */
import type { Node } from '@tiptap/pm/model'
import type { EditorView } from '@tiptap/pm/view'
import {
  getRelativeSelection,
  type ProsemirrorBinding,
  updateYFragment,
  ySyncPluginKey,
} from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { writeMove } from './writeMove.ts'
import { pluginExtension } from '../pluginExtension.ts'

type Changed = { element: Y.XmlElement; node: Node }

/**
 * The single block changed since the last write: null if none changed, undefined for any other change. Compares node
 * identity with the binding's mapping.
 */
function changedBlock({ type, mapping }: ProsemirrorBinding, doc: Node): Changed | null | undefined {
  if (type.length !== doc.childCount) return undefined
  let changed: Changed | null = null
  let index = 0
  for (const element of type.toArray()) {
    const node = doc.child(index++)
    if (mapping.get(element) === node) continue
    if (changed !== null || !(element instanceof Y.XmlElement) || element.nodeName !== node.type.name)
      return undefined
    changed = { element, node }
  }
  return changed
}

function patchBinding(binding: ProsemirrorBinding, view: EditorView): void {
  const writeAll = binding._prosemirrorChanged.bind(binding)
  binding._prosemirrorChanged = (doc: Node) => {
    const changed = changedBlock(binding, doc)
    if (changed === undefined) {
      binding.doc.transact(() => {
        writeMove(binding, doc)
        writeAll(doc)
      }, ySyncPluginKey)
      return
    }
    binding.doc.transact(() => {
      if (changed !== null) updateYFragment(binding.doc, changed.element, changed.node, binding)
      binding.mapping.set(binding.type, doc)
      binding.beforeTransactionSelection = getRelativeSelection(binding, view.state)
    }, ySyncPluginKey)
  }
  const drawAll = binding._forceRerender.bind(binding)
  binding._forceRerender = () => {
    if (changedBlock(binding, view.state.doc) !== null) drawAll()
  }
}

/**
 * Patches two slow paths of y-tiptap.
 * 1. It scans the whole text for moved blocks on each key and cursor move. Single-block edits are written directly;
 *    other edits go through writeMove.ts and then the binding.
 * 2. It recreates all nodes when a plugin is registered, which defeats identity comparison from then on.
 */
export const WriteBlock = pluginExtension('writeBlock', () => ({
  view: (view) => {
    const { binding } = ySyncPluginKey.getState(view.state) as { binding: ProsemirrorBinding }
    if (!Object.hasOwn(binding, '_forceRerender')) patchBinding(binding, view)
    return {}
  },
}))
