import { type Editor, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, PluginKey, type PluginView, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import type { EditorView } from '@tiptap/pm/view'
import type * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { type BlockLabel, memoizedBlockLabels } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { FRONT } from '#shared/text/schema.ts'
import { isLong } from '../layout/longText.ts'
import { nearBlocks, nearRangeOf, type NodeRange, showAllInPrint } from '../layout/nearBlocks.ts'
import { bindingOf } from '../yjs/binding.ts'
import { type BlockDecorations, type DecorateBlock, decorateBlocks } from './blockDecorations.ts'
import { blocksOfEditor } from './blocks.ts'
import type { PlanChips } from './chipDecorations.ts'
import { pacerOf } from './pacer.ts'

/** The text's blocks with their numbers and month headings, which need no reader. */
export type LabelledText = {
  blocks: readonly Block[]
  front: Front
  labels: readonly BlockLabel[]
  /** A private copy, whose changes become suggestions. */
  isWordsOnly?: boolean
}
export type TypedPlanState = LabelledText & PlanReading

export type PlanReader = {
  monthlessHeadings: (text: LabelledText) => readonly string[]
  signatureLines: (blocks: readonly Block[]) => Set<number>
  /** Returns the same object for the same text. */
  read: (text: LabelledText) => TypedPlanState
  decorator: (text: LabelledText) => DecorateBlock
  /** See `showChips`. */
  chips?: (typed: TypedPlanState) => PlanChips
  /** Stores the period that holds after an edit. */
  storePeriod: (doc: Y.Doc, before: LabelledText, after: LabelledText) => void
}

type State = {
  /** The text that the decorations show. */
  shown: LabelledText
  decorations: BlockDecorations
  /** The reader, the chips and the range that the decorations were made with. */
  reader: PlanReader | undefined
  chips: PlanReader['chips']
  near: NodeRange
  /** While typing has outdated `shown`: converts the current text, once. */
  pending: (() => LabelledText) | null
}

const key = new PluginKey<State>('typedPlan')
export const readerKey = new PluginKey('reader')

export const readerOf = (state: EditorState): PlanReader | undefined =>
  readerKey.get(state)?.spec['reader'] as PlanReader | undefined

/** The blocks of exactly this state. Use `shownPlanOf` in code that runs on each key. */
export function labelledTextOf(state: EditorState): LabelledText | undefined {
  const own = key.getState(state)
  return own?.pending?.() ?? own?.shown
}

/** Typing changes no label, so this needs no new reading. */
export function labelOfNode(state: EditorState, node: Node): BlockLabel | undefined {
  const { blocks = [], labels = [] } = shownPlanOf(state) ?? {}
  return labels[blocks.findIndex(({ id }) => id === node.attrs['id'])]
}

/** The month heading and the number or dash that the page shows for a top-level line. */
export function shownLabelOf(state: EditorState, node: Node): { marker: string; monthHeading: string } {
  const { number = '', monthHeading = '' } = labelOfNode(state, node) ?? {}
  return { marker: 'level' in node.attrs ? '' : number || listMarker(node.textContent), monthHeading }
}

/** The typed plan of exactly this state, once the reader has loaded. */
export function typedPlanOf(state: EditorState): TypedPlanState | undefined {
  const text = labelledTextOf(state)
  return text && readerOf(state)?.read(text)
}

/** The blocks that the decorations were made from. They are the current ones, but their text may be older. */
export const shownPlanOf = (state: EditorState): LabelledText | undefined => key.getState(state)?.shown

const show = (doc: Node, text: LabelledText, reader: PlanReader | undefined, near: NodeRange): State => ({
  shown: text,
  decorations: decorateBlocks(
    doc,
    text.blocks,
    text.labels,
    near,
    reader?.decorator(text),
    reader?.monthlessHeadings(text),
    reader?.signatureLines,
  ),
  reader,
  chips: reader?.chips,
  near,
  pending: null,
})

/** The step and the position of its top-level block, if the transaction only changes text inside it. */
export function typedBlock({ steps, before }: Transaction): { position: number; step: ReplaceStep } | null {
  const [step] = steps
  if (steps.length !== 1 || !(step instanceof ReplaceStep)) return null
  const $from = before.resolve(step.from)
  const isInside = $from.depth === 1 && $from.parent.isTextblock && step.to <= $from.end()
  return isInside && step.slice.content.content.every(({ isInline }) => isInline)
    ? { position: $from.before(), step }
    : null
}

const schedulers = new WeakMap<EditorView, () => void>()

/** Gives the reader the source of its chips, and has them drawn. */
export function showChips(view: EditorView, chips: NonNullable<PlanReader['chips']>): void {
  const reader = readerOf(view.state)
  if (reader) reader.chips = chips
  schedulers.get(view)?.()
}

/** Reads again when typing pauses, the front matter changes, the reader arrives or the screen moves on. */
function refresher(editor: Editor, view: EditorView): PluginView {
  const front = bindingOf(view.state)?.doc.getMap(FRONT)
  const pacer = pacerOf(editor)
  let timer: ReturnType<typeof setTimeout> | undefined
  const refresh = (reason: State | 'front'): void => {
    if (!view.isDestroyed) view.dispatch(view.state.tr.setMeta(key, reason))
  }
  // Most words change no decoration, and a transaction costs every plugin, the toolbars and a frame.
  const onPause = (): void => {
    const { doc } = view.state
    const own = key.getState(view.state)
    if (own?.pending) pacer.ran()
    const next = own && show(doc, own.pending?.() ?? own.shown, readerOf(view.state), nearBlocks(editor, doc))
    if (next && (next.near !== own.near || !next.decorations.looksLike(own.decorations, doc))) refresh(next)
  }
  const schedule = (): void => {
    clearTimeout(timer)
    const own = key.getState(view.state)
    const reader = readerOf(view.state)
    const hasMoved = own?.near !== nearBlocks(editor, view.state.doc)
    if (!hasMoved && !own?.pending && own?.reader === reader && own?.chips === reader?.chips) return
    const pause = (own?.pending && !hasMoved) || view.composing ? pacer.delay() : 0
    timer = setTimeout(() => (view.composing ? schedule() : onPause()), pause)
  }
  // Deferred: the binding must first render any body changes of the same Yjs transaction.
  const onFront = (): void => queueMicrotask(() => refresh('front'))
  front?.observe(onFront)
  const unsubscribe = nearRangeOf(editor).subscribe(schedule)
  const stop = new AbortController()
  showAllInPrint(editor, onPause, stop.signal)
  schedulers.set(view, schedule)
  schedule()
  return {
    update: (_view, before) => {
      if (view.state.doc !== before.doc) schedule()
    },
    destroy: () => {
      clearTimeout(timer)
      front?.unobserve(onFront)
      unsubscribe()
      stop.abort()
    },
  }
}

/** Keeps the typed plan and its decorations. A key only moves the decorations; the reader runs in the pause. */
export const TypedPlanExtension = Extension.create<{ front: () => Front; isWordsOnly: boolean }>({
  name: 'typedPlan',
  addProseMirrorPlugins() {
    const { editor } = this
    const labelsOf = memoizedBlockLabels()
    const read = (doc: Node, previous?: Front): LabelledText => {
      const blocks = blocksOfEditor(doc)
      const stored = this.options.front()
      // Keeps its identity while unchanged, for selectors.
      const front = previous && JSON.stringify(previous) === JSON.stringify(stored) ? previous : stored
      return { blocks, front, labels: labelsOf(front, blocks), isWordsOnly: this.options.isWordsOnly }
    }
    const apply = (transaction: Transaction, state: State, editorState: EditorState): State => {
      const { doc, docChanged, before } = transaction
      const { shown, decorations } = state
      const reason = transaction.getMeta(key) as State | 'front' | undefined
      if (typeof reason === 'object') return reason
      if (!docChanged && reason !== 'front') return state
      const typed = typedBlock(transaction)
      if (typed === null)
        return show(doc, read(doc, shown.front), readerOf(editorState), nearBlocks(editor, doc))
      let current: LabelledText | undefined
      return {
        ...state,
        decorations: decorations.afterTyping(before, doc, typed.position, typed.step),
        pending: () => (current ??= read(doc, shown.front)),
      }
    }
    return [
      new Plugin<State>({
        key,
        state: {
          init: (_config, state) =>
            show(state.doc, read(state.doc), readerOf(state), nearBlocks(editor, state.doc)),
          apply,
        },
        view: (view) => refresher(editor, view),
        props: {
          decorations: (state) => key.getState(state)?.decorations,
          // A :has selector would sometimes restyle the whole text.
          attributes: ({ doc }) => ({ 'data-long': String(isLong(doc.childCount)) }),
        },
      }),
    ]
  },
})
