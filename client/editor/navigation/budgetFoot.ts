/** Room in the text for an element at the foot of the budget section. It is no part of the document. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { PluginKey } from '@tiptap/pm/state'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'
import { pluginExtension } from '../pluginExtension.ts'
import { typedBlock } from '../readings/typedPlan.ts'

/** `before` is the top-level block that follows the section, or null at the text's end. New lines then go above it. */
type Foot = { element: HTMLElement; before: BlockId | null }
type State = (Foot & { decorations: DecorationSet }) | null

const key = new PluginKey<State>('budgetFoot')

function decorate(doc: Node, { element, before }: Foot): State {
  let position = doc.content.size
  doc.forEach(({ attrs }, offset) => {
    if (attrs['id'] === before) position = offset
  })
  const widget = Decoration.widget(position, element, {
    side: -2,
    key: 'budgetFoot',
    ignoreSelection: true,
    stopEvent: () => true,
  })
  return { element, before, decorations: DecorationSet.create(doc, [widget]) }
}

export const BudgetFoot = pluginExtension<State>('budgetFoot', () => ({
  key,
  state: {
    init: () => null,
    apply(transaction, state) {
      const { doc, docChanged, mapping } = transaction
      const foot = transaction.getMeta(key) as Foot | null | undefined
      if (foot !== undefined) return foot && decorate(doc, foot)
      if (state === null || !docChanged) return state
      // A colleague's edit replaces the whole text, and mapping would drop the widget.
      return typedBlock(transaction)
        ? { ...state, decorations: state.decorations.map(mapping, doc) }
        : decorate(doc, state)
    },
  },
  props: { decorations: (state) => key.getState(state)?.decorations },
}))

export function setBudgetFoot(editor: Editor, foot: Foot | null): void {
  if (!editor.isDestroyed) editor.view.dispatch(editor.state.tr.setMeta(key, foot))
}
