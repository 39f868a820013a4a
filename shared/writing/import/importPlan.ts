import type { BlockId } from '#shared/plan/ids.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { blocksOfDocument, type ImportedSource } from '#shared/reading/inputs/textToBlocks.ts'
import { decideRows } from '#shared/reading/reader/lines.ts'
import { planOfTaskSheet } from './planOfTaskSheet.ts'
import { takeAnnex } from './takeAnnex.ts'
import { takeTaskSheet } from './takeTaskSheet.ts'
import { withAnnexValues } from './withAnnexValues.ts'
import { withMoneyCells } from './withMoneyCells.ts'
import { withImportedPeriod } from './withImportedPeriod.ts'

/**
 * A document as a plan. If it has an exported annex, that becomes its entries' fields again, and `unused` has the annex's
 * words that the text could not take.
 * An exported task table alone becomes a plan with its rows. `toBlocks` reads the rest.
 */
export function importPlan(
  document: ImportedSource,
  makeId: () => BlockId,
  toBlocks = blocksOfDocument,
): PlanContent & { unused: string[] } {
  const sheet = takeTaskSheet(document)
  if (sheet !== null) {
    const head = toBlocks({ text: sheet.title, tables: [], marked: new Map([[0, 0]]) }, makeId)
    const { front, blocks, unused } = planOfTaskSheet(head, sheet, makeId)
    return { front, blocks: [...blocks], unused }
  }
  const taken = takeAnnex(document)
  const read = toBlocks(taken?.document ?? document, makeId, decideRows)
  // A JSON export keeps what it stored.
  const dated = document.content ? read : withImportedPeriod(read, makeId)
  const content = {
    ...read,
    front: dated.front,
    blocks: [...(document.content ? dated.blocks : withMoneyCells(dated))],
  }
  if (taken === null) return { ...content, unused: [] }
  const { front, blocks, unused } = withAnnexValues(content, taken.annex, makeId)
  return { ...content, front, blocks: [...blocks], unused }
}
