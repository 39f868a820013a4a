import { type Command, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { EditorState } from '@tiptap/pm/state'
import { type Orientation, parsePage } from '#shared/plan/blocks/layout.ts'
import { isAttachmentLabel } from '#shared/reading/reader/frontMatter.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { newBlockId } from './ids.ts'

type State = Pick<EditorState, 'doc' | 'selection'>

const pageOf = (node: Node): Orientation | null => parsePage(node.attrs['page'])
const LONGEST_LABEL = 12

/** The pages around the cursor: their orientation, and the position of the block that starts them. */
export function currentPages({ doc, selection }: State): { orientation: Orientation; start: number } {
  const { $from } = selection
  let start: number | undefined
  for (let index = Math.min($from.index(0), doc.childCount - 1); index >= 0; index--) {
    const node = doc.child(index)
    const orientation = pageOf(node)
    const isLabel = node.isTextblock && node.nodeSize < LONGEST_LABEL && isAttachmentLabel(node.textContent)
    if (orientation !== null || isLabel) start ??= $from.posAtIndex(index, 0)
    if (orientation !== null) return { orientation, start: start ?? 0 }
  }
  return { orientation: 'portrait', start: start ?? 0 }
}

/** Whether the block at the cursor follows a page break. */
export function followsPageBreak({ doc, selection }: State): boolean {
  const index = selection.$from.index(0)
  return index > 0 && parsePage(doc.maybeChild(index)?.attrs['page']) !== null
}

/** A list or an image cannot start a page, so an empty line before it does. */
const startPage =
  (position: number, page: Orientation | null): Command =>
  ({ tr, editor }) => {
    if ('page' in (tr.doc.nodeAt(position)?.attrs ?? {})) tr.setNodeAttribute(position, 'page', page)
    else tr.insert(position, editor.schema.node(NODES.paragraph, { id: newBlockId(), page }))
    return true
  }

const topOfBlock = ({ selection: { $from } }: State): number => $from.posAtIndex($from.index(0), 0)

/** Breaks the page at the cursor, or above the table or list that it is in. */
export const insertPageBreak: Command = (props) => {
  const { tr, commands } = props
  const { $from } = tr.selection
  const { orientation } = currentPages(tr)
  if ($from.depth === 1 && $from.parentOffset > 0) {
    commands.setTextSelection($from.pos)
    commands.splitBlock()
  }
  return topOfBlock(tr) > 0 && startPage(topOfBlock(tr), orientation)(props)
}

export const removePageBreak: Command = (props) =>
  followsPageBreak(props.tr) && startPage(topOfBlock(props.tr), null)(props)

/** Turns the pages between the breaks around the cursor. */
export const turnPages: Command = (props) => {
  const { orientation, start } = currentPages(props.tr)
  return startPage(start, orientation === 'portrait' ? 'landscape' : start === 0 ? null : 'portrait')(props)
}

export const Pages = Extension.create({
  name: 'pages',
  // Before the hard break's Mod-Enter, and before Backspace joins blocks.
  priority: 1_001,
  addGlobalAttributes: () => [
    {
      types: [...TEXT_BLOCKS, NODES.table],
      attributes: {
        page: {
          default: null,
          keepOnSplit: false,
          parseHTML: (element) => parsePage(element.dataset['page']),
          renderHTML: ({ page }: Record<string, unknown>) => ({ 'data-page': parsePage(page) }),
        },
      },
    },
  ],
  addKeyboardShortcuts() {
    const { editor } = this
    return {
      'Mod-Enter': () => {
        asOneUndo(editor, () => editor.commands.command(insertPageBreak))
        return true
      },
      Backspace: () => {
        const { empty, $from } = editor.state.selection
        return (
          empty && $from.depth === 1 && $from.parentOffset === 0 && editor.commands.command(removePageBreak)
        )
      },
    }
  },
})
