import type { Editor } from '@tiptap/core'
import type { EditorState } from '@tiptap/pm/state'
import { AllSelection, TextSelection } from '@tiptap/pm/state'
import type { Node } from '@tiptap/pm/model'
import type { Block, Front } from '../../../shared/plan/block.ts'
import { type NodeJson, nodesOfBlocks } from '../../../shared/text/toDoc.ts'
import { isPlaceholderTitle, isBlankPlan } from '../commands/blank.ts'
import { isTitle } from '../commands/title.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { preserveLabels } from './preserveLabels.ts'

/** Whether the selection is at the top level, outside lists and tables. */
export function canInsertBlocks({ selection }: EditorState): boolean {
  return selection.$from.depth <= 1 && selection.$to.depth <= 1
}

/** A plan has one title, so a second one becomes an unnumbered heading. */
const demoteTitle = (node: NodeJson): NodeJson =>
  node.attrs?.['level'] === 0
    ? { ...node, attrs: { ...node.attrs, level: 1, number: node.attrs['number'] ?? '' } }
    : node

/** Whether the blocks replace the document: it is blank, and no title that someone wrote would be lost. */
function replacesDocument(doc: Node, blocks: readonly Block[]): boolean {
  if (!isBlankPlan(doc)) return false
  if (!isTitle(doc.firstChild)) return true
  const currentTitle = doc.textContent.trim()
  const title = blocks.find(({ kind, level }) => kind === 'heading' && level === 0)?.text.trim()
  return (
    title !== undefined && (currentTitle === '' || title === currentTitle || isPlaceholderTitle(currentTitle))
  )
}

/**
 * Replaces the selection with the blocks, as a separate undo step. They replace an empty line, and split a line
 * that has the cursor in its middle. Displayed numbers are preserved, including those after the insertion.
 */
export function insertBlocks(
  editor: Editor,
  read: { front: Front; blocks: readonly Block[]; nodes?: readonly NodeJson[] },
): void {
  const { doc } = editor.state
  const replacesAll = replacesDocument(doc, read.blocks)
  const before = isBlankPlan(doc) ? undefined : typedPlanOf(editor.state)
  const nodes = (read.nodes ?? nodesOfBlocks(read.blocks)).map((json) =>
    editor.schema.nodeFromJSON(replacesAll ? json : demoteTitle(json)),
  )
  const insert = (): boolean =>
    editor
      .chain()
      .command(({ tr }) => {
        if (!tr.selection.empty) tr.deleteSelection()
        return true
      })
      .command(({ tr, commands }) => {
        const { $from } = tr.selection
        const { parent, parentOffset, depth } = $from
        const size = nodes.reduce((sum, node) => sum + node.nodeSize, 0)
        let position = replacesAll ? 0 : $from.after(1)
        if (replacesAll || tr.selection instanceof AllSelection) tr.replaceWith(0, tr.doc.content.size, nodes)
        else if (depth !== 1) tr.insert(position, nodes)
        else if (parent.content.size === 0) {
          position = $from.before(1)
          tr.replaceWith(position, $from.after(1), nodes)
        } else if (parentOffset === 0) {
          position = $from.before(1)
          tr.insert(position, nodes)
        } else {
          if (parentOffset < parent.content.size) {
            commands.splitBlock()
            position = tr.selection.$from.before(1)
          }
          tr.insert(position, nodes)
        }
        if (before !== undefined) preserveLabels(tr, read, before)
        tr.setSelection(TextSelection.near(tr.doc.resolve(position + size), -1)).scrollIntoView()
        return true
      })
      .run()
  asOneUndo(editor, insert)
}
