import { PluginKey } from '@tiptap/pm/state'
import { Decoration, type EditorView } from '@tiptap/pm/view'
import type { BlockId } from '#shared/plan/ids.ts'

/** The plugin that lets her type in a heading (months/headingTyping.ts). It loads with the reader. */
export const headingTypingKey = new PluginKey('headingTyping')

/** That plugin's `reuse`: the element that she is typing in, if it is the heading of `block`. */
type Reuse = (block: BlockId) => HTMLElement | undefined

function draw({ state }: EditorView, block: BlockId, words: string): HTMLElement {
  const open = (headingTypingKey.get(state)?.spec['reuse'] as Reuse | undefined)?.(block)
  if (open) return open
  const element = document.createElement('div')
  element.className = 'month-heading'
  // Only inside a widget that is not editable can the words be a field of their own.
  element.appendChild(document.createElement('div')).textContent = words
  return element
}

const stopEvent = ({ target }: Event): boolean => target instanceof HTMLElement && target.isContentEditable

/** The heading above a month's items. `block` is the first of them. */
export const monthHeadingWidget = (position: number, block: BlockId, words: string): Decoration =>
  Decoration.widget(position, (view) => draw(view, block, words), {
    side: -1,
    key: `month ${block} ${words}`,
    stopEvent,
  })
