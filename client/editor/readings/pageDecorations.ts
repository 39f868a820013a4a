import type { Node } from '@tiptap/pm/model'
import { Decoration, type EditorView } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import type { BlockLabel } from '#shared/plan/numbering/numbering.ts'
import { type NoticeLine, noticeParts } from '#shared/reading/reader/frontMatter.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { layoutWords } from '../messages/layout.ts'

const MENTIONS_ATTACHMENT = /^\s*附/u
const BELOW_TITLE = 10

/** The line above a block that starts a page. A stored break has a button that removes it. */
const breakElement =
  (orientation: Orientation, isStored: boolean) =>
  (view: EditorView, getPosition: () => number | undefined): HTMLElement => {
    const words = messagesNow(layoutWords)
    const element = Object.assign(document.createElement('div'), {
      className: 'page-break',
      contentEditable: 'false',
      lang: currentLanguage(),
      textContent: words[orientation],
    })
    if (!isStored) return element
    const button = element.appendChild(
      Object.assign(document.createElement('button'), { type: 'button', tabIndex: -1, textContent: '×' }),
    )
    button.title = words.removePageBreak
    button.setAttribute('aria-label', words.removePageBreak)
    button.addEventListener('mousedown', (event) => event.preventDefault())
    button.addEventListener('click', () => {
      const position = getPosition()
      if (position !== undefined && view.editable)
        view.dispatch(view.state.tr.setNodeAttribute(position, 'page', null))
    })
    return element
  }

function kindOf({ id, level, cell, list }: Block, signature: ReadonlySet<unknown>): NoticeLine['kind'] {
  if (cell ?? list) return 'other'
  return level === 0 ? 'title' : signature.has(id) ? 'signature' : 'text'
}

/** Returns a function that gives the decorations for pages, 主送机关 and 附件. Call it for each top-level node, in order. */
export function pageDecorator(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
  signature: ReadonlySet<unknown>,
): (node: Node, position: number, index: number) => Decoration[] {
  // This runs on keys that change the structure. Without attachments, only the lines below the title matter.
  const hasAttachment = blocks.some(({ text }) => MENTIONS_ATTACHMENT.test(text))
  const end = hasAttachment ? blocks.length : blocks.findIndex(({ level }) => level === 0) + BELOW_TITLE
  const parts = noticeParts(
    blocks.slice(0, end).map((block, index) => ({
      kind: kindOf(block, signature),
      text: `${labels[index]?.monthHeading ?? ''}${labels[index]?.number ?? ''}${block.text}`,
      startsPage: block.page !== undefined,
    })),
  )
  let orientation: Orientation = 'portrait'
  return (node, position, index) => {
    const decorations: Decoration[] = []
    const page = node.attrs['page'] ? blocks[index]?.page : undefined
    const part = node.isTextblock ? parts.get(index) : undefined
    orientation = page ?? orientation
    if (position > 0 ? page !== undefined || part === 'label' : page === 'landscape') {
      const isStored = position > 0 && page !== undefined
      const key = `page ${blocks[index]?.id} ${orientation} ${isStored} ${currentLanguage()}`
      decorations.push(Decoration.widget(position, breakElement(orientation, isStored), { side: -2, key }))
    }
    const end = position + node.nodeSize
    if (part !== undefined) decorations.push(Decoration.node(position, end, { 'data-part': part }))
    if (orientation === 'landscape' && !node.isTextblock)
      decorations.push(Decoration.node(position, end, { 'data-landscape': '' }, { orientation }))
    return decorations
  }
}
