import type { Block, Front } from '#shared/plan/blocks/block.ts'
import {
  type MarkType,
  markTypesPerUnit,
  type Mark,
  marksOf,
  withoutWholeBold,
} from '#shared/plan/blocks/marks.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { headOf, sourceOfEachBlock } from '#shared/plan/blocks/sourceOf.ts'

/** The looks of a document's words, by line. */
export type LineMarks = ReadonlyMap<number, readonly Mark[]>

export const marksByLine = (lines: readonly { marks: readonly Mark[] }[]): LineMarks =>
  new Map(lines.flatMap(({ marks }, line) => (marks.length === 0 ? [] : [[line, marks] as const])))

/** Words as a block has them: a heading is bold by its level. */
const marksFor = (block: Block, marks: readonly Mark[]): readonly Mark[] =>
  block.kind === 'heading' || block.cell?.header === true
    ? withoutWholeBold({ words: block.text, marks })
    : marks

/** A block with the looks of its words; without any it is the same. */
export const withMarks = (block: Block, marks: readonly Mark[]): Block => {
  const own = marksFor(block, marks)
  return own.length === 0 ? block : { ...block, marks: own }
}

/** Blocks that were read from a text with the looks of its lines: joined, they are that text (RULES T1). */
export function markBlocks(
  front: Front,
  blocks: readonly Block[],
  text: string,
  marks: LineMarks,
): readonly Block[] {
  if (marks.size === 0) return blocks
  const looks: (readonly MarkType[])[] = []
  for (const [index, line] of text.split('\n').entries())
    for (const own of markTypesPerUnit(line.length + 1, marks.get(index) ?? [])) looks.push(own)
  const parts = sourceOfEachBlock(front, blocks)
  const labels = blockLabels(front, blocks)
  let start = 0
  return blocks.map((block, index) => {
    const from = start + headOf(block, index, labels[index]).length
    start += parts[index]?.length ?? 0
    return withMarks(block, marksOf(looks, from, from + block.text.length))
  })
}
