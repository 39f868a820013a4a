import { Extension } from '@tiptap/core'
import { Plugin, PluginKey, type Selection, TextSelection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { changeMapping } from '../yjs/changeMapping.ts'

/** The key of `PlanPaste`, which loads with the reader. */
export const pasteKey = new PluginKey('planPaste')

const COMPOSING_RETRY_MS = 100

type Held = { clipboardData: DataTransfer; isPlain: boolean; selection: Selection }

/** An event's own data is readable only while it is dispatched. */
function copyOf(data: DataTransfer): DataTransfer {
  const copy = new DataTransfer()
  for (const type of ['text/plain', 'text/html']) copy.setData(type, data.getData(type))
  for (const file of data.files) copy.items.add(file)
  return copy
}

function paste({ dom }: EditorView, { clipboardData, isPlain }: Held): void {
  // The handlers know a plain paste by the keys that are down.
  dom.dispatchEvent(new KeyboardEvent('keydown', { ctrlKey: isPlain, shiftKey: isPlain }))
  dom.dispatchEvent(Object.assign(new Event('paste', { cancelable: true }), { clipboardData }))
  dom.dispatchEvent(new KeyboardEvent('keydown'))
}

/** Holds each paste until `PlanPaste` is there, and then makes it in its place, before what was typed there since. */
export const HeldPaste = Extension.create<{ onHolding: (isHolding: boolean) => void }>({
  name: 'heldPaste',
  // After LocalCursor has read the selection, and before every handler that pastes.
  priority: 1999,
  addProseMirrorPlugins() {
    const { onHolding } = this.options
    const held: Held[] = []
    let isPlain = false
    /** The user's own selection, while a held paste borrows the editor's. */
    let own: Selection | null = null
    const release = (view: EditorView): void => {
      if (view.isDestroyed) return
      if (view.composing) return void setTimeout(() => release(view), COMPOSING_RETRY_MS)
      for (let next = held.shift(); next !== undefined && view.editable; next = held.shift()) {
        const { selection, tr } = view.state
        own = selection.eq(next.selection) ? null : selection
        const behind = held.filter((one) => one.selection.eq(next.selection))
        view.dispatch(tr.setSelection(next.selection))
        paste(view, next)
        for (const one of behind) one.selection = view.state.selection
        if (own !== null) view.dispatch(view.state.tr.setSelection(own).scrollIntoView())
        own = null
      }
      onHolding(false)
    }
    return [
      new Plugin({
        appendTransaction: (transactions) => {
          for (const transaction of held.length > 0 || own !== null ? transactions : []) {
            if (!transaction.docChanged) continue
            const { doc } = transaction
            const mapping = changeMapping(transaction)
            own = own?.map(doc, mapping) ?? null
            for (const one of held) {
              const { selection } = one
              const mapped = selection.map(doc, mapping)
              // Words that were typed over the selection are not replaced.
              const isIntact = !selection.empty && mapped.content().eq(selection.content())
              one.selection = isIntact
                ? mapped
                : TextSelection.near(doc.resolve(mapping.map(selection.from, -1)))
            }
          }
          return null
        },
        view: (view) => {
          if (held.length > 0 && pasteKey.get(view.state)) queueMicrotask(() => release(view))
          return {}
        },
        props: {
          handleDOMEvents: {
            keydown: (_view, event) => {
              isPlain = event.shiftKey && (event.ctrlKey || event.metaKey)
            },
            paste: ({ state, editable }, event) => {
              if (pasteKey.get(state) || !editable || event.clipboardData === null) return false
              held.push({ clipboardData: copyOf(event.clipboardData), isPlain, selection: state.selection })
              onHolding(true)
              event.preventDefault()
              return true
            },
            // Its source keeps what is dragged in from outside.
            drop: ({ state, dragging }, event) => {
              if (!pasteKey.get(state) && dragging === null) event.preventDefault()
            },
          },
        },
      }),
    ]
  },
})
