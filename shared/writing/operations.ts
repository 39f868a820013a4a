/** What can be done to a plan's goals, items and costs. Every reference is to the text as the caller read it. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Part, Sum } from '#shared/plan/plan.ts'
import type { EntryKind } from '#shared/reading/reader/entries.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import type { ChangedWords } from './fields/rewrite.ts'

/** A goal or an item, by its index among those of its kind in its block. */
export type EntryRef = {
  block: BlockId
  kind: EntryKind
  index: number
  /** Prose that its first field will make an item: its words in the block's text without struck words. */
  span?: Span
}

/** A cost, by its index among those of its block. */
export type CostRef = { block: BlockId; kind: 'cost'; index: number }

/** A row of the task table. */
export type RowRef = EntryRef | CostRef

/** A sum of money in any state. A `Sum` of the typed plan is one. */
export type SumRef = { block: BlockId; start: number }

/** Words of a block, in its text as written. */
export type BlockSpan = Span & { block: BlockId }

/** A new time also moves an item to that month's place in the schedule. A cost has only `what` and `budget`. */
export type SetFields = {
  type: 'set'
  entry: RowRef
  changes: ChangedWords
  /** The author chose to leave the old value in her sentence, so the new one becomes a label. */
  keepsSentence?: boolean
  /** An owner is written even if the sentence names her, because only the words may be kept, as in a conflict. */
  isInWords?: boolean
}

export type AddEntry = {
  type: 'add'
  /** The id of its block, unless it joins a cell that the table already has. */
  id: BlockId
  kind: RowRef['kind']
  /** A cost needs `what` and `budget`. It goes into the budget section, which is made if there is none. */
  changes: ChangedWords
  /** An item's months, unless `changes` gives a time. */
  months?: readonly number[]
  /** The entry goes into this block's section or table, in its month's place. */
  near?: BlockId | undefined
  /** The block with the author's cursor. The entry follows it, unless that would disorder a schedule. */
  cursor?: BlockId | undefined
  /** The budget section gets its balance lines (costs/balance.ts), and a plan's first cost comes on top of its tasks. */
  addsUp?: boolean
}

/** Removes the row's words from the plan. */
export type DeleteEntry = { type: 'delete'; entry: RowRef }

/** Keeps the row's words, and stops counting them. `isInRunningText` says when to offer this beside `delete`. */
export type DropEntry = { type: 'drop'; entry: RowRef }

/** Puts an item beside another of its month, a goal beside a goal, or a cost beside a cost. */
export type Reorder = { type: 'reorder'; entry: RowRef; place: 'before' | 'after'; other: RowRef }

/** `[]` means no month yet. Without a `part`, the item keeps the one that its own words give. */
export type MoveItem = {
  type: 'move'
  entry: EntryRef
  months: readonly number[]
  part?: Part | null
  keepsSentence?: boolean
}

/**
 * Makes a goal, an item or a cost of a row or of any words. `months` are an item's, if its words are not to give
 * them. A cost needs a sum among its words.
 */
export type ChangeRowKind = {
  type: 'kind'
  of: RowRef | BlockSpan
  kind: RowRef['kind']
  months?: readonly number[]
}

/** Makes plain text of these words: they give no row, and their sums do not count. */
export type MakePlain = { type: 'plain'; of: BlockSpan }

/** Says which sums of a section count (costs/sectionSums.ts). Its later lines of a name and a price count too. */
export type DecideSection = { type: 'sectionSums'; heading: BlockId; counted: readonly SumRef[] }

/** Says what a sum of money is. The text stays as it is, unless there is a `total`. */
export type DecideSum = {
  type: 'sum'
  sum: SumRef
  as: 'cost' | 'income' | 'stated' | 'subtotal' | 'leftOut'
  /** What a cost comes to if its words are a rate, or were only partly read. It is written after them. */
  total?: string
}

/** Says what a figure is that the reader took for no sum. To count, it gains its currency or a label. */
export type DecideFigure = { type: 'figure'; sum: Sum; as: 'cost' | 'income' | 'stated' | 'leftOut' } & Pick<
  DecideSum,
  'total'
>

/** Answers whether the costs include the budgets of the goals and items. */
export type IncludeEntries = { type: 'costsInclude'; entries: boolean }

/** Sets the total budget to these words: 5万元, £2,400. '' clears it. */
export type SetBudget = { type: 'budget'; words: string } & Pick<AddEntry, 'addsUp'>

export type Operation =
  | SetFields
  | AddEntry
  | DeleteEntry
  | DropEntry
  | MoveItem
  | Reorder
  | ChangeRowKind
  | MakePlain
  | DecideSum
  | DecideSection
  | DecideFigure
  | IncludeEntries
  | SetBudget

/** A refused operation changes nothing. */
export type OperationRefusal =
  /** The text has no such row or sum, or an earlier operation removed it and this one is no `delete`. */
  | 'gone'
  /** The row would have no words. */
  | 'needsWhat'
  /** With those words, the text would no longer give the row. */
  | 'losesRow'
  /** A cost or the total budget would have no sum of money. */
  | 'needsAmount'
  /** A cost has no time, owner or other field of a goal or an item. */
  | 'noSuchField'
  /** The text cannot hold that order, as for sentences in different sections. */
  | 'fixedOrder'
  /** The operation needs a decision or a mark, and a suggestion carries only words. */
  | 'notSuggestible'
