import type { Editor } from '@tiptap/core'
import { PluginKey, type Transaction } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'
import { NODES } from '#shared/text/schema.ts'
import { requestFix } from '../readings/fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { CaretMenu } from './caretMenu.ts'
import { type SlashCommand, findCommands } from './commands.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** A request from the ＋ button to open the menu on a line, without typing a slash. */
type MenuRequest = { line: string }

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

/** When the menu is open, and what its commands do. */
class Menu {
  readonly list = new CaretMenu('slash-menu', () => this.close())
  private readonly editor: Editor
  private from = 0
  private dismissedAt = -1
  /** The last ＋ request that was completed or dismissed. */
  private handledRequest: MenuRequest | null = null

  constructor(editor: Editor) {
    this.editor = editor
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
      this.list.hide()
      return
    }
    this.from = trigger.from
    const matches = findCommands(trigger.query)
    // After ＋, text that matches no command is ordinary typing.
    if (matches.length === 0 && pendingRequest !== null) {
      this.close()
      return
    }
    const words = messagesNow(editorWords)
    this.list.show(view, {
      from: trigger.from,
      label: words.insert,
      options: matches.map((command) => ({ label: command.label, run: () => this.run(command) })),
      hint: matches.length === 0 ? words.nothing : words.insertHint,
    })
  }

  /** Closes the menu until it is triggered again. */
  close(): void {
    this.dismissedAt = this.from
    this.handledRequest = key.getState(this.editor.state) ?? null
    this.list.hide()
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
      return { update: (view) => menu?.update(view), destroy: () => menu?.list.destroy() }
    },
    props: {
      handleKeyDown: (_view, event) => menu?.list.onKeyDown(event) ?? false,
      handleDOMEvents: {
        blur: () => {
          if (menu?.list.isOpen === true) menu.close()
        },
      },
    },
  }
})
