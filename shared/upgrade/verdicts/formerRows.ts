/** How 0.7 and 0.8 divided cells and seasonal work (秋季开展一次登山) into rows. A verdict was stored under those rows' words. */
import type { QuotedPart } from '#shared/plan/decisions/parts.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { kindOf, markerLength, overlap, quoteSpan, sentenceAround } from '#shared/reading/reader/entries.ts'

type Entry = Goal | MonthlyItem

const COUNTED_SEASON = /[春夏秋冬]季(?=[^，,。；;]{0,6}[一1两兩2][次场場期])/u

export const startedWithSeason = (words: string): boolean => words.search(COUNTED_SEASON) === 0

/** 0.7 read any clause with a season as an item. 0.8 read a whole sentence as one if it started with the season, and otherwise only a goal. */
function seasonalRow(entry: Entry, all: readonly Entry[], text: string): QuotedPart | undefined {
  const { block, quote } = entry
  const other = all.find((one) => kindOf(one) !== kindOf(entry) && overlap(quoteSpan(one), quoteSpan(entry)))
  if ('metric' in entry) return other ? undefined : { block, quote }
  if (!startedWithSeason(quote)) return undefined
  const { start, end } = sentenceAround(text, quoteSpan(entry))
  const sentence = text.slice(start + markerLength(text.slice(start, end)), end)
  return startedWithSeason(sentence) ? { block, quote: sentence } : other
}

/** The rows that stood in an entry's place, if they had other words. Each line of 组织春游 / 并合影留念 in a cell was an item. */
export function formerWordsOf(entry: Entry, all: readonly Entry[], text: string): QuotedPart[] {
  const { block, quote } = entry
  const seasonal = COUNTED_SEASON.test(quote) && seasonalRow(entry, all, text)
  if (seasonal) return [seasonal]
  return quote.includes('\n') ? quote.split('\n').map((line) => ({ block, quote: line.trim() })) : []
}
