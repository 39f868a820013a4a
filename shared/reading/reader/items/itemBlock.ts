import { type ItemContext, itemOf, type ItemReading } from './items.ts'
import { itemsInProse } from './prose.ts'
import { taskRecordOf } from './records.ts'

/**
 * Reads a monthly item block. If that gives no time, the prose rules are tried (今年上半年，…), so a task found
 * in prose keeps its time when its paragraph is made an item.
 */
export function readItemBlock(text: string, context: ItemContext): ItemReading {
  const item = itemOf(text, context)
  if (item.months.length > 0 || item.recurrence !== null || taskRecordOf(text) !== null) return item
  const [found, ...more] = itemsInProse(text)
  return found === undefined || more.length > 0 ? item : { ...found, start: item.start, end: item.end }
}
