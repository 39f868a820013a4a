/** The ways in which one press gives a plan with two totals a single one. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { moneyOfPlan } from '#shared/reading/budget/remainder.ts'
import { applyToText, type Change } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { costTitleSpan, replacing } from '#shared/writing/costs/costWords.ts'
import { grandTotalSteps } from '#shared/writing/costs/grandTotal.ts'
import { readText } from '#shared/writing/write.ts'
import { combinationChange } from './combination.ts'
import { grandTotalOf, twoTotalsOf } from './twoTotals.ts'

/** `added` and `included` set the costs' switch, `corrected` rewrites the figure, and `limit` calls it the total budget. */
export type TotalFix = { name: 'added' | 'included' | 'corrected' | 'limit'; total: Amount; change: Change }

const LIMIT_LABELS: Record<Plan['lang'], string> = {
  'zh-Hans': '总预算',
  'zh-Hant': '總預算',
  en: 'Total budget',
}

function candidates(text: ReadText, newId: () => BlockId): Omit<TotalFix, 'total'>[] {
  const [two, line] = [twoTotalsOf(text), grandTotalOf(text)]
  if (!two || !line) return []
  if (two.isBySwitch)
    return (['included', 'added'] as const).map((name) => ({
      name,
      change: combinationChange(text, name === 'included', newId),
    }))
  // The text's figure may be the right one, with sums that are not counted yet.
  const isOpen = text.plan.budget?.leftOut.some(({ isDecided }) => !isDecided)
  const label = line.role === 'stated' && costTitleSpan(line)
  const steps = {
    corrected: isOpen ? [] : grandTotalSteps(text, line, two.total, newId),
    limit: label ? [replacing(label, LIMIT_LABELS[text.plan.lang])] : [],
  }
  return (['corrected', 'limit'] as const).map((name) => ({
    name,
    change: { steps: steps[name], decisions: {} },
  }))
}

/** Each is tried, and offered only if it leaves one total and the same costs. */
export function totalFixes(text: ReadText, newId: () => BlockId): TotalFix[] {
  return candidates(text, newId).flatMap((fix) => {
    const after = readText(applyToText(text, fix.change))
    const { totals, costs, combination } = moneyOfPlan(after.plan)
    const [total] = totals
    const isSound = combination !== 'undecided' && costs.length === text.plan.costs?.length
    return total && isSound && twoTotalsOf(after) === null ? { ...fix, total } : []
  })
}
