import type { Editor } from '@tiptap/core'
import { type Judged, type Verdict, verdictKey } from '#shared/plan/decisions/verdicts.ts'
import { applyToEditor } from './write.ts'

/** Confirms or rejects readings, as one undo step. The text stays as it is. */
export function judge(editor: Editor, readings: readonly Judged[], verdict: Verdict): void {
  const verdicts = Object.fromEntries(readings.map((one) => [verdictKey(one), verdict]))
  applyToEditor(editor, { steps: [], verdicts })
}
