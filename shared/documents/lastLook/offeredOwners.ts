/** The rows whose owner was only offered, and would be blank on paper (RULES R17). */
import type { BlockId } from '#shared/plan/ids.ts'
import { confirming } from '#shared/questions/question.ts'
import { answerFor, separatorFor } from '#shared/reading/reader/entries.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import type { Change } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { write } from '#shared/writing/write.ts'

/** `owners` has the `names` as a cell would. */
export type OwnerOffer = { row: TaskRow; names: readonly string[]; owners: string }

export function offeredOwners(
  { plan, text, front }: PlanReading,
  members: readonly string[],
  rows: readonly TaskRow[] = taskTableOf(plan, text.blocks).rows,
): OwnerOffer[] {
  if (front.summary) return []
  const offers = ownerOffers(plan, text.blocks, rows, { members, decisions: front.decisions })
  return rows.flatMap((row) => {
    const names = offers.get(row.key)
    return names ? { row, names, owners: names.join(separatorFor(names.join(''))) } : []
  })
}

export function acceptingOffers(text: ReadText, offers: readonly OwnerOffer[], newId: () => BlockId): Change {
  const operations = offers.map(({ row: { block, kind, index }, owners }) => {
    return { type: 'set', entry: { block, kind, index }, changes: { owners }, keepsSentence: true } as const
  })
  return write(text, operations, newId).change
}

/** Stored as an owner who was taken away, whom no row offers again. */
export function decliningOffers({ plan, text }: PlanReading, offers: readonly OwnerOffer[]): Change {
  const words = new Map(text.blocks.map((block) => [block.id, block.text]))
  const entries = Map.groupBy([...plan.goals, ...plan.monthly], ({ block }) => block)
  const answers = offers.flatMap(({ row: { block, entry }, names }) =>
    names.flatMap((name) => answerFor(words.get(block) ?? '', entries.get(block) ?? [], entry, name) ?? []),
  )
  return confirming(...answers.map((answer) => ({ ...answer, isGiven: false })))
}
