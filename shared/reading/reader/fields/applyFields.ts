/** Labelled fields are certain. Each tail belongs to the entry that it follows, and replaces what the rules found. */
import type { Block } from '#shared/plan/blocks/block.ts'
import {
  FIELD_NAMES,
  isOwnField,
  type LabelledField,
  type Tail,
  tailsIn,
} from '#shared/plan/fields/fields.ts'
import type { FieldWords } from '#shared/plan/plan.ts'
import { trimTask } from '../items/items.ts'
import { markerLength } from '../items/proseTask.ts'
import { taskRecordOf } from '../items/records.ts'
import { hasOtherLabel } from '../phrases/details.ts'
import type { TimeConventions } from '../values/time.ts'
import { hasBalancedBrackets } from '../values/time/tokens.ts'
import { overlapping } from '../text/spanSearch.ts'
import { assignFields } from './assignFields.ts'
import {
  isProseBlock,
  type PlacedEntry,
  type PlacedReadings,
  placeAll,
  readAroundTails,
  type Readings,
  withEntries,
  withLabelledEntries,
} from './placed.ts'
import { hasSentence, isFieldOf } from './readFields.ts'
import { withoutCost } from './withoutCost.ts'
import { PHRASES, type Reading, wordsAt } from './spans.ts'
import { type EntryKind, parseField } from './values.ts'
import { withValues } from './withValues.ts'

/** More are left to the rules, as they would take quadratic time. */
const MAX_FIELDS = 120

/** 总体目标：全年在园区新建工会20家: a lone target outside brackets may be a sentence, which the rules read. */
function isSentence(text: string, tail: Tail, { name, from, to }: LabelledField): boolean {
  if (name !== 'target' || tail.isBracketed || tail.fields.length > 1) return false
  const words = text.slice(from, to)
  return (
    parseField('goal', name, words) === null && (PHRASES.target(words).length > 0 || /[，,]/u.test(words))
  )
}

/** A block's tails, with the fields that its entries can have. */
function tailsOf({ kind }: Block, text: string): Tail[] {
  const kinds: EntryKind[] = kind === 'goal' || kind === 'monthlyItem' ? [kind] : ['goal', 'monthlyItem']
  const tails = tailsIn(text).flatMap((tail) => {
    const fields = tail.fields.filter(
      (field) =>
        kinds.some((one) => isFieldOf(one, text, field)) &&
        !isSentence(text, tail, field) &&
        // A cell's targets, and the labels on its lines, are left to the rules.
        (kind !== 'cell' || (tail.isBracketed && field.name !== 'target')),
    )
    return fields.length > 0 ? { ...tail, fields } : []
  })
  const fields = tails.flatMap((tail) => tail.fields)
  return fields.length > 0 && fields.length <= MAX_FIELDS && hasSentence(text, fields) ? tails : []
}

const nameOf = (reading: Reading): string => ('metric' in reading ? reading.metric : reading.task)
/** What is left of a tail without its fields: （人数：40人）. */
const OTHER_LABELS = /\s?[（(][\p{L} ]{2,24}[:：][^（()）]{0,200}[）)]?/gu

const withoutLabelledLines = (task: string): string =>
  task
    .split('\n')
    .filter((line, index) => index === 0 || !hasOtherLabel(line.trim()))
    .join('\n')

/** Whether a goal's words give its bound, and exclude its figure. */
function isStrict(reading: Reading, { target = '' }: FieldWords): boolean {
  if (!('metric' in reading) || (reading.comparator !== '<=' && reading.comparator !== '>=')) return false
  const said = parseField('goal', 'target', target)
  return said?.strict === true && said.comparator === reading.comparator
}

/** Adds `title` and `words`, and what a goal's words say of its day and its bound. */
export function described({ reading, spans, tails }: PlacedEntry, text: string): Reading {
  const words: FieldWords = { ...reading.words }
  for (const name of FIELD_NAMES) if (spans[name]?.length) words[name] = wordsAt(text, spans[name])
  const name =
    'task' in reading ? withoutLabelledLines(reading.task) : trimTask(reading.title ?? reading.quote)
  const title = tails.length > 0 ? name.replace(OTHER_LABELS, '') : name
  const time =
    'metric' in reading &&
    reading.source === 'block' &&
    (reading.time ?? parseField('goal', 'due', words.due ?? '')?.time)
  return {
    ...reading,
    ...(time && { time }),
    ...(isStrict(reading, words) && { strict: true }),
    title,
    ...(Object.keys(words).length > 0 && { words }),
  }
}

/** A task keeps its fields' words. So does a quote in prose, by which members' decisions are stored. */
function asQuoted({ reading, spans }: PlacedEntry, block: Block, whole: Readings): Reading {
  if ('task' in reading && reading.source === 'block') {
    const task = whole.monthly.find(({ source }) => source === 'block')?.task ?? reading.task
    return { ...reading, start: 0, quote: block.text, task: hasBalancedBrackets(task) ? task : reading.task }
  }
  if (block.kind === 'goal' || spans.target?.[0]?.label !== undefined) return reading
  const near = { start: reading.start - 1, end: reading.start + 1 }
  const same =
    'metric' in reading
      ? overlapping(whole.goals, near).find(
          ({ start, value }) => start === reading.start && value === reading.value,
        )
      : overlapping(whole.monthly, near).find(
          ({ start, quote, months }) =>
            [start, start + markerLength(quote)].includes(reading.start) &&
            months.join() === reading.months.join(),
        )
  if (same === undefined) return reading
  return {
    ...reading,
    ...(hasBalancedBrackets(same.quote) && { start: same.start, quote: same.quote }),
    ...(hasBalancedBrackets(nameOf(same)) && { ['metric' in same ? 'metric' : 'task']: nameOf(same) }),
  }
}

/** Reads a block with `read`, and applies the fields in its text and below it. `entries` has where each value stands. */
export function withFields<T extends Readings>(
  block: Block,
  context: TimeConventions & { below: string; isPast: boolean },
  read: (block: Block) => T,
): PlacedReadings<T> {
  const text = block.text + context.below
  const whole = read(block)
  const hasEntries = whole.goals.length + whole.monthly.length > 0
  const written = context.isPast && !hasEntries ? [] : tailsOf(block, text)
  const hasOwn = written.some(({ fields }) => fields.some((field) => isOwnField(text, field)))
  // 宣传阶段（时间：3月） is no task, and neither is a remark in a cell.
  const tails = (block.kind === 'heading' || block.kind === 'cell') && !hasEntries && !hasOwn ? [] : written
  if (!hasEntries && tails.length === 0) return { readings: whole, entries: [] }
  const isItem = block.kind === 'monthlyItem'
  // A record names its task by a label too.
  const isCut = tails.length > 0 && !(isItem && taskRecordOf(block.text) !== null)
  const found = isCut
    ? readAroundTails(block, text, tails, read)
    : { readings: whole, entries: placeAll(block.text, whole, isProseBlock(block)) }
  const all = isCut && !isItem ? withLabelledEntries(block, text, tails, found.entries, whole) : found.entries
  const fields = assignFields(block, text, tails, all)
  const source = { text, tails, months: block.months ?? [], context }
  const entries = all.map((one): PlacedEntry => {
    const own = (fields.get(one) ?? []).map((field) => withoutCost(text, field, whole.sumStarts))
    const entry = tails.length > 0 ? withValues(one, own, source) : one
    const named = { ...entry, reading: described(entry, text) }
    const reading = isCut ? asQuoted(named, block, whole) : named.reading
    return { ...named, reading }
  })
  return withEntries(found.readings, entries)
}
