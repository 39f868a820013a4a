/** Lets the cursor into a month's heading, by pointer and by arrow keys. It loads with the reader. */
import { type Editor, Extension } from '@tiptap/core'
import { Plugin, Selection, TextSelection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'
import { drawnMonthWith } from '../commands/retypeMonth.ts'
import { headingTypingKey } from '../readings/monthHeading.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { newId } from '../../lib/newId.ts'
import type { FormDrafts } from '../../sync/record/drafts.ts'
import { offsetNear, placeCaret } from './caret.ts'
import { headingSelection, selectHeading } from './headingSelection.ts'
import { monthHeadingWords } from './messages.ts'
import { OpenHeading } from './openHeading.ts'

const FIELD = '.month-heading > div'

const ARROWS = { ArrowUp: 'up', ArrowDown: 'down', ArrowLeft: 'left', ArrowRight: 'right' } as const
const ARROW_FOR_DELETE_KEY: Record<string, string> = { Backspace: 'ArrowLeft', Delete: 'ArrowRight' }
const isArrow = (key: string): key is keyof typeof ARROWS => key in ARROWS

/** The words of the heading above the top-level block at this position. */
function fieldAbove(view: EditorView, position: number): HTMLElement | null {
  const block = view.nodeDOM(position)
  const above = block instanceof Element ? block.previousElementSibling : null
  return above?.matches('.month-heading') ? above.querySelector(FIELD) : null
}

function headingPlugin(editor: Editor, drafts: FormDrafts): Plugin {
  const putAside = (text: string): void =>
    drafts.keep({
      key: `form ${newId()}`,
      text,
      anchor: null,
      form: { label: messagesNow(monthHeadingWords).heading },
    })
  let current: OpenHeading | undefined
  const opened = (): OpenHeading | undefined => (current?.isOpen ? current : undefined)

  /** Only the heading with the cursor is editable, so the others are no tab stops and no obstacle to a selection. */
  const open = (first: unknown): HTMLElement | null => {
    const { view } = editor
    opened()?.end()
    const month = drawnMonthWith(view.state, first)
    const field = month ? fieldAbove(view, month.tasks[0].position) : null
    if (month === undefined || field === null) return null
    // Comments, the line's menu and colleagues take the cursor to be in this month.
    view.dispatch(
      view.state.tr.setSelection(TextSelection.create(view.state.doc, month.tasks[0].position + 1)),
    )
    current = new OpenHeading(editor, field, month, { reopen, putAside })
    return field
  }

  const reopen = (first: BlockId): void => {
    const field = open(first)
    if (field) placeCaret(field, Infinity)
  }

  const isBelowOpen = (y: number): boolean => y > (opened()?.field.getBoundingClientRect().bottom ?? Infinity)

  /** A drag that starts in a heading would stay in it. Once it has left, the editor follows the mouse instead. */
  const followDrag = (view: EditorView): void => {
    const dragging = new AbortController()
    const { signal } = dragging
    let first: BlockId | undefined
    const onMove = (event: MouseEvent): void => {
      if (isBelowOpen(event.clientY)) first = opened()?.selectOn()
      if (first === undefined) return
      event.preventDefault()
      selectHeading(editor, first, view.posAtCoords({ left: event.clientX, top: event.clientY })?.pos)
    }
    addEventListener('mousemove', onMove, { signal })
    addEventListener('pointerup', () => dragging.abort(), { signal })
    addEventListener('pointercancel', () => dragging.abort(), { signal })
  }

  /** The browser then places the caret, as in any text. */
  const onPointer = (view: EditorView, { target, shiftKey, clientY }: PointerEvent): void => {
    if (shiftKey && isBelowOpen(clientY)) opened()?.selectOn()
    const field = target instanceof Element ? target.closest('.month-heading')?.querySelector(FIELD) : null
    if (field && field !== opened()?.field && view.editable && !shiftKey)
      open(field.parentElement?.nextElementSibling?.getAttribute('data-id'))
    if (field && field === opened()?.field) followDrag(view)
  }

  const onKey = (view: EditorView, event: KeyboardEvent): boolean => {
    const { shiftKey, ctrlKey, metaKey, altKey } = event
    // Deleting goes on in the heading, so that words never pass it.
    const key =
      (view.state.selection.$head.parent.content.size > 0 && ARROW_FOR_DELETE_KEY[event.key]) || event.key
    if (!isArrow(key) || shiftKey || ctrlKey || metaKey || altKey || isImeKey(event)) return false
    const { doc, selection } = view.state
    const { $head } = selection
    if (!selection.empty || $head.depth === 0) return false
    const isBack = key === 'ArrowUp' || key === 'ArrowLeft'
    const position = isBack ? $head.before(1) : $head.after(1)
    const field = fieldAbove(view, position)
    // A list or a table above is left only from its last line.
    const isAtEdge = isBack || Selection.near(doc.resolve(position), -1).$head.sameParent($head)
    if (field === null || !isAtEdge) return false
    const isVertical = key === 'ArrowUp' || key === 'ArrowDown'
    const edge = isBack ? 0 : $head.parent.content.size
    if (isVertical ? !view.endOfTextblock(ARROWS[key]) : $head.parentOffset !== edge) return false
    const { left } = view.coordsAtPos($head.pos)
    if (open(doc.nodeAt(position)?.attrs['id']) === null) return false
    placeCaret(field, isVertical ? offsetNear(field, isBack ? 'last' : 'first', left) : isBack ? Infinity : 0)
    return true
  }

  return new Plugin({
    key: headingTypingKey,
    // A redraw keeps the element, and with it her words, the caret and an input method's composition.
    reuse: (block: BlockId) => {
      const heading = opened()
      return heading?.find()?.tasks[0].id === block ? heading.field.parentElement : undefined
    },
    props: { handleKeyDown: onKey, handleDOMEvents: { pointerdown: onPointer } },
    view: () => ({
      update: (view, before) => {
        if (view.state.doc !== before.doc || !view.editable) opened()?.follow()
      },
      destroy: () => queueMicrotask(() => editor.isDestroyed && opened()?.end()),
    }),
  })
}

/** Words that cannot be written to the text are kept among her `drafts`. */
export const headingTyping = (drafts: FormDrafts): Extension =>
  Extension.create({
    name: 'headingTyping',
    addProseMirrorPlugins() {
      return [headingSelection(this.editor), headingPlugin(this.editor, drafts)]
    },
  })
