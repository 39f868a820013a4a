/** 秋季开展一次登山: a season dates work that is counted, but gives it no month. */
import { clausesOf } from '../text/clauses.ts'
import { itemOf, type ItemReading, NO_ITEM_CONTEXT, trimTask } from './items.ts'
import { markerLength, MIN_TASK_LENGTH } from './proseTask.ts'

export const COUNTED_SEASON = /[春夏秋冬]季(?=[^，,。；;]{0,6}[一1两兩2][次场場期])/u
const SEASON_LENGTH = 2

export const startsWithSeason = (words: string): boolean => words.search(COUNTED_SEASON) === 0

export const isSeasonalWork = (line: string): boolean => seasonalItems(line, line).length > 0

/** Each clause that starts with such a season is an item. Its values may be in the next clauses. */
export function seasonalItems(sentence: string, masked: string): ItemReading[] {
  const from = markerLength(sentence)
  if (!COUNTED_SEASON.test(masked) || sentence.length - SEASON_LENGTH < MIN_TASK_LENGTH) return []
  const clauses = clausesOf(sentence, 'comma')
    .map(({ start, end }) => ({ start: Math.max(start, from), end }))
    .filter(({ start, end }) => startsWithSeason(masked.slice(start, end)))
  return clauses.map(({ start, end }, at) => ({
    ...itemOf(sentence.slice(start, clauses[at + 1]?.start), NO_ITEM_CONTEXT),
    task: trimTask(sentence.slice(start, end)),
    start,
    end,
    words: { due: sentence.slice(start, start + SEASON_LENGTH) },
  }))
}
