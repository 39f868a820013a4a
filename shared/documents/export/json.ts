import type * as Y from 'yjs'
import { embedFiles } from '#shared/plan/files/embeddedFile.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { JSON_HEADER } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/sourceOffsets.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { validateNodes } from '#shared/text/validateNodes.ts'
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
