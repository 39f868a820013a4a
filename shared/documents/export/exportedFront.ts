import type * as Y from 'yjs'
import type { Front } from '#shared/plan/block.ts'
import { writersEntriesOf } from '#shared/text/writersEntries.ts'

/** A file is handed on, so it has no answer about somebody whom the text no longer names (RULES W20). */
export function exportedFront(doc: Y.Doc, front: Front): Front {
  if (front.verdicts === undefined) return front
  const isLeftOut = writersEntriesOf(doc)
  const verdicts = Object.entries(front.verdicts).filter(([key]) => !isLeftOut(key))
  return { ...front, verdicts: Object.fromEntries(verdicts) }
}
