/** The questions about sums that no row shows, by their line of the text. */
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Section } from '#shared/plan/plan.ts'
import type { SumPlace } from '#shared/questions/question.ts'
import { sectionSums } from '#shared/writing/costs/sectionSums.ts'
import { sumsOfBlock } from '#shared/writing/costs/sums.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { blocksOfLine } from '../../answers/giveAnswer.ts'
import { type Asked, askedIn } from './asked.ts'

export type ListedLine = {
  key: BlockId
  questions: (Asked & SumPlace)[]
  /** The section of which this is the first line, if its one step decides several of the listed sums. */
  opens: Section | undefined
}

const placeOf = ({ block, start }: { block: BlockId; start: number }): string => `${block} ${start}`

export const listedLines = memoizeWeak((typed: TypedPlanState): ListedLine[] => {
  const listed = askedIn(typed).flatMap((one) => (one.row === null && 'sum' in one ? [one] : []))
  const bySection = Map.groupBy(listed, ({ block }) => sumsOfBlock(typed, block)[0]?.line.section)
  return [...bySection].flatMap(([section, own]) => {
    const inStep = section && own.length > 1 ? sectionSums(typed, section.block)?.sums : undefined
    const places = new Set(inStep?.map(({ sum }) => placeOf(sum)))
    const hasStep = own.filter((one) => one.kind === 'sum' && places.has(placeOf(one))).length > 1
    const byLine = Map.groupBy(own, ({ block }) => blocksOfLine(typed, block)[0]?.id ?? block)
    return [...byLine].map(([key, questions], at) => ({
      key,
      questions,
      opens: at === 0 && hasStep ? section : undefined,
    }))
  })
})
