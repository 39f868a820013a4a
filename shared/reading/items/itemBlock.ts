import { itemOf, type ItemReading, type ItemContext } from './items.ts'
import { itemsInProse } from './prose.ts'

/**
 * The reading of a monthly item's block. One that names no time by itself says the one that running text says
 * (今年上半年，…), so that a found task keeps it when it becomes an item of its own (RULES R11).
 */
export function readItemBlock(text: string, over: ItemContext): ItemReading {
  const item = itemOf(text, over)
  if (item.months.length > 0 || item.recurrence !== null) return item
  const [found, ...more] = itemsInProse(text)
  return found === undefined || more.length > 0 ? item : { ...found, start: item.start, end: item.end }
}
