/** Finds the ranges of comments on a paper, which may leave out some of the typed text. */
import type { BlockId } from '#shared/plan/ids.ts'
import { tokenDifference } from '#shared/plan/compare/wordDifference.ts'
import type { PrintedDocument } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { runsText } from '#shared/reading/render/walk.ts'
import type { ExportThread, TextPosition } from './comments.ts'

/** Each paragraph with the id that anchors know it by: that of its list item or cell, if it is in one. */
export function printedParagraphs(
  blocks: readonly RenderedBlock[],
  parent: BlockId | null = null,
): { id: BlockId | null; block: TextBlock }[] {
  return blocks.flatMap((block) => {
    if (block.type === 'monthHeading' || block.type === 'image') return []
    if ('runs' in block) return [{ id: parent ?? block.id, block }]
    const parts = block.type === 'list' ? block.items : block.rows.flat()
    return parts.flatMap((part) => printedParagraphs(part.blocks, part.id))
  })
}

function textsOf(blocks: readonly RenderedBlock[]): (position: TextPosition) => string {
  const byId = Map.groupBy(printedParagraphs(blocks), ({ id }) => id)
  return ({ block, paragraph }) => runsText(byId.get(block)?.[paragraph]?.block.runs ?? [])
}

function printedOffset(typed: string, printed: string, offset: number): number {
  let [before, after] = [0, 0]
  for (const { kind, text } of tokenDifference(typed, printed)) {
    if (kind !== 'added' && before + text.length > offset)
      return after + (kind === 'same' ? offset - before : 0)
    if (kind !== 'added') before += text.length
    if (kind !== 'removed') after += text.length
  }
  return after
}

/** A thread on nothing but fields that are in the annex covers their paragraph. */
export function withPrintedRanges<T extends Pick<ExportThread, 'range'>>(
  threads: readonly T[],
  { document, typed }: PrintedDocument,
): readonly T[] {
  if (typed === undefined || threads.length === 0) return threads
  const [typedAt, printedAt] = [textsOf(typed), textsOf(document.blocks)]
  const moved = (position: TextPosition): TextPosition => ({
    ...position,
    offset: printedOffset(typedAt(position), printedAt(position), position.offset),
  })
  return threads.map((thread) => {
    const { range } = thread
    if (range === null) return thread
    const [from, to] = [moved(range.from), moved(range.to)]
    const isInOneParagraph = from.block === to.block && from.paragraph === to.paragraph
    const isOmitted = isInOneParagraph && from.offset === to.offset && range.from.offset < range.to.offset
    const whole = { from: { ...from, offset: 0 }, to: { ...to, offset: printedAt(to).length } }
    return { ...thread, range: isOmitted ? whole : { from, to } }
  })
}
