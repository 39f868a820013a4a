import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { endOfBody } from '#shared/reading/render/endOfBody.ts'
import { writeNotes } from '#shared/text/draftNotes.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { isBlankPlan } from '../../editor/commands/blank.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'
import { blocksOfEditor } from '../../editor/readings/blocks.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { insertBlocks, canInsertBlocks } from '../../editor/paste/insertBlocks.ts'
import { bindingOf } from '../../editor/yjs/binding.ts'
import type { ImportPlace } from './ImportDialog.tsx'
import type { Imported } from './readImportSource.ts'

/** The destinations for an import into the open plan. A blank plan needs no choice. */
export const importPlaces = (editor: Editor, mayCreate: boolean): ImportPlace[] =>
  isBlankPlan(editor.state.doc)
    ? []
    : [
        'end',
        ...(canInsertBlocks(editor.state) ? ['cursor' as const] : []),
        ...(mayCreate ? ['new' as const] : []),
      ]

/** A JSON export keeps its block ids, which the open plan may already have. */
const withNewIds = (node: NodeJson): NodeJson => ({
  ...node,
  ...(node.attrs?.['id'] === undefined ? {} : { attrs: { ...node.attrs, id: newBlockId() } }),
  ...(node.content === undefined ? {} : { content: node.content.map(withNewIds) }),
})

/** The end of the body: a signature and its annexes stay below what is added. */
function endPosition(editor: Editor): number {
  const { doc } = editor.state
  const closing = endOfBody(blocksOfEditor(doc))
  const position = closing === undefined ? null : positionOf(editor, closing.id)
  return position === null ? doc.content.size : position + 1
}

/**
 * Inserts an import at the end or after the selection. Returns its first block, or null if the editor was
 * destroyed.
 */
export function importBlocks(editor: Editor, read: Imported, place: 'end' | 'cursor'): BlockId | null {
  if (editor.isDestroyed) return null
  for (const [hash, file] of read.files ?? []) void editor.storage.image.files.add({ ...file, hash })
  editor.commands.setTextSelection(place === 'end' ? endPosition(editor) : editor.state.selection.to)
  const content = read.nodes === undefined ? read : contentOfNodes(read.front, read.nodes.map(withNewIds))
  insertBlocks(editor, content)
  const doc = bindingOf(editor.state)?.doc
  if (doc && read.notes) {
    const ids = new Map(read.blocks.map(({ id }, index) => [id, content.blocks[index]?.id]))
    writeNotes(
      doc,
      read.notes.map((note) => ({ ...note, block: ids.get(note.block) ?? note.block })),
    )
  }
  return content.blocks[0]?.id ?? null
}
