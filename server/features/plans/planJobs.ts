/** Worker jobs that read a whole plan. */
import * as Y from 'yjs'
import { hasNoText } from '#shared/plan/blocks/block.ts'
import type { FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { OpenConflict } from '#shared/record/conflicts.ts'
import { searchableText, type SearchableText } from '#shared/record/search/entries.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { presentVersions } from '#shared/writing/merge/present.ts'
import { type ApplyResult, validateAndApply } from '../../relay/validate/validateUpdate.ts'
import type { PlanSummary } from '../../store/text/planSummaries.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

/** Applies the relay's validation to a new or imported plan. */
export function validateFirst(
  base64: string,
): ApplyResult & { files?: FileHash[]; summary?: SummaryRef | undefined } {
  const doc = new Y.Doc()
  const result = validateAndApply(new Uint8Array(Buffer.from(base64, 'base64')), doc)
  return result.kind === 'new'
    ? { ...result, files: filesInUpdate(result.update), summary: frontOf(doc).summary }
    : result
}

/** Why a template is not valid, or null. */
export function templateFault(content: string): string | null {
  const read = readPlanJson(content)
  return read.ok ? null : read.why
}

export function copy(text: EncodedText): { state: Uint8Array; files: FileHash[] } {
  const state = Y.encodeStateAsUpdate(decode(text))
  return { state, files: filesInUpdate(state) }
}

export const images = (text: EncodedText): FileHash[] => copy(text).files

export function summary(text: EncodedText): PlanSummary {
  const { front, blocks } = blocksOfDoc(decode(text))
  return {
    title: planName(front, blocks),
    period: readPlan(front, blocks).period,
    isEmpty: hasNoText(blocks),
  }
}

export function typedPlan(source: EncodedText | { canonical: string }): Plan {
  if ('canonical' in source) return parseFrozen(source.canonical).plan
  const { front, blocks } = blocksOfDoc(decode(source))
  return withSourceOffsets(readPlan(front, blocks), front, blocks)
}

/** The conflicts with the versions that the text has now. */
export function presentConflicts({
  text,
  open,
}: {
  text: EncodedText
  open: OpenConflict[]
}): OpenConflict[] {
  const tree = readTree(decode(text))
  return open.map((conflict) => ({ ...conflict, ...presentVersions(tree, conflict) }))
}

export const searchable = (text: EncodedText): SearchableText => searchableText(decode(text))
