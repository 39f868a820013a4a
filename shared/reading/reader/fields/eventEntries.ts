/** The one item of a scheme for an event. It is read from the line of its time, which also holds any further fields. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn, isBlankValue, type LabelledField, tailsIn } from '#shared/plan/fields/fields.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { saysPending } from '../items/items.ts'
import { type SchemeEvent, timeOfLine, slicedWords } from '../items/scheme.ts'
import { ownersInCell } from '../phrases/people.ts'
import { timesIn } from '../phrases/times.ts'
import { whenOf } from '../phrases/when.ts'
import type { TimeConventions } from '../values/time.ts'
import { described } from './applyFields.ts'
import { type PlacedReadings, proseItemOf, type Readings } from './placed.ts'
import { isClock, isFieldOf } from './readFields.ts'
import { parseField } from './values.ts'
import { withValues } from './withValues.ts'

/** The line's time as a field. As in a time cell, other words may stand beside it: 5月14日 大礼堂. */
function timeField(block: Block, conventions: TimeConventions): LabelledField {
  const { label, start, end } = timeOfLine(block)
  const words = block.text.slice(start, end)
  const isWhole = parseField('monthlyItem', 'due', words, conventions) !== null
  const hasMonth = isWhole || !!whenOf(words)?.months.length
  const [time] = !isWhole && hasMonth ? timesIn(words, conventions) : []
  // Words that are no date end with their line, or a new time would replace the lines below it too.
  const length = hasMonth ? words.length : words.replace(/\s*\n.*/su, '').length
  return { name: 'due', start: label, from: start + (time?.start ?? 0), to: start + (time?.end ?? length) }
}

/** Whether the block is read as its scheme's item. Words that a member marked are read as she marked them. */
export const isEventLine = ({ marks = [] }: Block, event: SchemeEvent | null): event is SchemeEvent =>
  event !== null && marks.every((mark) => mark.name !== 'readAs' || mark.as === 'checked')

/** Null for any other block. */
export function eventEntries(
  block: Block,
  context: TimeConventions & { event: SchemeEvent | null },
): PlacedReadings<Readings & { hasLostDash: false; columns: null }> | null {
  const { id, text } = block
  const { event } = context
  if (!isEventLine(block, event) || text.trim() === '') return null
  const owners = event.owners && slicedWords(event.owners)
  const time = timeField(block, context)
  const later = fieldsIn(text).filter((one) => one.start >= time.to && isFieldOf('monthlyItem', text, one))
  const item: MonthlyItem = {
    ...proseItemOf(id, time.start, text.slice(time.start), ''),
    task: slicedWords(event.name),
    pending: saysPending(text.slice(time.from, time.to)),
    ...(owners && !isBlankValue(owners) && { ...ownersInCell(owners), words: { owners } }),
  }
  const tails = tailsIn(text)
  const placed = { start: time.start, end: text.length, reading: item, spans: {}, tails }
  // A labelled date replaces the event's own time. A labelled hour does not.
  const isRedated = later.some(({ name, from, to }) => name === 'due' && !isClock(text.slice(from, to)))
  const entry = withValues(placed, isRedated ? later : [time, ...later], { text, tails, months: [], context })
  const reading = described(entry, text)
  return {
    readings: { goals: [], monthly: 'task' in reading ? [reading] : [], hasLostDash: false, columns: null },
    entries: [{ ...entry, reading }],
  }
}
