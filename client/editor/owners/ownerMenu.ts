/** `@` in a line lists the members, and makes the chosen one the owner of its row. */
import type { Editor, Extension } from '@tiptap/core'
import { NODES } from '#shared/text/schema.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { pluginExtension } from '../pluginExtension.ts'
import { CaretMenu } from '../slash/caretMenu.ts'
import { ownerMenuWords } from './messages.ts'
import { pickOwner, settlePicks } from './pickOwner.ts'

export type MemberSource = {
  /** The offset of the `@` that is being typed at the end of this text, and the names that fit what follows it. */
  find: (text: string) => { start: number; names: readonly string[] } | null
  /** Calls back when `find` may give other names. */
  subscribe: (listener: () => void) => () => void
}

type Mention = { from: number; names: readonly string[] }

/** Longer than any name that is being typed. */
const LOOK_BACK = 32

function mentionAt({ state: { selection }, isEditable }: Editor, source: MemberSource): Mention | null {
  const { parent, parentOffset } = selection.$from
  if (!isEditable || !selection.empty || !parent.isTextblock || parent.type.name === NODES.heading)
    return null
  const before = parent.textBetween(Math.max(0, parentOffset - LOOK_BACK), parentOffset, undefined, '\n')
  const found = source.find(before)
  return found && { from: selection.from - before.length + found.start, names: found.names }
}

class OwnerMenu {
  readonly list = new CaretMenu('owner-menu', () => this.dismiss())
  private readonly editor: Editor
  private readonly source: MemberSource
  /** Only typing opens the list, so the arrow keys can pass an `@` that stays in the text. */
  private state: 'idle' | 'typing' | 'dismissed' = 'idle'

  constructor(editor: Editor, source: MemberSource) {
    this.editor = editor
    this.source = source
  }

  update(hasTyped = false): void {
    const { view } = this.editor
    const mention = hasTyped || this.state !== 'idle' ? mentionAt(this.editor, this.source) : null
    if (mention === null) this.state = 'idle'
    else if (this.state === 'idle' && view.hasFocus()) this.state = 'typing'
    if (this.state !== 'typing' || !mention?.names.length) {
      this.list.hide()
      return
    }
    const options = mention.names.map((name) => ({ label: name, run: () => this.choose(name) }))
    this.list.show(view, { from: mention.from, options, ...messagesNow(ownerMenuWords) })
  }

  dismiss(): void {
    if (this.state === 'typing') this.state = 'dismissed'
    this.list.hide()
  }

  private choose(name: string): void {
    const { editor } = this
    const pick = (): void => {
      const mention = editor.isDestroyed ? null : mentionAt(editor, this.source)
      if (mention) pickOwner(editor, mention.from, name)
    }
    if (!editor.view.composing) {
      pick()
      return
    }
    // A phone's keyboard composes every word. Leaving the text commits it, and the editor then reads the DOM.
    editor.view.dom.blur()
    editor.view.focus()
    setTimeout(pick)
  }
}

export const ownerMenu = (source: MemberSource): Extension =>
  pluginExtension('ownerMenu', (editor) => {
    let menu: OwnerMenu | null = null
    const settle = (): void => settlePicks(editor)
    return {
      view: () => {
        const own = (menu = new OwnerMenu(editor, source))
        const unsubscribe = source.subscribe(() => own.update())
        return {
          update: ({ state }, before) => {
            const [line, former] = [state.selection.$from.parent, before.selection.$from.parent]
            const isSameLine = line.attrs['id'] === former.attrs['id']
            own.update(isSameLine && line.content.size > former.content.size)
            if (!isSameLine || line.type !== former.type) settle()
          },
          destroy: () => {
            unsubscribe()
            own.list.destroy()
          },
        }
      },
      props: {
        handleKeyDown: (_view, event) => menu?.list.onKeyDown(event, ['Enter', 'Tab']) ?? false,
        handleDOMEvents: {
          blur: () => {
            menu?.dismiss()
            settle()
          },
        },
      },
    }
  })
