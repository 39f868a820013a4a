import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { BlockSpan, EntryRef, RowRef } from '#shared/writing/operations.ts'

export type ChipColumn = 'target' | 'time' | 'owners' | 'budget'

/** What a click does. */
export type ChipAction =
  | { type: 'cell'; row: RowRef; column: ChipColumn }
  | { type: 'sum'; sum: Sum }
  | { type: 'owner'; row: EntryRef; names: string }
  | { type: 'form'; row: EntryRef }
  /** Opens the line menu. `words` are those of one row among several. */
  | { type: 'line'; block: BlockId; words?: BlockSpan }

export type RowChip = {
  /** `asks` is dashed, and waits for an answer. `empty` shows only in the line with the cursor. */
  look: 'plain' | 'target' | 'money' | 'income' | 'quiet' | 'struck' | 'kind' | 'asks' | 'empty' | 'more'
  /** Its column. */
  slot: 'lead' | 'owners' | 'money' | 'more'
  words: string
  /** Says it in full, for the tooltip and the line menu. */
  label: string
  action: ChipAction
  avatar?: { initial: string; colour: string }
}

/** The chips of a row, or of a sum that belongs to none. `title` tells it from the block's other lines. */
export type ChipLine = { title: string; chips: RowChip[] }
