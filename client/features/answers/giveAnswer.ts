/** An answer is written whole or not at all, and only for the words that she saw. */
import type { Editor } from '@tiptap/core'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { applyToEditor } from '../../editor/commands/write.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'

/** Why nothing was written. Each has its sentence in `answerWords`. */
export type Unanswered = 'edited' | 'refused' | 'notSuggestible'

const linesIn = memoizeWeak((blocks: readonly Block[]) => {
  const lines = Map.groupBy(blocks, ({ id, cell }) => (cell ? `${cell.table} ${cell.row}` : id))
  return new Map([...lines.values()].flatMap((line) => line.map(({ id }) => [id, line] as const)))
})

/** The blocks of a block's line: itself, or the cells of its row. */
export const blocksOfLine = ({ blocks }: TypedPlanState, block: BlockId): readonly Block[] =>
  linesIn(blocks).get(block) ?? []

export const textOfBlockId = (typed: TypedPlanState, block: BlockId): string =>
  blocksOfLine(typed, block).find(({ id }) => id === block)?.text ?? ''

const wordsOfLine = (typed: TypedPlanState, block: BlockId): string =>
  JSON.stringify(blocksOfLine(typed, block).map(({ text }) => text))

/** Writes the operations as one undo step, unless the lines of these `blocks` have changed since she was `shown` them. */
export function giveAnswer(
  editor: Editor,
  shown: TypedPlanState,
  blocks: readonly BlockId[],
  operations: readonly Operation[],
): Unanswered | null {
  const now = typedPlanOf(editor.state)
  if (!now || !editor.isEditable) return 'refused'
  if (blocks.some((block) => wordsOfLine(now, block) !== wordsOfLine(shown, block))) return 'edited'
  const { change, refused } = write(now, operations, newBlockId)
  const [refusal] = refused.values()
  if (refusal) return refusal === 'gone' ? 'edited' : refusal === 'notSuggestible' ? refusal : 'refused'
  applyToEditor(editor, change)
  planStoreOf(editor).flush()
  return null
}
