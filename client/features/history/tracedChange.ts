import type { Block } from '#shared/plan/blocks/block.ts'
import { type BlockDifference, ownShape } from '#shared/plan/compare/difference.ts'
import type { TracedChange } from '#shared/wire/history.ts'

const textOf = ({ id, text }: Block): TracedChange['before'] => ({ id, text })

/** A change as the server is asked about it. */
export const tracedChange = (change: BlockDifference): TracedChange => ({
  before: change.kind === 'added' ? null : textOf(change.before),
  after: change.kind === 'removed' ? null : textOf(change.after),
  moved: change.kind === 'changed' && change.moved,
  reshaped: change.kind === 'changed' && ownShape(change.before) !== ownShape(change.after),
})
