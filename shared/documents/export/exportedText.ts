/** A file is handed on, so it keeps no words that the text has lost (RULES W20). */
import type * as Y from 'yjs'
import type { Front } from '#shared/plan/blocks/block.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { validateNodes } from '#shared/text/validateNodes.ts'
import { goneNamesOf } from '#shared/text/writersEntries.ts'
import { filterDecisions } from '#shared/plan/decisions/decisions.ts'
import { standingCorrections } from './standingCorrections.ts'

/** Without answers about somebody whom the text no longer names. */
export function exportedFront(doc: Y.Doc, front: Front): Front {
  if (front.decisions === undefined) return front
  const isGone = goneNamesOf(doc)
  return {
    ...front,
    decisions: filterDecisions(front.decisions, (one) => !('name' in one && isGone(one.name))),
  }
}

export function exportedBody(doc: Y.Doc): NodeJson[] {
  const reduce = standingCorrections(doc)
  const nodes = storedNodes(doc)
  for (const { attrs = {} } of nodes) Object.assign(attrs, reduce(attrs))
  // Anything that another client stored outside the schema would make the import refuse the file.
  return validateNodes(nodes).nodes
}
