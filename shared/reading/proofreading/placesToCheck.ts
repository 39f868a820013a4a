/** What 检查 lists, each place once. Its badge, its panel and the last look all count these. */
import type { Finding } from '#shared/plan/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { maskedYearIn } from '#shared/plan/maskedYear.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { withoutStruck } from '../reader/text/struck.ts'
import { type Decision, decisionsOf } from '../table/decisions.ts'
import type { ReadPlan } from '../table/leftovers.ts'
import { monthKey } from '../table/monthQuestions.ts'
import { excessOf, taskTableOf } from '../table/table.ts'
import type { ProofFinding } from './finding.ts'

export type Overspending = {
  kind: 'overspent'
  block: BlockId
  quote: string
  stated: Amount
  excess: Amount
}

export type Places = {
  overspending: Overspending | null
  decisions: readonly Decision[]
  findings: readonly Finding[]
  proofs: readonly ProofFinding[]
}

/** Equally masked years are one place, because one answer fills them all. */
function withOneYearPerMask(findings: readonly Finding[]): Finding[] {
  const masks = new Set<string | undefined>()
  return findings.filter(({ kind, quote }) => {
    if (kind !== 'masked-year') return true
    const mask = maskedYearIn(quote)?.mask.toLowerCase()
    return !masks.has(mask) && masks.add(mask)
  })
}

const isAboutMonth = ({ kind }: Finding): boolean => kind === 'month-differs' || kind === 'festival-month'

/** Leaves out the findings that the task table asks about. */
export function placesToCheck(
  text: ReadPlan,
  findings: readonly Finding[],
  proofs: readonly ProofFinding[],
): Places {
  const table = taskTableOf(text.plan, withoutStruck(text.blocks))
  const decisions = decisionsOf(text, table)
  const asked = new Set(decisions.flatMap((one) => ('row' in one ? one.block : [])))
  const totals = new Set(decisions.flatMap(({ kind, block }) => (kind === 'wrong-total' ? block : [])))
  // Words that are offered as the total budget may have been read as a goal, which then needs no owner or deadline.
  const offered = new Set(
    text.plan.budget?.leftOut.flatMap(({ block, reason, isDecided }) =>
      reason === 'overall' && !isDecided ? block : [],
    ),
  )
  const isMonthKept = (finding: Finding): boolean =>
    isAboutMonth(finding) &&
    text.plan.monthly.some(
      (item) => item.block === finding.block && text.front?.verdicts?.[monthKey(item)] === 'right',
    )
  // Such a finding has a quick fix, so it is listed in place of its row's question.
  const misplaced = new Set(findings.filter(isAboutMonth).map(({ block }) => block))
  const isAsked = ({ kind, block }: Finding): boolean =>
    kind === 'doubt' ? asked.has(block) : kind.startsWith('goal-no-') && offered.has(block)
  const [excess, sum] = [excessOf(table), text.plan.budget?.stated]
  return {
    overspending:
      sum && excess && excess.value > 0
        ? { kind: 'overspent', block: sum.block, quote: sum.quote, stated: sum.amount, excess }
        : null,
    decisions: decisions.filter(({ kind, block }) => kind !== 'own-time' || !misplaced.has(block)),
    findings: withOneYearPerMask(findings).filter((finding) => !isAsked(finding) && !isMonthKept(finding)),
    proofs: proofs.filter(({ kind, block }) => kind !== 'total' || !totals.has(block)),
  }
}

export type PlaceToCheck = Overspending | Decision | Finding | ProofFinding

export const listPlaces = ({ overspending, decisions, findings, proofs }: Places): PlaceToCheck[] => [
  ...(overspending ? [overspending] : []),
  ...decisions,
  ...findings,
  ...proofs,
]
