/** What one step of the log did to the words of each block. */
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { wordDifference } from '#shared/plan/compare/wordDifference.ts'
import type { LoggedBlock } from './blockStates.ts'

/** A block of which this share was written over counts as lost whole. */
const WRITTEN_OVER_SHARE = 3 / 4

export type EditedRange = { from: number; to: number }

/** `index` is the block's place before the step. A side is undefined if the block was created or removed. */
export type BlockEdit = { index: number; before: LoggedBlock | undefined; after: LoggedBlock | undefined }

/** The blocks that were created, removed or reworded, in the order of the earlier text. Moving one is no edit. */
export function blockEditsBetween(
  before: readonly LoggedBlock[],
  after: readonly LoggedBlock[],
): BlockEdit[] {
  const olds: (BlockEdit & { before: LoggedBlock })[] = []
  for (const [index, block] of before.entries())
    if (block !== after[index]) olds.push({ index, before: block, after: undefined })
  const news = after.filter((block, index) => block !== before[index])
  // A split or a paste can leave two blocks with one id.
  const pairs = pairBy(
    olds.map((edit) => edit.before),
    news,
    [({ id, element }) => [id + element], ({ id }) => [id]],
  )
  const created: BlockEdit[] = []
  for (const [position, block] of news.entries()) {
    const old = olds[pairs[position] ?? -1]
    if (old === undefined) created.push({ index: -1, before: undefined, after: block })
    else old.after = block
  }
  const isEdit = (edit: BlockEdit): boolean =>
    edit.before?.text !== edit.after?.text || edit.before?.monthHeading !== edit.after?.monthHeading
  return [...olds.filter(isEdit), ...created]
}

const isLowSurrogate = (text: string, index: number): boolean => (text.charCodeAt(index) & 0xfc00) === 0xdc00
const endsClause = (text: string, index: number): boolean =>
  index === 0 || /[\p{P}\s]/u.test(text.charAt(index - 1))

/** The smallest range of `before` that must be replaced, by `added`, to give `after`. */
export function replacedRange(before: string, after: string): EditedRange & { added: string } {
  const shared = Math.min(before.length, after.length)
  let [from, tail] = [0, 0]
  while (from < shared && before[from] === after[from]) from += 1
  if (isLowSurrogate(before, from)) from -= 1
  while (tail < shared - from && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1
  if (isLowSurrogate(before, before.length - tail)) tail -= 1
  const [to, added] = [before.length - tail, after.slice(from, after.length - tail)]
  if (added !== '' || from === to) return { from, to, added }
  // Taking 开展春游， out of 开展春游，开展秋游 gives the same text as taking out 春游，开展.
  for (let shift = 1; shift <= from && before[from - shift] === before[to - shift]; shift++)
    if (!endsClause(before, from) && endsClause(before, from - shift))
      return { from: from - shift, to: to - shift, added }
  return { from, to, added }
}

/** The ranges of `before` that `after` lacks. Words that were written over count as one, although some characters recur. */
export function lostRanges(before: string, after: string): EditedRange[] {
  const { from, to, added } = replacedRange(before, after)
  if (from === to) return []
  if (added === '') return [{ from, to }]
  const ranges: EditedRange[] = []
  let [offset, kept] = [from, 0]
  for (const { kind, text } of wordDifference(before.slice(from, to), added)) {
    if (kind === 'added') continue
    if (kind === 'removed') ranges.push({ from: offset, to: offset + text.length })
    else kept += text.length
    offset += text.length
  }
  if (kept * 2 > added.length) return ranges
  // Two unrelated lines often end alike, if only in 。
  return [to - from >= before.length * WRITTEN_OVER_SHARE ? { from: 0, to: before.length } : { from, to }]
}
