import type { BlockId } from '#shared/plan/ids.ts'
import { ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'

type FindOffers = (
  typed: TypedPlanState,
  rows: ReadonlyMap<BlockId, readonly TaskRow[]>,
) => (row: TaskRow) => readonly string[]

/** `ownerOffers` for each reading in turn. It searches only the changed blocks, unless the plan's people have changed. */
export function createOfferFinder(members: readonly string[]): FindOffers {
  let basis = ''
  let known = new WeakMap<TaskRow['entry'], { text: string; names: readonly string[] }>()
  return ({ plan, text, front: { decisions } }, rows) => {
    const people = [
      ...new Set([...members, ...[...plan.goals, ...plan.monthly].flatMap(({ owners }) => owners)]),
    ]
    const now = JSON.stringify([people, decisions])
    if (now !== basis) [basis, known] = [now, new WeakMap()]
    const changed = text.blocks.filter((block) =>
      rows.get(block.id)?.some(({ entry }) => known.get(entry)?.text !== block.text),
    )
    if (changed.length > 0) {
      const own = changed.flatMap(({ id }) => rows.get(id) ?? [])
      const offers = ownerOffers(plan, text.blocks, own, { members: people, decisions })
      for (const block of changed)
        for (const { entry, key } of rows.get(block.id) ?? [])
          known.set(entry, { text: block.text, names: offers.get(key) ?? [] })
    }
    return ({ entry }) => known.get(entry)?.names ?? []
  }
}
