import type { Editor } from '@tiptap/core'
import { TextSelection } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { newBlockId } from '../schema/ids.ts'
import { topLevelPosition } from '../commands/move.ts'
import { requestSlashMenu } from '../slash/slashMenu.ts'

/** Opens the insert menu on a new line below the block, or on the block itself if it is empty. */
export function insertBelow(editor: Editor, index: number): void {
  const { doc, tr } = editor.state
  const node = doc.maybeChild(index)
  if (node === null) return
  const start = topLevelPosition(doc, index)
  const isEmptyLine = node.isTextblock && node.content.size === 0
  const at = isEmptyLine ? start : start + node.nodeSize
  const existingId: unknown = isEmptyLine ? node.attrs['id'] : null
  const lineId = typeof existingId === 'string' ? existingId : newBlockId()
  if (isEmptyLine) tr.setNodeAttribute(at, 'id', lineId)
  else tr.insert(at, editor.schema.node(NODES.paragraph, { id: lineId }))
  tr.setSelection(TextSelection.create(tr.doc, at + 1)).scrollIntoView()
  editor.view.dispatch(requestSlashMenu(tr, lineId))
  editor.view.focus()
}
