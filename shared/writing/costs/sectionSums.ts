/** One answer for all the sums of a section, such as one that is called Money. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { isNameAndPrice } from '#shared/reading/reader/sums.ts'
import type { DecideSection, OperationRefusal } from '../operations.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { type PlacedSum, sumsOfPlan } from './sums.ts'
import { isCountedSum } from './totals.ts'

export type SectionSums = { heading: BlockId; sums: { sum: Sum; isTicked: boolean }[] }

/** The sums right below a heading. Totals are not among them, nor sums that cannot be counted as they stand. */
const sumsUnder = (text: PlanReading, heading: BlockId): PlacedSum[] =>
  sumsOfPlan(text).filter(
    (one) =>
      one.line.section?.block === heading &&
      (isCountedSum(one) || (one.role === 'leftOut' && one.shape !== 'rate' && one.shape !== 'partial')),
  )

/** The section that holds a block. Its counted sums start ticked, and its undecided lines of a name and a price. */
export function sectionSums(text: PlanReading, block: BlockId): SectionSums | null {
  const { plan, front } = text
  const { blocks } = text.text
  const headings = new Set(plan.sections.map((one) => one.block))
  const above = blocks.slice(0, blocks.findIndex(({ id }) => id === block) + 1)
  const heading = above.findLast(({ id }) => headings.has(id))?.id
  if (heading === undefined) return null
  const isProposed = ({ sum, line }: PlacedSum): boolean =>
    !decidedRole(sum, front.decisions) &&
    line.topic !== 'income' &&
    line.topic !== 'past' &&
    isNameAndPrice(line)
  const sums = sumsUnder(text, heading).map((one) => ({
    sum: one.sum,
    isTicked: isCountedSum(one) || isProposed(one),
  }))
  return sums.length > 0 ? { heading, sums } : null
}

export function decideSection(
  copy: WorkingCopy,
  { heading, counted }: DecideSection,
): OperationRefusal | null {
  const sums = sumsUnder(copy.first, heading)
  const ticked = counted.map(({ block, start }) =>
    sums.find(({ sum }) => sum.block === block && sum.start === start),
  )
  if (copy.block(heading) === undefined || ticked.includes(undefined)) return 'gone'
  for (const one of sums) copy.decideSum(one.words, ticked.includes(one) ? 'cost' : 'leftOut')
  return null
}
