/**
 * What a line was decided to be when it arrived. A block without this attribute is prose, or is older than it, and the
 * reader finds any number of rows in it. See docs/develop/reader.md#position-decides.
 */
export const LINE_ROWS = ['goal', 'task', 'cost', 'income', 'none'] as const
export type LineRow = (typeof LINE_ROWS)[number]

/** The field of a block, from its stored attribute. */
export function rowField(stored: unknown): { row?: LineRow } {
  const row = LINE_ROWS.find((one) => one === stored)
  return row ? { row } : {}
}

/** A line that has grown longer is prose. Its figures are compared in pairs, so this also bounds that work. */
const MAX_LINE = 1_000

/** The attribute survives a change of the block's style, and the style that she chose comes first. */
export function lineRowOf(block: { kind: string; text: string; row?: LineRow }): LineRow | undefined {
  const { kind, row } = block
  if (row === undefined || (row !== 'none' && block.text.length > MAX_LINE)) return undefined
  if (kind === 'cell') return row === 'income' ? row : undefined
  if (kind === 'goal') return 'goal'
  if (kind === 'monthlyItem') return 'task'
  return kind === 'paragraph' && row !== 'goal' && row !== 'task' ? row : undefined
}
