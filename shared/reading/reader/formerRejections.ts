/** A verdict is stored under its entry's words, and releases have divided cells and seasonal work (秋季开展一次登山) differently. */
import { type Judged, verdictKey, type Verdicts } from '#shared/plan/decisions/verdicts.ts'
import { kindOf, overlap, quoteSpan, type Reading, sentenceAround } from './fields/spans.ts'
import { markerLength } from './items/proseTask.ts'
import { COUNTED_SEASON, startsWithSeason } from './items/seasonalItems.ts'

/**
 * What an earlier release listed in place of an entry. 0.7 read any clause with a season as an item. 0.8 read a whole
 * sentence as one if it started with the season, and otherwise only a goal.
 */
function formerEntry(entry: Reading, all: readonly Reading[], text: string): Judged | undefined {
  const { block, quote } = entry
  const other = all.find((one) => kindOf(one) !== kindOf(entry) && overlap(quoteSpan(one), quoteSpan(entry)))
  if ('metric' in entry) return other ? undefined : { block, quote }
  if (!startsWithSeason(quote)) return undefined
  const { start, end } = sentenceAround(text, quoteSpan(entry))
  const sentence = text.slice(start + markerLength(text.slice(start, end)), end)
  return startsWithSeason(sentence) ? { block, quote: sentence } : other
}

/** 组织春游 / 并合影留念: earlier releases read each of these lines of a cell as an item. */
const hasRejectedLines = ({ block, quote }: Reading, verdicts: Verdicts): boolean =>
  quote.includes('\n') &&
  quote.split('\n').every((line) => verdicts[verdictKey({ block, quote: line.trim() })] === 'wrong')

/** The rejections that earlier releases stored for a block's work, under the keys that its entries have now. */
export function formerRejections(entries: readonly Reading[], text: string, verdicts: Verdicts): Verdicts {
  const rejected = entries.filter((entry) => {
    const former = COUNTED_SEASON.test(entry.quote) && formerEntry(entry, entries, text)
    return former ? verdicts[verdictKey(former)] === 'wrong' : hasRejectedLines(entry, verdicts)
  })
  return Object.fromEntries(rejected.map((entry) => [verdictKey(entry), 'wrong']))
}
