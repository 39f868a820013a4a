/** Finds a block's goals and items: by the rules in the text without its fields, and by the fields themselves. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { FIELD_LABELS } from '#shared/plan/fields/fieldLabels.ts'
import {
  endOfWords,
  FIELD_NAMES,
  fieldDeletions,
  fieldsIn,
  isLabelledLine,
  isOwnField,
  type Tail,
  withoutLabelled,
} from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { itemOf, NO_ITEM_CONTEXT } from '../items/items.ts'
import { markerLength } from '../items/proseTask.ts'
import { sentencesIn, type Span, trimSpan } from '../text/clauses.ts'
import { peopleIn } from '../phrases/people.ts'
import { type FieldSpans, kindOf, overlap, quoteSpan, type Reading, statedSpans } from './spans.ts'
import { withLaterSums, withStatedBudgets } from './statedBudgets.ts'
import { parseField } from './values.ts'

export type Readings = {
  goals: Goal[]
  monthly: MonthlyItem[]
  /** Set for a line that is a row, whose cost is known already: the words of that cost, or null if no one figure gives it. */
  price?: Span | null
  /** Where each sum of such a line begins. */
  sumStarts?: readonly number[]
}
/** An entry with the range of its own words, the spans of its values, and the tails that follow it. */
export type PlacedEntry = Span & { reading: Reading; spans: FieldSpans; tails: Tail[] }
/** A block's readings, and the same goals and items with their places. */
export type PlacedReadings<T extends Readings> = { readings: T; entries: PlacedEntry[] }

/** Replaces the goals and items of `readings` by those of `entries`. */
export function withEntries<T extends Readings>(readings: T, entries: PlacedEntry[]): PlacedReadings<T> {
  const goals = entries.flatMap(({ reading }) => ('metric' in reading ? reading : []))
  const monthly = entries.flatMap(({ reading }) => ('task' in reading ? reading : []))
  return { readings: { ...readings, goals, monthly }, entries }
}

export const isProseBlock = ({ kind }: Block): boolean => kind !== 'monthlyItem' && kind !== 'cell'

/** The entries of a text that has no fields. */
export function placeAll(text: string, { goals, monthly, price }: Readings, isProse: boolean): PlacedEntry[] {
  const inProse = isProse && price === undefined
  const items = inProse ? withLaterSums(text, monthly) : monthly
  return [...(inProse ? withStatedBudgets(text, goals, items) : goals), ...items].map((reading) => ({
    ...quoteSpan(reading),
    reading,
    spans: { ...(price && reading.amount && { budget: [price] }), ...statedSpans(text, reading) },
    tails: [],
  }))
}

/** What the rules must not see of a tail: all of it, unless it also has prose or another figure. */
function cutsOf(text: string, { start, end, isBracketed, fields }: Tail): { from: number; to: number }[] {
  const words = text.slice(start, end)
  const rest = withoutLabelled(words)
  const isWhole =
    isBracketed && fieldsIn(words).length === fields.length && isLabelledLine(rest) && !/\d/u.test(rest)
  return isWhole ? [{ from: start, to: end }] : fieldDeletions(text, fields)
}

/** A block without these ranges. `kept` has the offset in the written text of each unit that is left. */
export function cutOut(
  block: Block,
  cuts: readonly { from: number; to: number }[],
): { rest: Block; kept: number[] } {
  const isCut = new Uint8Array(block.text.length)
  for (const { from, to } of cuts) isCut.fill(1, from, to)
  const kept = [...isCut.keys()].filter((at) => isCut[at] === 0)
  const inRest = (offset: number): number => kept.findLastIndex((at) => at < offset) + 1
  const marks = block.marks?.flatMap((mark) =>
    mark.name === 'readAs' ? { ...mark, from: inRest(mark.from), to: inRest(mark.to) } : [],
  )
  return {
    rest: { ...block, text: kept.map((at) => block.text[at]).join(''), ...(marks && { marks }) },
    kept,
  }
}

/** Reads a block without its tails. Offsets refer to the text as written. */
export function readAroundTails<T extends Readings>(
  block: Block,
  text: string,
  tails: readonly Tail[],
  read: (block: Block) => T,
): PlacedReadings<T> {
  const { rest, kept } = cutOut(
    block,
    tails.flatMap((tail) => cutsOf(text, tail)),
  )
  const readings = read(rest)
  const asWritten = ({ start, end }: Span): Span => ({
    start: kept[start] ?? 0,
    end: (kept[end - 1] ?? 0) + 1,
  })
  const entries = placeAll(rest.text, readings, isProseBlock(block)).map((entry): PlacedEntry => {
    const { start, end } = asWritten(entry)
    const spans: FieldSpans = {}
    for (const name of FIELD_NAMES) if (entry.spans[name]) spans[name] = entry.spans[name].map(asWritten)
    return {
      start,
      end,
      spans,
      tails: [],
      reading: {
        ...entry.reading,
        ...('metric' in entry.reading && { title: entry.reading.quote }),
        start,
        quote: text.slice(start, end),
      },
    }
  })
  return { readings, entries }
}

/** The sentence that a tail follows, or its part after the tail before. */
export function wordsBefore(text: string, tails: readonly Tail[], tail: Tail): Span {
  const previous = tails[tails.indexOf(tail) - 1]
  const from = previous?.end ?? 0
  const last = sentencesIn(text.slice(from, tail.start).replace(/^[，,、.]/u, ' ')).at(-1)
  if (last === undefined) return previous ? wordsBefore(text, tails, previous) : { start: 0, end: 0 }
  const start = from + last.start
  return trimSpan(text, { start, end: start + endOfWords(text.slice(start, from + last.end)) })
}

const isGoal = ({ reading }: PlacedEntry): boolean => kindOf(reading) === 'goal'

/** 办讲座4场（目标：120人次）: a target makes one goal of its sentence, and its date is no task. */
function withTargetGoal(
  { id, kind, text }: Block,
  entries: readonly PlacedEntry[],
  sentence: Span,
): PlacedEntry[] {
  const isFirst =
    entries.every(({ end }) => end > sentence.start) && fieldsIn(text.slice(0, sentence.start)).length === 0
  const span = { start: isFirst ? 0 : sentence.start, end: Math.min(sentence.end, endOfWords(text)) }
  const inside = entries.filter((one) => overlap(one, span))
  const found = inside.find(isGoal)
  const { deadline = null, amount, time, fixed = [] } = (found?.reading ?? {}) as Partial<Goal>
  const quote = text.slice(span.start, span.end)
  const reading: Goal = {
    block: id,
    start: span.start,
    quote,
    source: kind === 'goal' ? 'block' : 'prose',
    metric: quote,
    comparator: '=',
    value: null,
    valueMax: null,
    unit: null,
    deadline,
    owners: found?.reading.owners ?? peopleIn(quote).owners,
    doubt: null,
    fixed,
    ...(time && { time }),
    ...(amount && { amount }),
  }
  const stays = (one: PlacedEntry): boolean =>
    !inside.includes(one) || ('months' in one.reading && one.reading.months.length === 0)
  return [...entries.filter(stays), { ...span, reading, spans: { ...found?.spans, target: [] }, tails: [] }]
}

/** The item that `words` give, for a quote in prose. */
export function proseItemOf(block: Block['id'], start: number, quote: string, words: string): MonthlyItem {
  const { end: _end, ...item } = itemOf(words, NO_ITEM_CONTEXT)
  return { ...item, block, start, quote, source: 'prose', doubt: null, expected: null, fixed: [] }
}

/** 例会（频次：每月三次）: a time makes a task of its sentence, and so does a field of its own. */
export function labelledItem({ id, text }: Block, sentence: Span): PlacedEntry {
  const { end } = sentence
  const start = sentence.start + markerLength(text.slice(sentence.start, end))
  const quote = text.slice(start, end)
  const reading = proseItemOf(id, start, quote, quote.replace(/^[一二三四五六七八九十]是/u, ''))
  return { start, end, reading, spans: statedSpans(text.slice(0, end), reading), tails: [] }
}

const DEADLINE_LABELS = new Set(Object.values(FIELD_LABELS).flatMap(({ due, ownDue }) => [due, ownDue]))

/**
 * Adds the entries that only their fields make. Outside brackets a label may be prose, so there a target has to be
 * understood, and a task has to be among those that the rules find in the `whole` text.
 */
export function withLabelledEntries(
  block: Block,
  text: string,
  tails: readonly Tail[],
  found: readonly PlacedEntry[],
  whole: Readings,
): PlacedEntry[] {
  let entries = [...found]
  for (const tail of tails) {
    const sentence = wordsBefore(text, tails, tail)
    const isCertain = tail.isBracketed || block.kind === 'goal'
    const hasTarget = tail.fields.some(
      ({ name, from, to }) =>
        name === 'target' && (isCertain || parseField('goal', name, text.slice(from, to))),
    )
    if (hasTarget) entries = withTargetGoal(block, entries, sentence)
    const own = entries.filter((one) => overlap(one, sentence))
    const isTimed = tail.fields.some(
      ({ name, start, from }) =>
        name === 'frequency' ||
        (name === 'due' &&
          !hasTarget &&
          !(entries.some(isGoal) && DEADLINE_LABELS.has(text.slice(start, from)))),
    )
    const isTask = isCertain || whole.monthly.some((item) => overlap(quoteSpan(item), tail))
    const isNamed =
      own.length === 0 && tail.isBracketed && tail.fields.some((field) => isOwnField(text, field))
    const isItem = isNamed || (block.kind !== 'cell' && isTimed && isTask && own.every(isGoal))
    if (block.kind !== 'goal' && isItem && sentence.end <= block.text.length)
      entries.push(labelledItem(block, sentence))
  }
  return entries.toSorted((a, b) => a.start - b.start)
}
