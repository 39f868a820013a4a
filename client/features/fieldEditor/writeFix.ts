import type { Editor } from '@tiptap/core'
import type { Fix } from '#shared/plan/decisions/fix.ts'
import { fixIn } from '#shared/plan/decisions/fixAttributes.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'
import { setFix } from '../../editor/readings/setFix.ts'

/** A block's current corrections, or null if the block was deleted. */
export function currentFix(editor: Editor, block: BlockId): Fix | null {
  const position = positionOf(editor, block)
  if (position === null) return null
  return fixIn(editor.state.doc.nodeAt(position)?.attrs ?? {})
}

/** Replaces a block's corrections. Does nothing if the block was deleted. */
export function writeFix(editor: Editor, block: BlockId, fix: Fix): void {
  const position = positionOf(editor, block)
  if (position === null) return
  editor.view.dispatch(setFix(editor.state.tr, position, fix))
}
