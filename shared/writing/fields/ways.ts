/** The edits that could give a field new words. */
import {
  deletion,
  endOfWords,
  type FIELD_LABELS,
  fieldInsertion,
  type FieldName,
  type LabelKey,
  type LabelledField,
} from '#shared/plan/fields.ts'
import { ENGLISH_MONTHS } from '#shared/plan/lang.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { NO_TASK } from '#shared/reading/reader/items/cells.ts'
import { pattern, withFlags } from '#shared/reading/reader/text/patterns.ts'
import { maskQuoted, sentencesIn, type Span } from '#shared/reading/reader/text/clauses.ts'
import { entriesOf, type Entry, entryOf, isWholeBlock, readingOf } from './entry.ts'
import type { Placed } from '#shared/reading/reader/fields/placed.ts'
import { isClock } from '#shared/reading/reader/fields/readFields.ts'
import {
  type FieldSpans,
  hasField,
  matchesOf,
  overlap,
  PHRASES,
  sentenceAround,
  separatorFor,
  wordsAt,
} from '#shared/reading/reader/fields/spans.ts'
import { parseField } from '#shared/reading/reader/fields/values.ts'

export type Wanted = {
  name: FieldName
  words: string
  labels: (typeof FIELD_LABELS)['en']
  /** If not, the sentence is left alone. */
  inPlace: boolean
  /** A value that the entry shares with others may be divided. */
  divides: boolean
}
type Spans = NonNullable<FieldSpans['due']>

/** 4月、5月: what an item's heading can say for it. */
const ONLY_MONTHS = withFlags(
  'i',
  pattern`^(?:(?:[\d一二三四五六七八九十]{1,2}月份?|${ENGLISH_MONTHS})(?:、|,? and |, |$))+$`,
)
/** 8日, 下旬, 周一, the 8th: part of a date whose month is in the heading. */
const WITHIN_MONTH =
  /(?:\d{1,2}|[一二三四五六七八九十]{1,3})[日号號](?![游遊楼樓])|[上中下]旬|月[初中底末]|(?:[周週]|星期)[一二三四五六日]|\b\d{1,2}(?:st|nd|rd|th)\b|\b(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day\b/gu
/** The 一次 of 每月召开一次例会. */
const TIMES = /[\d一二两兩三四五六七八九十]{1,3}[次期场場回]|\b(?:once|twice|\w+ times)\b/giu

/** Words of the entry's sentence that bear on a field, but that the form does not show in it. */
export function unshownWords({ text }: Entry, own: Placed, name: FieldName): Span[] {
  const words = maskQuoted(text.slice(own.start, own.end))
  const isShown = own.spans[name] !== undefined
  const found = [
    ...(name === 'due' && !isShown ? [...PHRASES.due(words), ...matchesOf(words, WITHIN_MONTH)] : []),
    ...(name === 'frequency' && isShown ? matchesOf(words, TIMES) : []),
  ]
  const taken = [...Object.values(own.spans).flat(), ...own.tails]
  return found
    .filter((span, at) => found.findIndex((other) => overlap(span, other)) === at)
    .map(({ start, end }) => ({ start: own.start + start, end: own.start + end }))
    .filter(
      (span) =>
        taken.every((other) => !overlap(span, other)) &&
        !(
          isClock(text.slice(span.start, span.end)) &&
          /[:：点點]|[ap]\.?m/u.test(text.slice(span.start, span.end))
        ),
    )
}

/** Deletes a value that stands by itself: under a label, as a whole clause or cell, or as the date that opens a sentence. */
function removal(text: string, { start, end, label }: Spans[number], name: FieldName): TextEdit[] {
  const [before, after] = [text.slice(Math.max(0, start - 2), start), text.slice(end, end + 2)]
  if (/[|\t] ?$/u.test(before) && /^ ?[|\t]/u.test(after))
    return [{ from: label ?? start, to: end, text: '' }]
  const isClause = /(?:^|[（(，,；;。]) ?$/u.test(before) && /^(?:[）)，,；;。.]|$)/u.test(after)
  const isOpening =
    name === 'due' &&
    start === 0 &&
    /^(?![的和及与與至到起前后後内內间間期份为為是各])\p{Script=Han}/u.test(after)
  if (label === undefined && /[；;]$/u.test(before) && /^[，,]/u.test(after))
    return [{ from: start, to: end + 1, text: '' }]
  return label !== undefined || isClause || isOpening ? [deletion(text, label ?? start, end)] : []
}

/** Replaces the one span whose words the author changed, so that every role keeps its label. */
function replacements(text: string, spans: Spans, { name, words }: Wanted): TextEdit[] {
  const separator = separatorFor(text)
  const pieces = spans.map(({ start, end }) => text.slice(start, end))
  return spans.flatMap((span, at) => {
    if (words === pieces.toSpliced(at, 1).join(separator)) return removal(text, span, name)
    const head = [...pieces.slice(0, at), ''].join(separator)
    const rest = ['', ...pieces.slice(at + 1)].join(separator)
    const own = words.slice(head.length, words.length - rest.length)
    if (head + own + rest !== words || own === '') return []
    const [first = ''] = /^[a-z]+ /u.exec(own) ?? []
    const isRepeated = text.slice(0, span.start).endsWith(` ${first}`)
    return { from: span.start, to: span.end, text: isRepeated ? own.slice(first.length) : own }
  })
}

/** 每月开会，定在每月最后一个周五: whether the sentence says more about the frequency than its span. */
function isRestated(entry: Entry, own: Placed, span: Span): boolean {
  const { start, end } = sentenceAround(entry.text, own)
  const shown = entriesOf(entry).flatMap(({ spans }) => spans.frequency ?? [])
  const read = ('recurrence' in own.reading && own.reading.recurrence?.text) || ''
  return (
    // 每年六月 is one phrase.
    own.spans.due?.[0]?.start === span.end ||
    (/[:：]/u.test(read) && !entry.text.slice(span.start, span.end).includes(read)) ||
    PHRASES.frequency(entry.text.slice(start, end)).some((one) =>
      shown.every((other) => !overlap({ start: start + one.start, end: start + one.end }, other)),
    )
  )
}

const hasDay = (date: string): boolean => /\b\d{1,2}(?!\d)/u.test(date)

/** Whether the sentence still holds with the new words in the span: not "on April", nor 每月两次召开一次. */
function fits(entry: Entry, own: Placed, span: Span, { name, words }: Wanted): boolean {
  const after = entry.text.slice(span.end, span.end + 4)
  if (name === 'frequency') {
    // In 每月一次小活动 the count belongs to the noun.
    const needsCount =
      entry.text.slice(span.start, span.end).search(TIMES) >= 0 && /^\p{Script=Han}/u.test(after)
    const isCounted = words.search(TIMES) >= 0
    return (
      !isRestated(entry, own, span) && (isCounted ? unshownWords(entry, own, name).length === 0 : !needsCount)
    )
  }
  if (words === '') return true
  // 6月的最后一个周末 goes on after its span.
  if (name === 'due' && /^的(?:第|最[后後])/u.test(after)) return ONLY_MONTHS.test(words)
  if (name !== 'due' || !/\b[io]n (?:the )?$/iu.test(entry.text.slice(0, span.start))) return true
  return hasDay(words) === hasDay(entry.text.slice(span.start, span.end))
}

/** Where a new tail can go: after the entry's sentence if no other entry follows in it, or after its clause. */
function tailPlaces(entry: Entry, own: Placed): number[] {
  const { text } = entry.block
  // In a row of plain text, the tail belongs in the task's cell.
  const { title = '' } = own.reading
  const task = entry.context.columns.length > 0 && title !== '' ? text.indexOf(title) : -1
  if (isWholeBlock(entry)) return [...new Set([...(task < 0 ? [] : [task + title.length]), endOfWords(text)])]
  const clause =
    own.end +
    (/^[^（(，,；;。]{0,40}[）)]|^ ?[（(][^（()）]*[）)]/u.exec(text.slice(own.end))?.[0].length ?? 0)
  const sentence = sentencesIn(text).find(({ end }) => end >= clause)?.end ?? clause
  const isLast = entriesOf(entry).every(({ start }) => start < own.end || start >= sentence)
  return [...new Set(isLast ? [sentence, clause] : [clause])].map((end) => endOfWords(text.slice(0, end)))
}

export const OWN_LABELS: Partial<Record<LabelKey, LabelKey>> = {
  due: 'ownDue',
  date: 'ownDate',
  owners: 'ownOwners',
  budget: 'ownBudget',
}

function additions(entry: Entry, own: Placed, { name, words, labels, divides }: Wanted): TextEdit[] {
  const fields: LabelledField[] = own.tails.at(-1)?.fields ?? []
  const date = fields.some((field) => field.name === 'due') && !isClock(words) ? 'day' : 'date'
  const plain = name === 'due' && entry.kind !== 'goal' ? date : name
  const ownKey = divides || name === 'budget' ? OWN_LABELS[plain] : undefined
  const keys: LabelKey[] = ownKey ? [plain, ownKey] : [plain]
  // Fields on the lines below, or in a closing tail, may be other entries' too.
  const places = [
    ...(fields.length > 0 ? [{ fields, end: 0 }] : []),
    ...tailPlaces(entry, own).flatMap((end) =>
      own.tails.some((tail) => tail.start <= end && end <= tail.end) ? [] : { fields: [], end },
    ),
  ]
  return keys.flatMap((key) =>
    places.map((place) =>
      fieldInsertion(place.fields, place.end, { name, label: labels[key], value: words }),
    ),
  )
}

/** Whether the entry's own words give a value that has no span, such as a festival or 全部. */
function isImplied(entry: Entry, own: Placed, name: FieldName): boolean {
  if (!hasField(own.reading, name) || (name === 'due' && entry.months.length > 0)) return false
  const cell = entry.context.cell && { ...NO_TASK, holds: entry.context.cell.holds }
  const context = { ...entry.context, cell, stageMonths: [], deadline: null, recurrence: null }
  const isChosen = name === 'due' && own.reading.fixed.includes('months')
  return !isChosen && hasField(readingOf({ ...entry, context }) ?? {}, name)
}

/** Gives the entries that share a labelled value with this one their own copy of it, from the last. */
function copies(entry: Entry, own: Placed, wanted: Wanted): TextEdit[] {
  const spans = own.spans[wanted.name] ?? []
  const words = wordsAt(entry.text, spans)
  const edits = entriesOf(entry)
    .filter((one) => one.end <= own.start && one.spans[wanted.name]?.[0]?.start === spans[0]?.start)
    .flatMap((one) => additions(entryOf(entry, one), one, { ...wanted, words }).slice(0, 1))
  return edits
    .filter((edit, at) => edits.findIndex(({ from }) => from === edit.from) === at)
    .toSorted((a, b) => b.from - a.from)
}

const each = (edits: readonly TextEdit[]): TextEdit[][] => edits.map((edit) => [edit])

/** The ways to write a field, best first. Each is a list of edits, empty where an item's heading says it. */
export function waysToWrite(entry: Entry, own: Placed, wanted: Wanted): TextEdit[][] {
  const { name, words, inPlace, divides } = wanted
  const { text, kind } = entry
  const added = words === '' ? [] : each(additions(entry, own, wanted))
  const spans = own.spans[name] ?? []
  const [span] = spans
  if (name === 'due' && isClock(words) && span === undefined) {
    const clock = own.tails.flatMap(({ fields }) => fields).find((field) => field.name === name)
    return clock ? [[{ from: clock.from, to: clock.to, text: words }]] : added
  }
  if (span?.label !== undefined) {
    const isOwn = own.tails.some((tail) => overlap(tail, span))
    const replaced = replacements(text, spans, wanted)
    const kept = isOwn && divides ? copies(entry, own, wanted) : []
    const divided = kept.length > 0 ? replaced.map((edit) => [edit, ...kept]) : []
    return [...each(replaced), ...(isOwn ? divided : added)]
  }
  // A price per head is not the budget, and stays.
  const keepsRate =
    name === 'budget' &&
    words !== '' &&
    own.reading.amount?.per &&
    !parseField(kind, name, words)?.amount?.per
  // So does a sum that may be something else: 预计可收24000元.
  const keepsSum = name === 'budget' && words !== '' && own.reading.doubt?.reason === 'unclear-sum'
  if (!inPlace || keepsRate || keepsSum) return added
  if (span !== undefined) {
    // 到年底，…，…: one clause may have a field that differs from what its sentence says.
    const isShared =
      divides &&
      !overlap(span, own) &&
      entriesOf(entry).some((one) => !overlap(one, own) && one.spans[name]?.[0]?.start === span.start)
    return [
      ...(fits(entry, own, span, wanted) ? each(replacements(text, spans, wanted)) : []),
      ...(isShared ? added : []),
    ]
  }
  const isHeading =
    name === 'due' && kind === 'monthlyItem' && own.reading.source === 'block' && ONLY_MONTHS.test(words)
  const isContradicted = isImplied(entry, own, name) || unshownWords(entry, own, name).length > 0
  return [...(isHeading || words === '' ? [[]] : []), ...(isContradicted ? [] : added)]
}
