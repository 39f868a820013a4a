/** Puts a block's chips into lines: one for each row or offer of a row, and one for each sum that belongs to none. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { kindOf, overlap, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import { messagesNow } from '../../i18n/messages.ts'
import type { LineAnswer } from '../answers/lines.ts'
import { answerWords } from '../answers/messages.ts'
import type { ChipAction, ChipLine, RowChip } from './chip.ts'
import { entryChips, type EntryFacts } from './entryChips.ts'
import { chipWords } from './messages.ts'
import { type ChipSum, sumChip, sumKindChip } from './sumChips.ts'

const spanOfSum = ({ start, quote }: Sum) => ({ start, end: start + quote.length })

/** Says what a line is, and opens its menu. */
export function kindChip(kind: LineAnswer | 'mixed', action: ChipAction): RowChip {
  const { lines, readAs } = messagesNow(answerWords)
  return { look: 'kind', slot: 'lead', words: lines[kind], label: readAs(lines[kind]), action }
}

const moreChip = (kind: LineAnswer, action: ChipAction): RowChip => ({
  ...kindChip(kind, action),
  look: 'more',
  slot: 'more',
  words: '⋯',
})

/** A cost is a row itself, and the total budget is the whole plan's. */
function entryWith({ sum, state }: ChipSum, entries: readonly EntryFacts[]): EntryFacts | undefined {
  if (state === 'cost' || state === 'stated') return undefined
  return (
    entries.find(({ openSum }) => openSum?.start === sum.start) ??
    entries.find(({ row: { entry } }) => overlap(quoteSpan(entry), spanOfSum(sum))) ??
    entries.findLast(({ row: { entry } }) => entry.source === 'block' && entry.start <= sum.start)
  )
}

export function chipLinesOf(
  block: Block,
  entries: readonly EntryFacts[],
  sums: readonly ChipSum[],
  offers: readonly Reading[],
): ChipLine[] {
  const byEntry = Map.groupBy(sums, (sum) => entryWith(sum, entries))
  const apart = byEntry.get(undefined) ?? []
  const costs = apart.filter(({ state }) => state === 'cost')
  const menuOf = (span: { start: number; end: number }): ChipAction => ({
    type: 'line',
    block: block.id,
    ...(entries.length + apart.length > 1 && { words: { block: block.id, ...span } }),
  })
  const ofEntries = entries.map((facts) => {
    const { entry, kind, cells } = facts.row
    const own = (byEntry.get(facts) ?? []).map((sum) => sumChip(sum))
    // An empty chip would take the place of the sum that she is asked about.
    const isAsked = own.some(({ look }) => look === 'asks')
    const fields = entryChips(facts).filter(
      ({ look, slot }) => !isAsked || slot !== 'money' || look !== 'empty',
    )
    const [chips, menu] = [[...fields, ...own], menuOf(quoteSpan(entry))]
    const name = chips.every(({ look }) => look === 'empty') ? [kindChip(kind, menu)] : []
    return { start: entry.start, title: cells.title, chips: [...name, ...chips, moreChip(kind, menu)] }
  })
  const ofSums = apart.map((own) => {
    const { sum, state } = own
    const more = moreChip(state === 'cost' ? state : 'plain', menuOf(spanOfSum(sum)))
    return {
      start: sum.start,
      title: sum.title,
      chips: [...sumKindChip(own), sumChip(own, costs.indexOf(own)), more],
    }
  })
  const ofOffers = offers.map((offer) => {
    const menu = { type: 'line', block: block.id, words: { block: block.id, ...quoteSpan(offer) } } as const
    const name = messagesNow(answerWords).lines[kindOf(offer)]
    const { doubtful, offered } = messagesNow(chipWords)
    const chip: RowChip = {
      look: 'asks',
      slot: 'lead',
      words: doubtful(name),
      label: offered(offer.quote, name),
      action: menu,
    }
    return { start: offer.start, title: offer.title ?? offer.quote, chips: [chip] }
  })
  return [...ofEntries, ...ofSums, ...ofOffers]
    .sort((a, b) => a.start - b.start)
    .map(({ title, chips }) => ({ title, chips }))
}
