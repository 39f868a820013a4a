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
