/** What the rules for prose see in a typed paragraph. It is no row until a member says so (RULES R21). */
import { lineKind } from '#shared/plan/decisions/lines.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type BlockContext, overlap, quoteSpan, readBlock, type Reading } from '../reader/entries.ts'
import { lineRowOf } from '../reader/lines.ts'
import type { PlanReading } from '../reader/read.ts'

const readAsProse = memoizeWeak((block: Block) =>
  memoizeWeak((context: BlockContext): Reading[] => {
    const { goals, monthly } = readBlock({ ...block, row: undefined }, context)
    return [...goals, ...monthly].toSorted((a, b) => a.start - b.start)
  }),
)

/** The goals and tasks that a block offers. Words that are a row already, or were called plain text, offer none. */
export function rowOffers(reading: PlanReading, block: Block): Reading[] {
  const { plan, front } = reading
  if (lineRowOf(block) !== 'none' || front.summary || lineKind(block.id, front.decisions) === 'plain')
    return []
  const source = reading.sourceOf(block.id)
  if (source === null) return []
  const rows = [...source.reading.goals, ...source.reading.monthly].map(quoteSpan)
  const declined = plan.dropped?.filter((one) => one.block === block.id) ?? []
  return readAsProse(source.block)(source.context).filter(
    (offer) =>
      !rows.some((row) => overlap(row, quoteSpan(offer))) &&
      !declined.some(({ quote }) => quote.includes(offer.quote) || offer.quote.includes(quote)),
  )
}
