import type { Plan, Sum } from '#shared/plan/plan.ts'
import { topicOf } from '#shared/reading/reader/sums.ts'
import { themeFinder } from '../themes.ts'
import { blocksOf, type BaselineLine } from './lines.ts'

const OPENS_LIST = /[:：]\s*1[.、．](?!\d)/u
/** A line without a sum that does not end a list of costs: it is empty, gives the unit, or names a group. */
const INSIDE_LIST = /^$|^[（(]?[单單]位[:：]|[:：]$/u

/** The sums that are no entry's budget. */
const sumsOf = ({ costs = [], income = [], budget }: Plan): Sum[] =>
  budget
    ? [...costs, ...income, ...budget.subtotals, ...budget.leftOut, ...(budget.stated ? [budget.stated] : [])]
    : costs

/** The lines with a sum below a heading or a label that names a budget. Work elsewhere may have a budget too. */
export function linesInBudget(plan: Plan, lines: readonly BaselineLine[]): Set<BaselineLine> {
  const withSum = new Set<string>(sumsOf(plan).map(({ block }) => block))
  const found = new Set<BaselineLine>()
  if (withSum.size === 0) return found
  const themeOf = themeFinder(plan.sections)
  let isBelowLabel = false
  for (const line of lines) {
    const { text, type, section } = line
    const isLabel = topicOf({ text: text.split(/[:：]/u, 1).join() }) === 'budget'
    if (!blocksOf(line).some((id) => withSum.has(id))) {
      const isMainHeading = type === 'heading' && (section?.level ?? 0) < 3
      isBelowLabel = isLabel || (isBelowLabel && !isMainHeading && INSIDE_LIST.test(text))
      continue
    }
    isBelowLabel ||= isLabel && OPENS_LIST.test(text)
    const { theme } = themeOf(section?.block ?? null)
    if (isBelowLabel || isLabel || theme.some(({ heading }) => topicOf({ text: heading }) === 'budget'))
      found.add(line)
  }
  return found
}
