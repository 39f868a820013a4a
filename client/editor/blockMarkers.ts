import type { Editor, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { PluginKey, Selection } from '@tiptap/pm/state'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'
import { pluginExtension } from './pluginExtension.ts'

/** A chip at the end of a block, shown while the block contains `quote`. It is redrawn when `label` changes. */
export type BlockMarker = { block: BlockId; label: string; quote?: string; create: () => HTMLElement }
type Markers = ReadonlyMap<unknown, readonly BlockMarker[]>
type State = { markers: Markers; decorations: DecorationSet } | null

export function markerButton(className: string, onClick: () => void): HTMLElement {
  const button = document.createElement('button')
  button.type = 'button'
  button.className = `chip chip-open ${className}`
  button.addEventListener('mousedown', (event) => event.preventDefault())
  button.addEventListener('click', onClick)
  return button
}

function render(markers: readonly BlockMarker[]): HTMLElement {
  const element = document.createElement('span')
  element.className = 'chips'
  for (const { label, create } of markers) element.append(Object.assign(create(), { textContent: label }))
  return element
}

function decorate(doc: Node, markers: Markers): State {
  if (markers.size === 0) return null
  const widgets: Decoration[] = []
  doc.descendants((node, position) => {
    const own = markers
      .get(node.attrs['id'])
      ?.filter(({ quote }) => !quote || node.textContent.includes(quote))
    if (own?.length) {
      // In a cell or list item, the end of its last paragraph.
      const end = Selection.near(doc.resolve(position + node.nodeSize - 1), -1).to
      const key = own.map(({ block, label }) => `marker ${block} ${label}`).join()
      widgets.push(
        Decoration.widget(end, () => render(own), {
          side: 2,
          key,
          ignoreSelection: true,
          stopEvent: () => true,
        }),
      )
    }
    return !node.isTextblock
  })
  return { markers, decorations: DecorationSet.create(doc, widgets) }
}

/** An extension that shows one set of markers, and the function that replaces the set. */
export function blockMarkers(name: string): {
  extension: Extension
  set: (editor: Editor, markers: readonly BlockMarker[]) => void
} {
  const key = new PluginKey<State>(name)
  return {
    set(editor, markers) {
      if (editor.isDestroyed || (markers.length === 0 && key.getState(editor.state) === null)) return
      editor.view.dispatch(
        editor.state.tr.setMeta(
          key,
          Map.groupBy(markers, ({ block }) => block),
        ),
      )
    },
    extension: pluginExtension<State>(name, () => ({
      key,
      state: {
        init: () => null,
        apply: (transaction, state) => {
          const markers = transaction.getMeta(key) as Markers | undefined
          if (markers !== undefined) return decorate(transaction.doc, markers)
          return state !== null && transaction.docChanged ? decorate(transaction.doc, state.markers) : state
        },
      },
      props: { decorations: (state) => key.getState(state)?.decorations },
    })),
  }
}
