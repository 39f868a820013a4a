import type { EditorView } from '@tiptap/pm/view'
import { computePosition, flip, offset, shift, size } from '@floating-ui/dom'
import { isImeKey } from '../../lib/ime.ts'
import './slash.css'

export type CaretOption = { label: string; run: () => void }

export type CaretMenuContent = {
  /** The position in the text that the menu stands below. */
  from: number
  label: string
  options: readonly CaretOption[]
  hint: string
}

/** The space between the menu and the window's edge, in pixels. */
const EDGE = 8

function rectOf(view: EditorView, position: number): DOMRect {
  const { left, top, bottom } = view.coordsAtPos(position)
  return new DOMRect(left, top, 0, bottom - top)
}

/** A list below the cursor. Keys reach it through a plugin, so the focus stays in the text. */
export class CaretMenu {
  private readonly element = document.createElement('div')
  private readonly list = document.createElement('div')
  private readonly hint = document.createElement('p')
  private readonly onEscape: () => void
  private options: readonly CaretOption[] = []
  private selected = 0

  constructor(className: string, onEscape: () => void) {
    this.onEscape = onEscape
    this.element.className = `popup menu caret-menu ${className}`
    this.list.role = 'listbox'
    this.hint.className = 'menu-label caret-hint'
    this.element.append(this.list, this.hint)
    // A press on an option or the scroll bar must leave the focus in the text.
    this.element.addEventListener('mousedown', (event) => event.preventDefault())
    this.element.hidden = true
    document.body.append(this.element)
  }

  get isOpen(): boolean {
    return !this.element.hidden
  }

  show(view: EditorView, { from, label, options, hint }: CaretMenuContent): void {
    const isSame =
      options.length === this.options.length &&
      options.every((option, at) => option.label === this.options[at]?.label)
    this.options = options
    this.list.ariaLabel = label
    this.hint.textContent = hint
    // A colleague's edit must not replace the option under her finger.
    if (!isSame || !this.isOpen) this.render()
    this.element.hidden = false
    // The side is chosen by the full height.
    this.element.style.removeProperty('--available-height')
    void computePosition({ getBoundingClientRect: () => rectOf(view, from) }, this.element, {
      placement: 'bottom-start',
      middleware: [
        offset(6),
        flip({ padding: EDGE }),
        shift({ padding: EDGE }),
        size({
          padding: EDGE,
          apply: ({ availableHeight }) =>
            this.element.style.setProperty('--available-height', `${availableHeight}px`),
        }),
      ],
    }).then(({ x, y }) => {
      Object.assign(this.element.style, { left: `${x}px`, top: `${y}px` })
      this.revealSelected()
    })
  }

  hide(): void {
    if (this.isOpen) this.element.hidden = true
  }

  /** Returns true if the menu handled the key. Any of `choosingKeys` runs the selected option. */
  onKeyDown(event: KeyboardEvent, choosingKeys: readonly string[] = ['Enter']): boolean {
    if (!this.isOpen || isImeKey(event)) return false
    const { length } = this.options
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (move !== undefined && length > 0) {
      this.select((this.selected + move + length) % length)
      this.revealSelected()
      return true
    }
    if (event.key === 'Escape') {
      this.onEscape()
      return true
    }
    const option = this.options[this.selected]
    if (!choosingKeys.includes(event.key) || option === undefined) return false
    option.run()
    return true
  }

  destroy(): void {
    this.element.remove()
  }

  private select(index: number): void {
    this.selected = index
    for (const [at, option] of Array.from(this.list.children).entries())
      option.ariaSelected = String(at === index)
  }

  /** Unlike `scrollIntoView`, never scrolls the page. */
  private revealSelected(): void {
    const option = this.list.children[this.selected]?.getBoundingClientRect()
    if (option === undefined) return
    const { top, bottom } = this.element.getBoundingClientRect()
    this.element.scrollTop +=
      Math.min(0, option.top - top - EDGE) + Math.max(0, option.bottom - bottom + EDGE)
  }

  private render(): void {
    const buttons = this.options.map(({ label }, index) => {
      const button = document.createElement('button')
      button.type = 'button'
      button.role = 'option'
      button.textContent = label
      button.addEventListener('click', () => this.options[index]?.run())
      return button
    })
    this.list.hidden = buttons.length === 0
    this.list.replaceChildren(...buttons)
    this.select(0)
  }
}
