import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'
import { Decision, SUM_ROLES } from '#shared/plan/decisions/decision.ts'
import { idsOf, type Node, textOf, type Versions, withoutSource } from '../node.ts'
import { StoredChange } from '../storedChange.ts'

export type Patch = StoredChange

export const CONTEXT_LENGTH = 16
export const MAX_CLIENTS = 16

/** Two edits that cannot both hold. The text has `theirs`, which reached the server first. */
export const Conflict = z.object({
  kind: z.enum(['text', 'attribute', 'position', 'row', 'column', 'table', 'front']),
  /** The block to show it beside: the nearest one if the block was deleted. */
  block: BlockId.nullable(),
  /** The attribute, or the key of `front`. */
  field: z.string().nullable(),
  /** The versions for display; '' means deleted or unset. For a position, the preceding block's text. */
  base: z.string(),
  ours: z.string(),
  theirs: z.string(),
  /** The surrounding text. */
  before: z.string(),
  after: z.string(),
  /** Yjs clients that wrote `theirs`. The merge leaves this empty for its caller to fill. */
  clients: z.array(z.int().nonnegative()).max(MAX_CLIENTS),
  /** How to get from the merged text to our version. */
  patch: StoredChange,
  /** The decisions that go with `patch`, so that a row which we dropped comes back dropped. */
  decisions: z.array(Decision).optional(),
  /** Only shared/upgrade reads these two. */
  verdicts: z.record(z.string(), z.enum(['right', 'wrong'])).optional(),
  role: z.enum(SUM_ROLES).optional(),
  /** The sums that `block` had, in order. They tell the contested one from its neighbours after an edit. */
  sums: z.array(z.object({ title: z.string(), budget: z.string(), isContested: z.boolean() })).optional(),
})
export type Conflict = z.infer<typeof Conflict>

/** What a merge accumulates. */
export type MergeLog = { conflicts: Conflict[] }

export const blockIdOfNode = (node: Node | undefined): BlockId | null =>
  BlockId.safeParse(node && idsOf(node)[0]).data ?? null

export const describe = (nodes: readonly Node[]): string => nodes.map(textOf).join('\n')

export const describeValue = (value: unknown): string =>
  typeof value === 'string' ? value : value === undefined ? '' : JSON.stringify(value)

/** A conflict where choosing ours turns the blocks `from` into `to`. */
export function createConflict(
  details: Pick<Conflict, 'kind'> & Versions<string> & Partial<Conflict>,
  from: readonly Node[] = [],
  to: readonly Node[] = [],
): Conflict {
  return {
    block: blockIdOfNode(from[0]),
    field: null,
    before: '',
    after: '',
    clients: [],
    patch: {
      version: 1,
      cell: null,
      after: [],
      move: [],
      from: from.map(withoutSource),
      to: to.map(withoutSource),
    },
    ...details,
  }
}
