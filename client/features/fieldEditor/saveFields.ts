/** Saves a draft in one undo step. */
import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Operation, OperationRefusal, SetFields } from '#shared/writing/operations.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { cachedBlocks } from '../../editor/readings/blocks.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import type { EntryDraft } from './draft.ts'
import { isRewritten, rebaseDraft } from './rebaseDraft.ts'

/** Why nothing was saved. */
export type SaveObstacle = { reason: OperationRefusal } | { reason: 'conflict'; theirs: string }

export const operationOf = ({
  opened: { block, kind, index },
  words,
  keepsSentence,
}: EntryDraft): SetFields => ({
  type: 'set',
  entry: { block, kind, index },
  changes: words,
  keepsSentence,
})

/** The first block of the top-level node that has the cursor. */
function blockAtCursor({ state }: Editor): BlockId | undefined {
  const node = typedPlanOf(state) && state.doc.maybeChild(state.selection.$from.index(0))
  return node ? cachedBlocks(node)[0]?.id : undefined
}

/** Null means saved. */
export function saveOperation(editor: Editor, operation: Operation): SaveObstacle | null {
  const reason = runOperations(editor, [operation]).get(0)
  return reason === undefined ? null : { reason }
}

/**
 * Writes the draft's words into the text as it is now, which colleagues may have edited. Null means saved.
 * `overrides` is the `theirs` of a conflict that the author has seen and decided for her own words.
 */
export async function saveFields(
  editor: Editor,
  draft: EntryDraft,
  { overrides }: { overrides?: string | undefined } = {},
): Promise<SaveObstacle | null> {
  const { opened, words } = draft
  const { block, kind, adding } = opened
  if (adding) {
    const cursor = adding.atCursor ? blockAtCursor(editor) : undefined
    const { months, after: near } = adding
    return saveOperation(editor, { type: 'add', id: block, kind, changes: words, months, near, cursor })
  }
  const engine =
    words.what !== undefined && isRewritten(opened, typedPlanOf(editor.state)) ? await loadEngine() : null
  const rebased = rebaseDraft(draft, typedPlanOf(editor.state) ?? opened.typed, engine)
  if (rebased === null) return { reason: 'gone' }
  const { entry, changes, theirs } = rebased
  if (theirs !== null && theirs !== overrides) return { reason: 'conflict', theirs }
  return saveOperation(editor, { ...operationOf(draft), entry, changes })
}
