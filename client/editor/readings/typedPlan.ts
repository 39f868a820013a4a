import { Extension } from '@tiptap/core'
import { type EditorState, Plugin, PluginKey } from '@tiptap/pm/state'
import type { Node } from '@tiptap/pm/model'
import type { Block, Front } from '../../../shared/plan/block.ts'
import { check, type Finding } from '../../../shared/plan/check.ts'
import type { Plan } from '../../../shared/plan/plan.ts'
import { makeReader } from '../../../shared/reading/read.ts'
import { FRONT } from '../../../shared/text/schema.ts'
import { bindingOf } from '../yjs/binding.ts'
import { blocksOfEditor } from './blocks.ts'
import { isLong } from '../layout/longText.ts'
import { decorateBlocks, type BlockDecorations } from './blockDecorations.ts'

export type TypedPlanState = { plan: Plan; blocks: readonly Block[]; front: Front }

export const findingsOf = ({ plan, front, blocks }: TypedPlanState): Finding[] => check(plan, front, blocks)

type State = TypedPlanState & { decorations: BlockDecorations }

const key = new PluginKey<State>('typedPlan')

export const typedPlanOf = (state: EditorState): TypedPlanState | undefined => key.getState(state)

/** Keeps the typed plan and its decorations current, re-reading only changed blocks. */
export const TypedPlan = Extension.create<{ front: () => Front }>({
  name: 'typedPlan',
  addProseMirrorPlugins() {
    const read = makeReader()
    const readFront = this.options.front
    const stateOf = (doc: Node, before?: State): State => {
      const blocks = blocksOfEditor(doc)
      const stored = readFront()
      // Keeps its identity while unchanged, for selectors.
      const front = before && JSON.stringify(before.front) === JSON.stringify(stored) ? before.front : stored
      const { plan, labels } = read(front, blocks)
      return { plan, blocks, front, decorations: decorateBlocks(doc, blocks, plan, labels) }
    }
    return [
      new Plugin<State>({
        key,
        state: {
          init: (_config, { doc }) => stateOf(doc),
          apply: (transaction, before, _old, { doc }) =>
            transaction.docChanged || transaction.getMeta(key) === 'front' ? stateOf(doc, before) : before,
        },
        view: (view) => {
          const map = bindingOf(view.state)?.doc.getMap(FRONT)
          // Deferred: the binding must first render any body changes of the same Yjs transaction.
          const refresh = (): void =>
            queueMicrotask(() => {
              if (!view.isDestroyed) view.dispatch(view.state.tr.setMeta(key, 'front'))
            })
          map?.observe(refresh)
          return { destroy: () => map?.unobserve(refresh) }
        },
        props: {
          decorations: (state) => key.getState(state)?.decorations,
          // A :has selector would sometimes restyle the whole text.
          attributes: ({ doc }) => ({ 'data-long': String(isLong(doc.childCount)) }),
        },
      }),
    ]
  },
})
