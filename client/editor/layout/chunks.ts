import { Extension, isMacOS } from '@tiptap/core'
import { Plugin, Selection, TextSelection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { sameList } from '#shared/text/merge/node.ts'
import { isChunked, isLong } from './longText.ts'
import { NearChunks, nearRangeOf } from './nearBlocks.ts'
import { scrollAnchoring } from './scrollAnchor.ts'

/** Children per new chunk. */
const CHUNK_SIZE = 64
/** A larger chunk is split. */
const MAX_CHUNK_SIZE = 2 * CHUNK_SIZE
/** Rechunk when there are this many times more chunks than needed. */
const LOOSE = 4

/** Frames until a newly visible chunk has its real height. */
const FRAMES = 3

/** Repeats a scroll for a few frames, while estimated heights are replaced by real ones. */
export function repeatScroll(scroll: () => void, frames = FRAMES): void {
  scroll()
  if (frames > 0) requestAnimationFrame(() => repeatScroll(scroll, frames - 1))
}

const pieces = <T>(children: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(children.length / CHUNK_SIZE) }, (_, i) =>
    children.slice(i * CHUNK_SIZE, (i + 1) * CHUNK_SIZE),
  )

/** Splits children into chunks, reusing the previous boundaries in `starts`. */
export function splitIntoChunks<T>(children: readonly T[], starts: ReadonlySet<T>): T[][] {
  const chunks = splitRuns(children, (child) => !starts.has(child))
  return chunks.length > LOOSE * Math.ceil(children.length / CHUNK_SIZE)
    ? pieces(children)
    : chunks.flatMap((chunk) => (chunk.length > MAX_CHUNK_SIZE ? pieces(chunk) : [chunk]))
}

const isSlottable = (node: Node): node is Element | Text => node instanceof Element || node instanceof Text

/** Assigns the editor's children to slots without moving them in the DOM. */
class Chunks {
  readonly text: HTMLElement
  private readonly root: ShadowRoot
  private readonly changes: MutationObserver
  private readonly near: NearChunks
  /** Keyed by first child. */
  private slots = new Map<Element | Text, HTMLSlotElement>()

  constructor(text: HTMLElement, near: NearChunks) {
    this.text = text
    this.root = text.attachShadow({ mode: 'open', slotAssignment: 'manual' })
    this.near = near
    this.changes = new MutationObserver(() => this.assign())
    this.changes.observe(text, { childList: true })
    this.assign()
    text.dataset['chunked'] = ''
  }

  /** Handles added and removed children. A no-op if there are none. */
  update(): void {
    if (this.changes.takeRecords().length > 0) this.assign()
  }

  private assign(): void {
    const before = this.slots
    this.slots = new Map()
    let last: Element | null = null
    for (const children of splitIntoChunks(
      [...this.text.childNodes].filter(isSlottable),
      new Set(before.keys()),
    )) {
      const [start] = children
      if (start === undefined) continue
      const slot = before.get(start) ?? document.createElement('slot')
      const next: Element | null = last === null ? this.root.firstElementChild : last.nextElementSibling
      if (slot !== next) this.root.insertBefore(slot, next)
      if (!sameList(slot.assignedNodes(), children)) {
        slot.part.add('chunk')
        slot.style.setProperty('--blocks', String(children.length))
        slot.assign(...children)
        this.near.observe(slot)
      }
      this.slots.set(start, slot)
      last = slot
    }
    for (const [start, slot] of before) {
      if (this.slots.has(start)) continue
      slot.remove()
      this.near.forget(slot)
    }
    this.near.update()
  }
}

/**
 * Moves to the start or end of the text. Chromium cannot place the cursor in a chunk that has no layout, and scrolls
 * short when single blocks are skipped.
 */
function goToEnd({ state, dispatch, dom }: EditorView, end: 'start' | 'end', extend: boolean): boolean {
  const { doc, selection, tr } = state
  const { $head } = end === 'start' ? Selection.atStart(doc) : Selection.atEnd(doc)
  // The current selection may be a cell or node selection.
  dispatch(tr.setSelection(TextSelection.between(extend ? selection.$anchor : $head, $head)))
  const last = end === 'start' ? dom.firstElementChild : dom.lastElementChild
  repeatScroll(() => last?.scrollIntoView({ block: end }))
  return true
}

/**
 * Groups a long text into chunks, so that the browser skips off-screen layout per chunk (sheet.css). Skipping per
 * block costs a visibility check for every block on each key. Chunks are shadow DOM slots, so the DOM stays a flat
 * list. The slots are the boxes: with a wrapper, Chromium selects wrongly across them.
 */
export const ChunkedLayout = Extension.create({
  name: 'layOutInChunks',
  addKeyboardShortcuts() {
    const [start, end] = isMacOS() ? ['Mod-ArrowUp', 'Mod-ArrowDown'] : ['Mod-Home', 'Mod-End']
    const go = (to: 'start' | 'end', extend: boolean) => () =>
      isLong(this.editor.state.doc.childCount) && goToEnd(this.editor.view, to, extend)
    return {
      [start]: go('start', false),
      [end]: go('end', false),
      [`Shift-${start}`]: go('start', true),
      [`Shift-${end}`]: go('end', true),
    }
  },
  addProseMirrorPlugins() {
    let chunks: Chunks | null = null
    return [
      new Plugin({
        view: (view) => {
          const update = (): void => {
            if (chunks?.text === view.dom) chunks.update()
            else if (isChunked(view.state.doc.childCount))
              chunks = new Chunks(view.dom, new NearChunks(view, nearRangeOf(this.editor)))
          }
          update()
          return { update }
        },
      }),
      scrollAnchoring(),
    ]
  },
})
