import { TextSelection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'
import { requestFix, markFixTrigger } from './fixRequest.ts'
import type { Chip } from './chips.ts'

/** Renders the readings that have no words of their own, at the end of their block. Clicking one opens its correction form. */
export const chipElement =
  (block: BlockId, chips: readonly Chip[]) =>
  (view: EditorView, place: () => number | undefined): HTMLElement => {
    const element = document.createElement('span')
    element.className = 'chips'
    element.contentEditable = 'false'
    for (const { words, field, goal, isOpen, why } of chips) {
      const chip = document.createElement('span')
      chip.className = isOpen ? 'chip chip-open' : 'chip'
      chip.textContent = words
      chip.title = why ?? words
      markFixTrigger(chip, field, goal)
      // On a phone, focus returns here when the form closes.
      chip.tabIndex = -1
      const ask = (): void => {
        if (view.editable) requestFix(chip, block, field, goal)
      }
      chip.addEventListener('click', ask)
      chip.addEventListener('keydown', (event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return
        event.preventDefault()
        event.stopPropagation()
        ask()
      })
      element.append(chip)
    }
    // Clicking non-editable content would move the cursor to the start of the text.
    element.addEventListener('mousedown', (event) => {
      event.preventDefault()
      const position = place()
      if (position === undefined || !view.editable) return
      view.dispatch(view.state.tr.setSelection(TextSelection.create(view.state.doc, position)))
      // On a phone that would bring up the keyboard.
      if (!matchMedia('(pointer: coarse)').matches) view.focus()
    })
    return element
  }
