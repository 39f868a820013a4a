/** Asks whether the costs include the budgets of the goals and items. Until then the plan has no total. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { applyToText, type Change } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { grandTotalSteps } from '#shared/writing/costs/grandTotal.ts'
import { readText, write } from '#shared/writing/write.ts'
import type { QuestionOf } from './question.ts'
import { grandTotalOf, twoTotalsOf } from './twoTotals.ts'

/** Its place is the last cost, because the switch that answers it stands below the costs. */
export function combinationQuestions({ combination, costs }: TaskTable): QuestionOf<'combination'>[] {
  const cost = costs.at(-1)
  return combination === 'undecided' && cost
    ? [{ kind: 'combination', block: cost.block, start: cost.start, quote: cost.title, row: null }]
    : []
}

/** The answer. A 合计 in the text follows it, so that the paper has one total. */
export function combinationChange(text: ReadText, includesEntries: boolean, newId: () => BlockId): Change {
  const { change } = write(text, [{ type: 'costsInclude', entries: includesEntries }], newId)
  const after = readText(applyToText(text, change))
  const [two, line] = [twoTotalsOf(after), grandTotalOf(after)]
  const steps = two?.isBySwitch && line ? grandTotalSteps(after, line, two.total, newId) : []
  return { ...change, steps: [...change.steps, ...steps] }
}
