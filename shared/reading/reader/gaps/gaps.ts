/**
 * A pass after reading, which looks for what should have given data and did not. It shares no state with the reader,
 * and takes linear time (RULES R12).
 */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { Plan, Section } from '#shared/plan/plan.ts'
import { decidedBlocks } from '#shared/plan/decisions/decisions.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { isFutureHeading, isPastSection, isReportHeading, startsInPast } from '../front/sections.ts'
import { signatureIndexes } from '../front/signature.ts'
import { withoutStruck } from '../text/struck.ts'
import { unreadBudgets } from './budgetGaps.ts'
import { unreadFigures, unreadSums } from './figureGaps.ts'
import type { Found, Gap, Passage } from './gap.ts'
import { unreadLines } from './lineGaps.ts'
import { isListLine } from '../items/routine.ts'
import { shapeOf } from './lineShape.ts'
import { tableGap } from './tableGaps.ts'

/** The blocks from one level-1 heading to the next. */
type Part = { section: Section | undefined; blocks: Block[] }

function partsOf({ sections }: Plan, blocks: readonly Block[]): Part[] {
  const starts = new Map(
    sections.filter(({ level }) => level === 1).map((section) => [section.block, section]),
  )
  const parts: Part[] = [{ section: undefined, blocks: [] }]
  for (const block of blocks) {
    if (starts.has(block.id)) parts.push({ section: starts.get(block.id), blocks: [] })
    parts.at(-1)?.blocks.push(block)
  }
  return parts
}

/** Splits blocks into tables and the runs of lines between them. */
function runsOf(blocks: readonly Block[]): Block[][] {
  const runs: Block[][] = []
  for (const [index, block] of blocks.entries()) {
    if (index === 0 || block.cell?.table !== blocks[index - 1]?.cell?.table) runs.push([])
    runs.at(-1)?.push(block)
  }
  return runs
}

/** One gap for all passages of a run. It quotes the blocks from the first of them to the last. */
function runGap(
  kind: 'lines' | 'figures' | 'unread',
  run: readonly Block[],
  found: readonly Passage[],
): Gap[] {
  const order = new Map(run.map(({ id }, index) => [id, index]))
  const indexOf = ({ block }: Passage): number => order.get(block) ?? 0
  const passages = found.toSorted((a, b) => indexOf(a) - indexOf(b) || a.start - b.start)
  const [first, last] = [passages[0], passages.at(-1)]
  if (first === undefined || last === undefined) return []
  const quote = run
    .slice(indexOf(first), indexOf(last) + 1)
    .map(({ text }) => text)
    .join('\n')
  return [{ kind, block: first.block, quote, passages }]
}

type PlannedParts = { parts: (Part & { isPast: boolean })[]; found: Found }

/** The parts that may have work, without the signature and any report, and what the reader found in them. */
function plannedParts(plan: Plan, written: readonly Block[], front?: Front): PlannedParts {
  const signature = signatureIndexes(written)
  const review = new Set(plan.review)
  const live = withoutStruck(written).filter(({ id }, index) => !signature.has(index) && !review.has(id))
  // A merge can leave a block twice.
  const blocks = [...new Map(live.map((block) => [block.id, block])).values()]
  const found: Found = {
    goals: Map.groupBy(plan.goals, ({ block }) => block),
    items: Map.groupBy(plan.monthly, ({ block }) => block),
    rejected: decidedBlocks(front?.decisions, isDrop),
  }
  const isReport = review.size === 0 && isReportHeading(plan.title ?? '')
  const parts = partsOf(plan, blocks).flatMap((part) => {
    const heading = part.section?.heading ?? ''
    if (front?.summary || (isReport && !isFutureHeading(heading))) return []
    return { ...part, isPast: isPastSection(heading, part.section === plan.sections[0]) }
  })
  return { parts, found }
}

/** The gaps of a plan, in document order: one for each table or run of lines, and one for its figures. */
export function gapsOf(plan: Plan, written: readonly Block[], front?: Front): Gap[] {
  const { parts, found } = plannedParts(plan, written, front)
  return parts.flatMap(({ section, blocks: own, isPast }) => {
    const heading = section?.heading ?? ''
    // A heading's wording may mislead, so a list entry that starts with its date is still asked about.
    if (isPast) {
      const dated = own.filter((block) => isListLine(block.text) && shapeOf(block).months !== null)
      return section === plan.sections[0] && startsInPast(heading)
        ? []
        : runGap('lines', own, unreadLines(dated, found, false))
    }
    return runsOf(own).flatMap((run) => {
      const work =
        run[0]?.kind === 'cell'
          ? tableGap(run, found)
          : runGap('lines', run, unreadLines(run, found, section?.kind === 'schedule'))
      const kind = section?.kind ?? 'measures'
      const figures =
        kind === 'goals'
          ? unreadFigures(run, found)
          : kind === 'measures' || kind === 'budget'
            ? unreadSums(run, found)
            : []
      const gaps = [...work, ...runGap('figures', run, figures)]
      // A budget section sums up the entries' budgets.
      return kind === 'budget' ? gaps : [...gaps, ...runGap('unread', run, unreadBudgets(run, found, gaps))]
    })
  })
}
