import type { Editor } from '@tiptap/core'
import { PluginKey, type Transaction } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { computePosition, flip, offset, shift, size } from '@floating-ui/dom'
import type { BlockId } from '#shared/plan/ids.ts'
import { NODES } from '#shared/text/schema.ts'
import { requestFix } from '../readings/fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { type SlashCommand, findCommands } from './commands.ts'
import { pluginExtension } from '../pluginExtension.ts'
import './slash.css'

/** A request from the ＋ button to open the menu on a line, without typing a slash. */
type MenuRequest = { line: string }

/** The space between the menu and the window's edge, in pixels. */
const EDGE = 8

const key = new PluginKey<MenuRequest | null>('slashMenu')

/** Opens the menu on a line, which must be empty and hold the cursor. */
export const requestSlashMenu = (transaction: Transaction, line: string): Transaction =>
  transaction.setMeta(key, { line } satisfies MenuRequest)

/** The text between the cursor and a word-initial slash, or the start of a requested line. Null if there is neither. */
function queryAt(editor: Editor, request: MenuRequest | null): { from: number; query: string } | null {
  const { selection } = editor.state
  const { $from } = selection
  if (!selection.empty || !$from.parent.isTextblock) return null
  const before = $from.parent.textBetween(0, $from.parentOffset, undefined, '￼')
  if (request !== null && $from.parent.attrs['id'] === request.line && /^[^\s/]{0,12}$/u.test(before))
    return { from: $from.start(), query: before }
  const match = /(?:^|\s)\/([^\s/]{0,12})$/u.exec(before)
  return match?.[1] === undefined ? null : { from: selection.from - match[1].length - 1, query: match[1] }
}

/** The menu's DOM and selection. Keys reach it through the plugin, so the focus stays in the text. */
class Menu {
  private readonly editor: Editor
  private readonly element = document.createElement('div')
  private readonly list = document.createElement('div')
  private readonly hint = document.createElement('p')
  private matches: SlashCommand[] = []
  private selected = 0
  private from = 0
  private dismissedAt = -1
  /** The last ＋ request that was completed or dismissed. */
  private handledRequest: MenuRequest | null = null

  constructor(editor: Editor) {
    this.editor = editor
    this.element.className = 'popup menu slash-menu'
    this.list.role = 'listbox'
    this.hint.className = 'menu-label slash-hint'
    this.element.append(this.list, this.hint)
    // A press on the scroll bar must leave the focus in the text.
    this.element.addEventListener('mousedown', (event) => event.preventDefault())
    this.element.hidden = true
    document.body.append(this.element)
  }

  get isOpen(): boolean {
    return !this.element.hidden
  }

  update(view: EditorView): void {
    const request = key.getState(view.state) ?? null
    const pendingRequest = request === this.handledRequest ? null : request
    const trigger = view.editable && !view.composing ? queryAt(this.editor, pendingRequest) : null
    if (trigger === null) {
      this.dismissedAt = -1
      if (!view.composing) this.handledRequest = request
    }
    if (trigger === null || trigger.from === this.dismissedAt) {
      this.element.hidden = true
      return
    }
    this.from = trigger.from
    this.matches = findCommands(trigger.query)
    // After ＋, text that matches no command is ordinary typing.
    if (this.matches.length === 0 && pendingRequest !== null) {
      this.close()
      return
    }
    this.selected = Math.min(this.selected, Math.max(0, this.matches.length - 1))
    this.render()
    this.element.hidden = false
    // The side is chosen by the full height.
    this.element.style.removeProperty('--available-height')
    const anchor = { getBoundingClientRect: () => rectOf(view, trigger.from) }
    void computePosition(anchor, this.element, {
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

  /** Unlike `scrollIntoView`, never scrolls the page. */
  private revealSelected(): void {
    const option = this.list.children[this.selected]?.getBoundingClientRect()
    if (option === undefined) return
    const { top, bottom } = this.element.getBoundingClientRect()
    this.element.scrollTop +=
      Math.min(0, option.top - top - EDGE) + Math.max(0, option.bottom - bottom + EDGE)
  }

  private render(): void {
    const words = messagesNow(editorWords)
    this.list.ariaLabel = words.insert
    const options = this.matches.map((command, index) => {
      const option = document.createElement('button')
      option.type = 'button'
      option.role = 'option'
      option.ariaSelected = String(index === this.selected)
      option.className = 'slash-option'
      option.textContent = command.label
      option.addEventListener('mousedown', () => this.run(command))
      return option
    })
    this.list.hidden = options.length === 0
    this.list.replaceChildren(...options)
    this.hint.textContent = options.length === 0 ? words.nothing : words.insertHint
  }

  /** Returns true if the menu handled the key. */
  onKeyDown(event: KeyboardEvent): boolean {
    if (!this.isOpen || isImeKey(event)) return false
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (move !== undefined && this.matches.length > 0) {
      this.selected = (this.selected + move + this.matches.length) % this.matches.length
      this.render()
      this.revealSelected()
      return true
    }
    if (event.key === 'Escape') {
      this.close()
      return true
    }
    const command = this.matches[this.selected]
    if (event.key !== 'Enter' || command === undefined) return false
    this.run(command)
    return true
  }

  /** Closes the menu until it is triggered again. */
  close(): void {
    this.dismissedAt = this.from
    this.handledRequest = key.getState(this.editor.state) ?? null
    this.element.hidden = true
    this.selected = 0
  }

  private run(command: SlashCommand): void {
    this.close()
    this.editor.chain().deleteRange({ from: this.from, to: this.editor.state.selection.from }).run()
    command.run(this.editor)
    // A phone has no room for both the fields and the keyboard; it shows them above the keyboard instead.
    const { parent } = this.editor.state.selection.$from
    const element = this.editor.view.nodeDOM(this.editor.state.selection.$from.before())
    const kind = (['goal', 'monthlyItem'] as const).find(
      (one) => NODES[one] === command.id && NODES[one] === parent.type.name,
    )
    if (kind && element instanceof HTMLElement && !matchMedia('(pointer: coarse)').matches)
      requestFix(element, { block: parent.attrs['id'] as BlockId, kind, index: 0 }, null)
  }

  destroy(): void {
    this.element.remove()
  }
}

function rectOf(view: EditorView, position: number): DOMRect {
  const { left, top, bottom } = view.coordsAtPos(position)
  return new DOMRect(left, top, 0, bottom - top)
}

/** `/` opens the insert menu, searchable by Chinese, pinyin or English names. */
export const SlashMenu = pluginExtension<MenuRequest | null>('slashMenu', (editor) => {
  let menu: Menu | null = null
  return {
    key,
    state: {
      init: () => null,
      apply: (transaction, request) => (transaction.getMeta(key) as MenuRequest | undefined) ?? request,
    },
    view: () => {
      menu = new Menu(editor)
      return { update: (view) => menu?.update(view), destroy: () => menu?.destroy() }
    },
    props: {
      handleKeyDown: (_view, event) => menu?.onKeyDown(event) ?? false,
      handleDOMEvents: {
        blur: () => {
          if (menu?.isOpen === true) menu.close()
        },
      },
    },
  }
})
