/** A member's choice of kind for all of a line changes the attribute that its position gave it (RULES R21). */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isLineStyle, type LineRow } from '#shared/plan/blocks/row.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isWholeLine } from '#shared/reading/reader/decisions.ts'
import { isListLine, lineRowOf } from '#shared/reading/reader/lines.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { sumsOfBlock } from '../costs/sums.ts'
import { listedIn } from '../fields/entry.ts'
import type { BlockSpan } from '../operations.ts'

const countRows = (plan: Plan, block: BlockId): number =>
  listedIn(plan, { block, kind: 'goal' }).length + listedIn(plan, { block, kind: 'monthlyItem' }).length

/** Whether a line is decided to be the one goal or task that it has. */
export function isOneRow(plan: Plan, block: Block): boolean {
  const row = lineRowOf(block)
  return (row === 'goal' || row === 'task') && countRows(plan, block.id) === 1
}

/** Prose, and the lines of tables and stored lists, stay undecided. */
export function decideLine(copy: WorkingCopy, id: BlockId, row: LineRow): void {
  const { kind, text = '', row: old } = copy.block(id) ?? {}
  if (isLineStyle(kind) && old !== row && (old !== undefined || isListLine(text)))
    copy.apply({ type: 'set', block: id, attributes: { row } })
}

/** Making a line plain text left out its sums. Once it is a row again, they are that row's. */
export function countLineAgain(copy: WorkingCopy, words: BlockSpan): void {
  const { first } = copy
  if (countRows(first.plan, words.block) > 0 || !isWholeLine(copy.block(words.block)?.text ?? '', words))
    return
  for (const { sum, words: own } of sumsOfBlock(first, words.block))
    if (decidedRole(sum, first.front.decisions) === 'leftOut') copy.decideSum(own, null)
}
