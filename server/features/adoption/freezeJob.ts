import type { FileHash } from '#shared/plan/files/file.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { freeze, type FrozenText } from '#shared/record/adoption/freeze.ts'
import { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'

export type CheckedFrozenText = FrozenText & { isReadable: boolean; images: FileHash[] }

/** A worker job: freezes a text and reads the copy back. */
export function frozenText({
  text,
  expected,
}: {
  text: EncodedText
  expected: string | undefined
}): CheckedFrozenText {
  const frozen = freeze(decode(text), expected)
  const { success, data } = FrozenPlan.safeParse(JSON.parse(frozen.canonical))
  return { ...frozen, isReadable: success, images: imageFiles(data?.document.blocks ?? []) }
}
