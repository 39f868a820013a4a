import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, PluginKey, type PluginView, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import type { EditorView } from '@tiptap/pm/view'
import type { Block, Front } from '#shared/plan/block.ts'
import { check, type Finding } from '#shared/plan/check.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { BlockLabel } from '#shared/plan/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { FRONT } from '#shared/text/schema.ts'
import { isLong } from '../layout/longText.ts'
import { bindingOf } from '../yjs/binding.ts'
import { type BlockDecorations, decorateBlocks } from './blockDecorations.ts'
import { blocksOfEditor } from './blocks.ts'
import { readingEvents } from './readingMarks.ts'

/** Typing has paused after this long without a change. */
export const PAUSE_MS = 300

export type TypedPlanState = {
  plan: Plan
  blocks: readonly Block[]
  front: Front
  labels: readonly BlockLabel[]
}

export const findingsOf = memoizeWeak(({ plan, front, blocks }: TypedPlanState): Finding[] =>
  check(plan, front, blocks),
)

type State = {
  /** The reading that the decorations show. */
  shown: TypedPlanState
  decorations: BlockDecorations
  /** While typing has outdated `shown`: reads the current text, once. */
  pending: (() => TypedPlanState) | null
}

const key = new PluginKey<State>('typedPlan')

/** The typed plan of exactly this state. Use `shownPlanOf` in code that runs on each key. */
export function typedPlanOf(state: EditorState): TypedPlanState | undefined {
  const own = key.getState(state)
  return own?.pending?.() ?? own?.shown
}

/** The reading that the decorations were made from. It has the same blocks, but their text may be older. */
export const shownPlanOf = (state: EditorState): TypedPlanState | undefined => key.getState(state)?.shown

const show = (doc: Node, typed: TypedPlanState): State => ({
  shown: typed,
  decorations: decorateBlocks(doc, typed.blocks, typed.plan, typed.labels),
  pending: null,
})

/** The step and the position of its top-level block, if the transaction only changes text inside it. */
function typedBlock({ steps, before }: Transaction): { position: number; step: ReplaceStep } | null {
  const [step] = steps
  if (steps.length !== 1 || !(step instanceof ReplaceStep)) return null
  const $from = before.resolve(step.from)
  const isInside = $from.depth === 1 && $from.parent.isTextblock && step.to <= $from.end()
  return isInside && step.slice.content.content.every(({ isInline }) => isInline)
    ? { position: $from.before(), step }
    : null
}

/** Reads again when typing pauses or the front matter changes. */
function refresher(view: EditorView): PluginView {
  const front = bindingOf(view.state)?.doc.getMap(FRONT)
  let timer: ReturnType<typeof setTimeout> | undefined
  const refresh = (reason: State | 'front'): void => {
    if (!view.isDestroyed) view.dispatch(view.state.tr.setMeta(key, reason))
  }
  // Most words change no decoration, and a transaction costs every plugin, the toolbars and a frame.
  const onPause = (): void => {
    const { doc } = view.state
    const own = key.getState(view.state)
    const next = own?.pending && show(doc, own.pending())
    if (next && !next.decorations.looksLike(own.decorations, doc)) refresh(next)
  }
  const schedule = (): void => {
    clearTimeout(timer)
    if (key.getState(view.state)?.pending)
      timer = setTimeout(() => (view.composing ? schedule() : onPause()), PAUSE_MS)
  }
  // Deferred: the binding must first render any body changes of the same Yjs transaction.
  const onFront = (): void => queueMicrotask(() => refresh('front'))
  front?.observe(onFront)
  schedule()
  return {
    update: (_view, before) => {
      if (view.state.doc !== before.doc) schedule()
    },
    destroy: () => {
      clearTimeout(timer)
      front?.unobserve(onFront)
    },
  }
}

/** Keeps the typed plan and its decorations. A key only moves the decorations; the reader runs in the pause. */
export const TypedPlan = Extension.create<{ front: () => Front }>({
  name: 'typedPlan',
  addProseMirrorPlugins() {
    const reader = makeReader()
    const read = (doc: Node, previous?: Front): TypedPlanState => {
      const blocks = blocksOfEditor(doc)
      const stored = this.options.front()
      // Keeps its identity while unchanged, for selectors.
      const front = previous && JSON.stringify(previous) === JSON.stringify(stored) ? previous : stored
      const { plan, labels } = reader(front, blocks)
      return { plan, blocks, front, labels }
    }
    const apply = (transaction: Transaction, state: State): State => {
      const { doc, docChanged, before } = transaction
      const { shown, decorations } = state
      const reason = transaction.getMeta(key) as State | 'front' | undefined
      if (typeof reason === 'object') return reason
      if (!docChanged && reason !== 'front') return state
      const typed = typedBlock(transaction)
      if (typed === null) return show(doc, read(doc, shown.front))
      let current: TypedPlanState | undefined
      return {
        shown,
        decorations: decorations.afterTyping(before, doc, typed.position, typed.step),
        pending: () => (current ??= read(doc, shown.front)),
      }
    }
    return [
      new Plugin<State>({
        key,
        state: { init: (_config, { doc }) => show(doc, read(doc)), apply },
        view: refresher,
        props: {
          decorations: (state) => key.getState(state)?.decorations,
          handleDOMEvents: readingEvents,
          // A :has selector would sometimes restyle the whole text.
          attributes: ({ doc }) => ({ 'data-long': String(isLong(doc.childCount)) }),
        },
      }),
    ]
  },
})
