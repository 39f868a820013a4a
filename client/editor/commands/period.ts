import type { Editor } from '@tiptap/core'
import { writePeriod } from '#shared/text/period.ts'
import { FRONT } from '#shared/text/roots.ts'
import { chosenPeriod } from '#shared/writing/period.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { editDirectly } from '../yjs/editDirectly.ts'

/** Sets the plan's first and last month (YYYY-MM), as one undo step. */
export function setPeriod(editor: Editor, from: string, to: string): void {
  const [manager, typed] = [undoManagerOf(editor.state), typedPlanOf(editor.state)]
  if (manager === undefined || typed === undefined) return
  const { doc } = manager
  manager.addToScope(doc.getMap(FRONT))
  editDirectly(editor, doc, () => writePeriod(doc, chosenPeriod(from, to, typed.plan, typed.blocks)))
}
