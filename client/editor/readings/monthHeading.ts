import { Selection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'

/** Dispatched on a clicked month heading; `detail` is the id of its first item. */
export const MONTH_HEADING_CLICK = 'gongni-month-heading'

/** The widget for the heading above a month's items. One without a `block`, such as 全年, has no month to change. */
export const monthHeadingElement =
  (block: BlockId | null, words: string) =>
  (view: EditorView, getPosition: () => number | undefined): HTMLElement => {
    const element = document.createElement('div')
    element.className = 'month-heading'
    element.contentEditable = 'false'
    element.textContent = words
    if (block === null) return element
    element.addEventListener('mousedown', (event) => {
      const position = getPosition()
      if (position === undefined || !view.editable || event.shiftKey || event.button !== 0) return
      event.preventDefault()
      view.dispatch(view.state.tr.setSelection(Selection.near(view.state.doc.resolve(position))))
      // Keys pressed before the picker has loaded must not reach the text.
      view.dom.blur()
      getSelection()?.removeAllRanges()
    })
    element.addEventListener('click', ({ shiftKey }) => {
      if (view.editable && !shiftKey)
        element.dispatchEvent(new CustomEvent(MONTH_HEADING_CLICK, { bubbles: true, detail: block }))
    })
    return element
  }
