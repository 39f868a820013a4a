import type { BlockId } from '#shared/plan/ids.ts'
import type { Section } from '#shared/plan/plan.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { runsText, walk } from '#shared/reading/render/walk.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'

/** A text block or a table row, with the section it is in. */
export type BaselineLine = { block: BlockId; text: string; section: Section | undefined } & (
  | { type: TextBlock['type']; isNumbered: boolean }
  | { type: 'row'; cells: { id: BlockId | null; heading: string; text: string }[] }
)

/** A line's own block, or the cells of its row. */
export const blocksOf = (line: BaselineLine): BlockId[] =>
  line.type === 'row' ? line.cells.flatMap(({ id }) => id ?? []) : [line.block]

const textOf = (blocks: readonly RenderedBlock[] = []): string =>
  [...walk(blocks)].map((block) => ('runs' in block ? runsText(block.runs).trim() : '')).join('')

/** A year has the same rows wherever its plan prints its fields, so these are the lines as typed. */
export function baselineLinesOf(frozen: FrozenPlan): BaselineLine[] {
  const sections = new Map(frozen.plan.sections.map((one) => [one.block, one]))
  let section: Section | undefined
  const read = (node: RenderedBlock, parent: BlockId | null): BaselineLine[] => {
    if (node.type === 'list')
      return node.items.flatMap(({ id, blocks }) => blocks.flatMap((one) => read(one, id)))
    if (node.type === 'table') {
      const headings = new Map(node.rows[0]?.map(({ column, blocks }) => [column, textOf(blocks)]))
      return node.rows.slice(1).flatMap((row) => {
        const cells = row.map(({ id, column, blocks }) => ({
          id,
          heading: headings.get(column) ?? '',
          text: textOf(blocks),
        }))
        const block = row[0]?.id
        return block
          ? [{ type: 'row', block, section, cells, text: cells.map(({ text }) => text).join(' ') }]
          : []
      })
    }
    if (!('runs' in node)) return []
    const block = node.id ?? parent
    if (block === null) return []
    section = sections.get(block) ?? section
    return [
      {
        type: node.type,
        block,
        section,
        text: textOf([node]),
        isNumbered: node.number !== '' || parent !== null,
      },
    ]
  }
  return asTyped(frozen).blocks.flatMap((node) => read(node, null))
}
