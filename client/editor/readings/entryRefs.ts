/** Between the readings of a plan and the references that open their fields. */
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { kindOf, type Reading } from '#shared/reading/reader/entries.ts'
import type { EntryRef } from './fixRequest.ts'

const byBlock = memoizeWeak(({ goals, monthly }: Plan) =>
  Map.groupBy<BlockId, Reading>([...goals, ...monthly], ({ block }) => block),
)

/** A block's goals, then its items. */
export const readingsIn = (plan: Plan, block: BlockId): Reading[] => byBlock(plan).get(block) ?? []

/** A goal or item block shows its own readings; other text, whatever was found in it. */
export function shownReadings(plan: Plan, block: BlockId): Reading[] {
  const all = readingsIn(plan, block)
  const own = all.filter(({ source }) => source === 'block')
  return own.length > 0 ? own : all
}

/** `siblings` are the readings of its block. */
export function entryRefOf(reading: Reading, siblings: readonly Reading[]): EntryRef {
  const kind = kindOf(reading)
  return {
    block: reading.block,
    kind,
    index: siblings.filter((one) => kindOf(one) === kind).indexOf(reading),
  }
}

export const readingAt = (plan: Plan, { block, kind, index }: EntryRef): Reading | undefined =>
  readingsIn(plan, block).filter((one) => kindOf(one) === kind)[index]
