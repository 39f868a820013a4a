/** Under a line that is only a time (2027Q3), each heading may be a task or the name of a group, so it is offered. */
import type { Block, Front } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { rejectedBlocks } from '#shared/plan/verdicts.ts'
import { isOpen, type Passage, passageOf, wholeText } from '../reader/gaps/gap.ts'
import { conventionsOf } from '../reader/phrases/conventions.ts'
import { monthHeadingOf } from '../reader/phrases/monthHeadings.ts'
import { englishQuarter } from '../reader/phrases/quarters.ts'
import { withoutStruck } from '../reader/text/struck.ts'

const monthsOfLine = memoizeWeak(({ kind, level, text }: Block): readonly number[] | null => {
  const heading = kind === 'paragraph' || level ? monthHeadingOf(text) : null
  return heading?.length === text.length ? heading.months : null
})

/** The headings right under such a line that have no item in or below them. */
export function datedHeadings(plan: Plan, written: readonly Block[], front?: Front): Passage[] {
  const blocks = withoutStruck(written)
  if (!blocks.some((block) => monthsOfLine(block))) return []
  const { firstMonth } = conventionsOf(blocks, front?.period)
  const found = {
    goals: Map.groupBy(plan.goals, ({ block }) => block),
    items: Map.groupBy(plan.monthly, ({ block }) => block),
    rejected: rejectedBlocks(front?.verdicts),
  }
  const review = new Set(plan.review)
  const offered = new Map<BlockId, Passage>()
  let open: { months: readonly number[]; level: number; heading?: Block } | null = null
  for (const block of blocks) {
    const { id, level, text } = block
    const months = review.has(id) ? null : monthsOfLine(block)
    if (months) open = { months: englishQuarter(text, firstMonth)?.months ?? months, level: level ?? 1 }
    if (months || open === null) continue
    const taskLevel = open.heading?.level ?? level ?? 0
    if (block.monthHeading || (level !== undefined && (level <= open.level || level < taskLevel))) open = null
    else if (level === taskLevel) {
      open.heading = block
      const passage = passageOf(block, wholeText(block), open.months)
      if (text !== '' && isOpen(block, passage, found)) offered.set(id, passage)
    }
    if (open?.heading && found.items.has(id)) offered.delete(open.heading.id)
  }
  return [...offered.values()]
}
