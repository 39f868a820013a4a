/** Worker jobs for materialize.ts. */
import { struck } from '#shared/plan/difference.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { decode, type EncodedText } from '../text/textJobs.ts'

/** A deletion is large if it removes more than this share of the text. */
const LARGE_SHARE = 1 / 5
/** Shorter deletions are never large, such as a blank plan's title that the first paste replaces. */
const MIN_LETTERS = 30

const blocksOf = (text: EncodedText) => blocksOfDoc(decode(text)).blocks

export const countLetters = (text: EncodedText): number =>
  blocksOf(text).reduce((sum, block) => sum + block.text.length, 0)

export function isLargeDeletion({ before, after }: { before: EncodedText; after: EncodedText }): boolean {
  const { gone, letters } = struck(blocksOf(before), blocksOf(after))
  return gone > Math.max(letters * LARGE_SHARE, MIN_LETTERS)
}
