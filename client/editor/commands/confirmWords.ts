import type { Editor } from '@tiptap/core'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { type QuotedPart, wordsDecision } from '#shared/plan/decisions/parts.ts'
import { applyToEditor } from './write.ts'

/** Stores that these words are right as they stand, as one undo step. */
export function confirmWords(editor: Editor, words: QuotedPart): void {
  applyToEditor(editor, { steps: [], decisions: decisionsOf([wordsDecision(words)]) })
}
