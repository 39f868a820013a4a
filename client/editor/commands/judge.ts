import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import { type Judged, type Verdict, verdictKey } from '#shared/plan/verdicts.ts'
import { FRONT } from '#shared/text/schema.ts'
import { writeVerdicts } from '#shared/text/verdicts.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** Confirms or rejects readings, as one undo step. The text stays as it is. */
export function judge(editor: Editor, readings: readonly Judged[], verdict: Verdict): void {
  const undoManager = undoManagerOf(editor.state)
  if (undoManager === undefined) return
  const { doc } = undoManager
  const verdicts = Object.fromEntries(readings.map((one) => [verdictKey(one), verdict]))
  undoManager.addToScope(doc.getMap(FRONT))
  asOneUndo(editor, () => doc.transact(() => writeVerdicts(doc, verdicts), ySyncPluginKey))
}
