/**
 * The blocks of a chunked text that are near the screen. Only these are decorated: as she types, ProseMirror, React
 * and the browser walk all of the text's nodes, also those that have no layout.
 */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { EditorView } from '@tiptap/pm/view'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { createObservable, type WritableObservable } from '../../lib/observable.ts'
import { isChunked } from './longText.ts'

/** Indexes of top-level nodes, with `to` the last one. */
export type NodeRange = { from: number; to: number }

const NEAR = '100% 0px'
/** So many nodes on each side are added, so that most scrolling redraws nothing. */
const SPARE = 64
const WHOLE: NodeRange = { from: 0, to: Infinity }

export const nearRangeOf = memoizeWeak((_editor: Editor): WritableObservable<NodeRange> =>
  createObservable({ from: 0, to: 2 * SPARE }),
)

/** The same object until the screen has moved out of it. */
export const nearBlocks = (editor: Editor, doc: Node): NodeRange =>
  isChunked(doc.childCount) ? nearRangeOf(editor).get() : WHOLE

/** Paper shows every block. It is laid out as soon as the event ends, so `redraw` must not wait. */
export function showAllInPrint(editor: Editor, redraw: () => void, signal: AbortSignal): void {
  const range = nearRangeOf(editor)
  const onPrint = (): void => {
    const before = range.get()
    if (before === WHOLE) return
    addEventListener('afterprint', () => range.set(before), { signal, once: true })
    range.set(WHOLE)
    redraw()
  }
  addEventListener('beforeprint', onPrint, { signal })
}

/** Moves a range along with the chunks that are near the screen. */
export class NearChunks {
  private readonly view: EditorView
  private readonly range: WritableObservable<NodeRange>
  private readonly near = new Set<HTMLSlotElement>()
  private readonly nearness = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries)
        if (target instanceof HTMLSlotElement) this.near[isIntersecting ? 'add' : 'delete'](target)
      this.update()
    },
    { rootMargin: NEAR, scrollMargin: NEAR },
  )

  constructor(view: EditorView, range: WritableObservable<NodeRange>) {
    this.view = view
    this.range = range
  }

  observe(chunk: HTMLSlotElement): void {
    this.nearness.observe(chunk)
  }

  forget(chunk: HTMLSlotElement): void {
    this.nearness.unobserve(chunk)
    this.near.delete(chunk)
  }

  /** Call it when chunks have other blocks. */
  update(): void {
    const { view, range } = this
    if (view.isDestroyed) return
    const ends = [...this.near]
      .map((chunk) => chunk.assignedElements())
      .flatMap((blocks) => [...blocks.slice(0, 1), ...blocks.slice(-1)])
      .map((block) => view.state.doc.resolve(Math.max(0, view.posAtDOM(block, 0))).index(0))
    const [from, to] = [Math.min(...ends), Math.max(...ends)]
    if (from < range.get().from || to > range.get().to) range.set({ from: from - SPARE, to: to + SPARE })
  }
}
