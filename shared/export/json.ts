import type * as Y from 'yjs'
import { embedFiles } from '../files/embeddedFile.ts'
import type { FileContents } from '../files/file.ts'
import { JSON_HEADER } from '../inputs/planJson.ts'
import type { Plan } from '../plan/plan.ts'
import { withSourceOffsets } from '../reading/sourceOffsets.ts'
import { readPlan } from '../reading/read.ts'
import { blocksOfDoc } from '../text/fromDoc.ts'
import { storedNodes } from '../text/storedNodes.ts'
import { validateNodes } from '../text/validateNodes.ts'
import type { Adoption } from './adoption.ts'
import type { WrittenText } from './formatLoss.ts'

/**
 * Writes the stored text, not the rendered one, so that automatic numbers and corrections are still editable after
 * an import. Not indented, to keep long plans within the import limit.
 */
export function writeJson(
  doc: Y.Doc,
  frozen?: Plan,
  adoption?: Adoption,
  images?: FileContents,
): WrittenText {
  const { front, blocks } = blocksOfDoc(doc)
  // Anything that another client stored outside the schema would make the import refuse the file.
  const body = validateNodes(storedNodes(doc)).nodes
  const plan = frozen ?? withSourceOffsets(readPlan(front, blocks), front, blocks)
  const files = images?.size ? embedFiles(images) : undefined
  return { text: `${JSON.stringify({ ...JSON_HEADER, adoption, front, body, plan, files })}\n`, losses: [] }
}
