import type { FileHash } from '#shared/plan/files/file.ts'
import { twoTotalsOf } from '#shared/questions/twoTotals.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { freeze, type FrozenText } from '#shared/record/adoption/freeze.ts'
import { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readText } from '#shared/writing/write.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

export type CheckedFrozenText = FrozenText & {
  isReadable: boolean
  hasTwoTotals: boolean
  images: FileHash[]
}

/** A worker job: freezes a text and reads the copy back. */
export function frozenText({
  text,
  expected,
}: {
  text: EncodedText
  expected: string | undefined
}): CheckedFrozenText {
  const doc = decode(text)
  const frozen = freeze(doc, expected)
  const { success, data } = FrozenPlan.safeParse(JSON.parse(frozen.canonical))
  // The frozen plan lacks the lines of its sums, so a text with costs is read again.
  const hasTwoTotals = data?.plan.costs !== undefined && twoTotalsOf(readText(blocksOfDoc(doc))) !== null
  return { ...frozen, isReadable: success, hasTwoTotals, images: imageFiles(data?.document.blocks ?? []) }
}
