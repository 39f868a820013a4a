import type { Editor } from '@tiptap/core'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { readText, write } from '#shared/writing/write.ts'
import { blocksOfEditor } from '../../../client/editor/readings/blocks.ts'
import { testId } from '../ids.ts'
import { applyToEditor } from './clientModules.ts'

const FRONT = { title: null, organisation: null, period: null, kind: null, numbering: DEFAULT_NUMBERING }

/** Moves an item block as a month picker does, also in an editor without the reader. False if the block is no item. */
export function moveToMonth(editor: Editor, block: BlockId, months: readonly number[]): boolean {
  const blocks = blocksOfEditor(editor.state.doc)
  if (blocks.find(({ id }) => id === block)?.kind !== 'monthlyItem') return false
  const entry = { block, kind: 'monthlyItem', index: 0 } as const
  const { change, refused } = write(
    readText({ front: FRONT, blocks }),
    [{ type: 'move', entry, months }],
    testId,
  )
  applyToEditor(editor, { steps: change.steps, decisions: {} })
  return refused.size === 0
}
