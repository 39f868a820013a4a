import type { Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, PluginKey } from '@tiptap/pm/state'
import { Decoration, DecorationSet, type EditorView } from '@tiptap/pm/view'

type State = { decorations: DecorationSet; isHeld: boolean }

const key = new PluginKey<State>('cursorLine')

/** The position of the cursor's paragraph, or -1. */
const lineOf = ({ selection: { $head } }: EditorState): number =>
  $head.parent.isTextblock ? $head.before() : -1

function markLine(doc: Node, position: number): DecorationSet {
  const node = position < 0 ? null : doc.nodeAt(position)
  return node === null
    ? DecorationSet.empty
    : DecorationSet.create(doc, [Decoration.node(position, position + node.nodeSize, { 'data-cursor': '' })])
}

/** Labels unfold in the marked line. If that moved the text under a pressed mouse, a click would select words. */
function holdWhilePressed(view: EditorView): void {
  const stop = new AbortController()
  const release = (): void => {
    stop.abort()
    const own = view.isDestroyed ? undefined : key.getState(view.state)
    if (!own) return
    own.isHeld = false
    if (own.decorations.find()[0]?.from !== lineOf(view.state))
      view.dispatch(view.state.tr.setMeta(key, true))
  }
  for (const type of ['mouseup', 'dragend', 'keydown', 'contextmenu'])
    addEventListener(type, release, { signal: stop.signal })
  const own = key.getState(view.state)
  if (own) own.isHeld = true
}

/** Marks the cursor's paragraph, which shows its empty chips and its folded labels. */
export const cursorLine = (): Plugin<State> =>
  new Plugin<State>({
    key,
    state: {
      init: (_config, state) => ({ decorations: markLine(state.doc, lineOf(state)), isHeld: false }),
      apply: ({ docChanged }, own, _before, state) => {
        const line = lineOf(state)
        const stays = !docChanged && (own.isHeld || own.decorations.find()[0]?.from === line)
        return stays ? own : { ...own, decorations: markLine(state.doc, line) }
      },
    },
    props: { decorations: (state) => key.getState(state)?.decorations },
    // A listener of its own also hears of a drag that starts in a month's heading.
    view: (view) => {
      const hold = (): void => holdWhilePressed(view)
      view.dom.addEventListener('mousedown', hold)
      return { destroy: () => view.dom.removeEventListener('mousedown', hold) }
    },
  })
