import { isAdopted } from '#shared/record/visibility.ts'
import type { PlanRow } from '#shared/wire/api.ts'

type Row = Pick<PlanRow, 'id' | 'title' | 'stage' | 'amends' | 'summary' | 'isVoid'>

/** The sample plan says so in its title, in each language. Renamed, it is a plan like any other. */
export const isSample = ({ title }: Pick<Row, 'title'>): boolean =>
  /（示例）$|^Example school union work plan/u.test(title ?? '')

/** Each document with the versions that it replaced, newest first. An amendment replaces a plan once it is adopted, unless that is void. */
export function withVersions<T extends Row>(plans: readonly T[]): { plan: T; earlier: T[] }[] {
  const byId = new Map(plans.map((plan) => [plan.id, plan]))
  const earlierOf = ({ amends, stage }: T): T[] => {
    const before = amends !== undefined && isAdopted(stage) ? byId.get(amends) : undefined
    return before === undefined ? [] : [before, ...earlierOf(before)]
  }
  const replacedBy = (plan: T): T[] => (plan.isVoid ? [] : earlierOf(plan))
  const replaced = new Set(plans.flatMap(replacedBy))
  return plans.filter((plan) => !replaced.has(plan)).map((plan) => ({ plan, earlier: replacedBy(plan) }))
}

/** A new draft after a void adoption amends nothing, unless a still earlier version stands. */
export function isAmendment(plan: Row, plans: readonly Row[]): boolean {
  const before = plans.find(({ id }) => id === plan.amends)
  return before?.isVoid ? isAmendment(before, plans) : plan.amends !== undefined
}

/**
 * The document that Home leads with: one at a vote, then one under consultation, then the last edited that is still a
 * draft or in force. `plans` are in order of their last edit.
 */
export function currentPlan<T extends Row>(plans: readonly T[]): T | undefined {
  const own = withVersions(plans)
    .map(({ plan }) => plan)
    .filter((plan) => !isSample(plan))
  return (
    own.find(({ stage }) => stage === 'ballot') ??
    own.find(({ stage }) => stage === 'consultation') ??
    own.find(
      ({ stage, summary, isVoid }) => stage === 'draft' || (stage !== 'closed' && !summary && !isVoid),
    ) ??
    own.find(({ summary }) => summary === undefined) ??
    own[0]
  )
}
