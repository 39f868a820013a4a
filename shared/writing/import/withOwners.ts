import { hasDecisions } from '#shared/plan/decisions/decisions.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { rosterOwners } from '#shared/reading/table/rosterOwners.ts'

/** An imported text whose rows are owned by the `people` that they name. A stored plan has its decisions already. */
export function withOwners<T extends PlanContent>(content: T, people: readonly string[]): T {
  const { front, blocks, nodes } = content
  if (people.length === 0 || nodes !== undefined) return content
  const owners = rosterOwners(readPlan(front, blocks), blocks, { people }, front.decisions)
  return hasDecisions(owners)
    ? { ...content, front: { ...front, decisions: { ...front.decisions, ...owners } } }
    : content
}
