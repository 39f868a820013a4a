/** The stored form of a change. It imports no algorithm, because the record's schemas need it. */
import { z } from 'zod'
import { StoredNode } from './node.ts'

export const MAX_NEIGHBOURS = 64

const Id = z.string().max(64)
/** Block ids, nearest first. */
const Neighbours = z.array(Id).max(MAX_NEIGHBOURS)

/** Where a run of new or moved blocks stands in the wanted text (place.ts). */
const ChangePlace = z.object({
  blocks: z.array(Id),
  /** The heading that it is under. */
  section: Id.optional(),
  /** The run is one or more whole sections. */
  isSection: z.boolean().optional(),
  /** The other items of its month. */
  month: Neighbours.optional(),
  above: Neighbours,
  below: Neighbours,
  /** Neighbours that other changes add or move, and that may not be in their place yet. */
  unsettled: Neighbours.optional(),
})
export type ChangePlace = z.infer<typeof ChangePlace>

/** A task's time before and after the edits that a change is one of. It is null where there is no such task. */
const TaskTime = z.object({ title: z.string(), from: z.string().nullable(), to: z.string().nullable() })
export type TaskTime = z.infer<typeof TaskTime>

/** What only the whole table, Yjs ids or decisions showed about the tasks in a change's cells or blocks (tasksInCells.ts). */
const Tasks = z.object({
  /** Their titles that another cell had too. A task with any other title can be followed into another cell. */
  repeated: z.array(z.string()),
  /** The titles that the change replaces, or deletes (`to` is ''). Its words alone may not show which it does. */
  renamed: z.array(z.object({ from: z.string(), to: z.string() })),
  /** The one task in the row of its `cell`, if no other had that title. Among merged cells, a row that moves gets others. */
  row: z.object({ title: z.string(), column: z.int().nonnegative(), header: Id }).optional(),
  /** The tasks that are in its `cell` or, with `isTimeCell`, take their time from it (taskTimes.ts). */
  times: z.array(TaskTime).optional(),
  isTimeCell: z.boolean().optional(),
})

/**
 * Blocks as they were and as they are wanted. A three-way merge applies it to a later text (change.ts).
 * Changes are stored in hashed events, so a new field must be optional, and needs a new SCHEMA_VERSION.
 */
export const StoredChange = z.object({
  version: z.literal(1),
  /** The table cell that holds the blocks; null for the body. */
  cell: z.string().nullable(),
  /** Ids of the preceding blocks, nearest first. */
  after: z.array(z.string()),
  /** Ids of the following blocks, nearest first. */
  before: Neighbours.optional(),
  /** The text of the block above, which tells a join from a deletion beside similar words. */
  preceding: z.string().optional(),
  /** The headings that `from` is under; '' above the first. */
  sections: z.array(Id).optional(),
  /** Ids of the blocks that it moves: to their `places`, or else behind `after`. */
  move: z.array(z.string()),
  places: z.array(ChangePlace).optional(),
  from: z.array(StoredNode),
  to: z.array(StoredNode),
  /** Typed numbers (1、 2、) stay as they are written, and their list is not counted again. */
  keepsNumbers: z.boolean().optional(),
  /** It may undo a later edit or repeat words, so it applies only if the person insists. */
  isContested: z.boolean().optional(),
  tasks: Tasks.optional(),
})
export type StoredChange = z.infer<typeof StoredChange>
