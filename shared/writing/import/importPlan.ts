import type { BlockId } from '#shared/plan/ids.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { blocksOfDocument, type ImportedSource } from '#shared/reading/inputs/textToBlocks.ts'
import { takeAnnex } from './takeAnnex.ts'
import { withAnnexValues } from './withAnnexValues.ts'

/**
 * A document as a plan. If it has an exported annex, that becomes its entries' fields again, and `unused` has the annex's
 * words that the text could not take. `toBlocks` reads the rest.
 */
export function importPlan(
  document: ImportedSource,
  makeId: () => BlockId,
  toBlocks = blocksOfDocument,
): PlanContent & { unused: string[] } {
  const taken = takeAnnex(document)
  const content = toBlocks(taken?.document ?? document, makeId)
  if (taken === null) return { ...content, unused: [] }
  const { front, blocks, unused } = withAnnexValues(content, taken.annex, makeId)
  return { ...content, front, blocks: [...blocks], unused }
}
