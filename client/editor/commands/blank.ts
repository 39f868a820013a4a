import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { Selection } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { commonWords } from '../../i18n/common.ts'
import { isTitleNode } from './title.ts'

const isHeading = (node: Node): boolean => node.type.name === NODES.heading

/** Whether the body is empty and has a line to type in. */
function isBlank(doc: Node): boolean {
  const { lastChild } = doc
  if (lastChild === null || lastChild.type.name !== NODES.paragraph) return false
  return doc.content.content.every(
    (node, index) => (index === 0 && isHeading(node)) || (node.isTextblock && node.content.size === 0),
  )
}

/** Whether the plan has nothing but a title. */
export const isBlankPlan = (doc: Node): boolean =>
  doc.children.every(
    (node, index) => (index === 0 && isTitleNode(node)) || (node.isTextblock && node.content.size === 0),
  )

const PLACEHOLDERS = Object.values(commonWords).map(
  ({ blankTitle }) => new RegExp(`^${blankTitle('\\d{4}')}$`, 'u'),
)

/** Whether this is the default title of a blank plan. */
export const isPlaceholderTitle = (text: string): boolean =>
  PLACEHOLDERS.some((placeholder) => placeholder.test(text.trim()))

/** Places the cursor in a blank plan. A plan with content opens unfocused. */
export function focusBlankPlan(editor: Editor): void {
  if (isBlank(editor.state.doc)) editor.commands.focus('end', { scrollIntoView: false })
}

/**
 * A click below the text moves the cursor to the end, adding a line after a heading or table. Returns false for other
 * clicks.
 */
export function writeBelow(
  editor: Editor,
  { target, clientY }: { target: EventTarget; clientY: number },
): boolean {
  const { dom, state } = editor.view
  const isSheet = target === dom || (target instanceof Element && target.classList.contains('sheet'))
  const bottom = dom.lastElementChild?.getBoundingClientRect().bottom ?? 0
  if (!editor.isEditable || !isSheet || clientY <= bottom) return false
  const { lastChild, content } = state.doc
  const needsLine =
    lastChild === null || isHeading(lastChild) || lastChild.isAtom || lastChild.type.name === NODES.table
  const chain = editor.chain()
  if (needsLine) chain.insertContentAt(content.size, { type: NODES.paragraph })
  chain
    .command(({ tr }) => {
      tr.setSelection(Selection.atEnd(tr.doc)).scrollIntoView()
      return true
    })
    .run()
  // TipTap's focus waits for the next frame, and keys typed before then would be lost.
  editor.view.focus()
  return true
}
