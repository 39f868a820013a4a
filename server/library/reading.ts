/** Reads a file's bytes. The first read loads this file, and with it the reader. */
import type { Plan } from '#shared/plan/plan.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import type { Text } from '#shared/writing/change/change.ts'
import { readAsOnePlan } from '#shared/writing/import/withoutPreview.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { WHY_UNREADABLE } from '../lib/unreadable.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'

export type FileFacts = Pick<PlanDocument, 'omitted' | 'planCount'>

export async function readBytes(
  bytes: Uint8Array,
  name: string,
  people: readonly string[] = [],
): Promise<FileFacts & { text: PlanContent }> {
  const read = await readInput(bytes, name, TextDecoder)
  if (!read.ok) {
    const subject = `${name || 'The file'}${read.at ? ` (${read.at})` : ''}`
    throw new GongniError('unreadable', WHY_UNREADABLE[read.why](subject)[1])
  }
  const { content, planCount, unused } = readAsOnePlan(read.document)
  return {
    text: withOwners(content, people),
    planCount,
    omitted: [...(read.document.omitted ?? []), ...unused],
  }
}

/** A plain copy, as JSON would give it: the caller may change it, and the reader shares parts between plans. */
export const plainTypedPlan = ({ front, blocks }: Text): Plan =>
  JSON.parse(JSON.stringify(withSourceOffsets(readPlan(front, blocks), front, blocks))) as Plan
