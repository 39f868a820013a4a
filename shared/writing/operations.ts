/** What can be done to a plan's goals and items. Every reference is to the text as the caller read it. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Part } from '#shared/plan/plan.ts'
import type { EntryKind } from '#shared/reading/reader/fields/values.ts'
import type { Span } from '#shared/reading/reader/text/clauses.ts'
import type { Changes } from './fields/rewrite.ts'

/** A goal or an item, by its index among those of its kind in its block. */
export type EntryRef = {
  block: BlockId
  kind: EntryKind
  index: number
  /** Prose that its first field will make an item: its words in the block's text without struck words. */
  span?: Span
}

/** Words of a block, in its text as written. */
export type Passage = Span & { block: BlockId }

/** A new time also moves an item to that month's place in the schedule. */
export type SetFields = { type: 'set'; entry: EntryRef; changes: Changes; keepsSentence?: boolean }

export type AddEntry = {
  type: 'add'
  /** The id of its block, unless it joins a cell that the table already has. */
  id: BlockId
  kind: EntryKind
  changes: Changes
  /** An item's months, unless `changes` gives a time. */
  months?: readonly number[]
  /** The entry goes into this block's section or table, in its month's place. */
  near?: BlockId | undefined
  /** The block with the author's cursor. The entry follows it, unless that would disorder a schedule. */
  cursor?: BlockId | undefined
}

export type DeleteEntry = { type: 'delete'; entry: EntryRef }

/** `[]` means no month yet. Without a `part`, the item keeps the one that its own words give. */
export type MoveItem = {
  type: 'move'
  entry: EntryRef
  months: readonly number[]
  part?: Part | null
  keepsSentence?: boolean
}

/** Makes a goal or an item of an entry or of any words. `months` are an item's, if its words are not to give them. */
export type ChangeKind = { type: 'kind'; of: EntryRef | Passage; kind: EntryKind; months?: readonly number[] }

export type Operation = SetFields | AddEntry | DeleteEntry | MoveItem | ChangeKind

/** `gone`: the text has no such entry, or an earlier operation removed it. `needsWhat`: it would have no words. */
export type Refusal = 'gone' | 'needsWhat'
