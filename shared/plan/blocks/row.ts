/**
 * What a line was decided to be when it arrived. A block without this attribute is prose, or is older than it, and the
 * reader finds any number of rows in it. See docs/develop/reader.md#position-decides.
 */
export const LINE_ROWS = ['goal', 'task', 'cost', 'income', 'none', 'chosenGoal', 'chosenTask'] as const
export type LineRow = (typeof LINE_ROWS)[number]

/** A member's choice outranks the line's style, whereas `goal` and `task` only say that the line is decided. */
export const CHOSEN_ROWS = { goal: 'chosenGoal', item: 'chosenTask' } as const

export const chosenKindOf = (row: unknown): 'goal' | 'item' | undefined =>
  row === CHOSEN_ROWS.goal ? 'goal' : row === CHOSEN_ROWS.item ? 'item' : undefined

/** The styles whose lines can be decided. In a cell, a heading or a stored list, her choice is a mark on the words. */
export const isLineStyle = (style: unknown): boolean =>
  style === 'paragraph' || style === 'goal' || style === 'monthlyItem'

/** The field of a block, from its stored attribute. */
export function rowField(stored: unknown): { row?: LineRow } {
  const row = LINE_ROWS.find((one) => one === stored)
  return row ? { row } : {}
}
