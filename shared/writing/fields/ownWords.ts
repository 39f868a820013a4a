/** The edits that replace a value's own words where they stand. */
import { type DaySpan, includesDays } from '#shared/plan/calendar/days.ts'
import { deletion, type FieldName, withoutBracketedFields } from '#shared/plan/fields/fields.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { maskQuoted, pattern, type Span, withFlags } from '#shared/reading/reader/text.ts'
import {
  areGuessedOwners,
  type FieldSpans,
  isGuessedFrequency,
  isTimeInName,
  markerLength,
  matchesOf,
  overlap,
  parseField,
  PHRASES,
  type PlacedEntry,
  sentenceAround,
  separatorFor,
} from '#shared/reading/reader/entries.ts'
import { ANY_YEAR, BODY_SUFFIX, namesIn, parseTime, placeDates } from '#shared/reading/reader/values.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entriesInText, type Entry, placedOf } from './entry.ts'
import { isInDoubt } from './readBack.ts'

/** A field's new words. '' clears it. With `staysInPlace`, an item gets no other heading to give its month. */
export type WantedField = { name: FieldName; words: string; lang: Plan['lang']; staysInPlace?: boolean }
type Spans = NonNullable<FieldSpans['due']>

/** 4月、5月: what an item's heading can say for it. */
export const ONLY_MONTHS = withFlags(
  'i',
  pattern`^(?:(?:[\d一二三四五六七八九十]{1,2}月份?|${ENGLISH_MONTHS})(?:、|,? and |, |$))+$`,
)
/** The 一次 of 每月召开一次例会. */
const TIMES = /[\d一二两兩三四五六七八九十]{1,3}[次期场場回]|\b(?:once|twice|\w+ times)\b/giu

/** Whether the sentence gives a count apart from its frequency's span. */
function hasSeparateCount({ text }: Entry, own: PlacedEntry): boolean {
  const taken = [...Object.values(own.spans).flat(), ...own.tails]
  return matchesOf(maskQuoted(text.slice(own.start, own.end)), TIMES).some(({ start, end }) =>
    taken.every((other) => !overlap({ start: own.start + start, end: own.start + end }, other)),
  )
}

/** Deletes a value that stands by itself: under a label, as a whole clause or cell, or as the date that opens a sentence. */
export function valueRemovalEdits(
  text: string,
  { start, end, label }: Spans[number],
  name: FieldName,
): TextEdit[] {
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
export function replacements(text: string, spans: Spans, { name, words }: WantedField): TextEdit[] {
  const separator = separatorFor(text)
  const pieces = spans.map(({ start, end }) => text.slice(start, end))
  return spans.flatMap((span, at) => {
    if (words === pieces.toSpliced(at, 1).join(separator)) return valueRemovalEdits(text, span, name)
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
function isRestated(entry: Entry, own: PlacedEntry, span: Span): boolean {
  const { start, end } = sentenceAround(entry.text, own)
  const shown = entriesInText(entry).flatMap(({ spans }) => spans.frequency ?? [])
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
function fits(entry: Entry, own: PlacedEntry, span: Span, { name, words }: WantedField): boolean {
  const after = entry.text.slice(span.end, span.end + 4)
  if (name === 'frequency') {
    // In 每月一次小活动 the count belongs to the noun.
    const needsCount =
      entry.text.slice(span.start, span.end).search(TIMES) >= 0 && /^\p{Script=Han}/u.test(after)
    const isCounted = words.search(TIMES) >= 0
    // Only one word can take the place of the adjective in "a monthly update".
    const isAdjective =
      /(?:^|\b(?:an?|the|our) )$/iu.test(entry.text.slice(0, span.start)) && /^ [a-z]/u.test(after)
    if (isAdjective && words.includes(' ') && !entry.text.slice(span.start, span.end).includes(' '))
      return false
    return !isRestated(entry, own, span) && (isCounted ? !hasSeparateCount(entry, own) : !needsCount)
  }
  if (words === '') return true
  // The 下半年 of 上、下半年 is only the end of its list.
  const before = entry.text.slice(own.start, span.start)
  if (name === 'due' && before.slice(markerLength(before)).endsWith('、')) return false
  // 6月的最后一个周末 goes on after its span.
  if (name === 'due' && /^的(?:第|最[后後])/u.test(after)) return ONLY_MONTHS.test(words)
  // A day and a month follow different words: "on 5 March", "the week beginning 8 March", "in April".
  const followsWord = /(?<!\b(?:by|before))(?<=[a-z]) $/iu.test(entry.text.slice(0, span.start))
  return name !== 'due' || !followsWord || hasDay(words) === hasDay(entry.text.slice(span.start, span.end))
}

/** 原定6月5日，现改于6月19日: whether the sentence has the new time, or a day of it, in other words than the span's. */
function isStatedElsewhere(entry: Entry, own: PlacedEntry, span: Span, words: string): boolean {
  const daysOf = (time: string): DaySpan[] | null =>
    placeDates(parseTime(time, entry.context)?.dates ?? [], ANY_YEAR)
  const wanted = daysOf(words)
  const later = entriesInText(entry).flatMap(({ start }) => (start >= own.end ? start : []))
  const to = Math.min(sentenceAround(entry.text, own).end, ...later)
  const sentence = withoutBracketedFields(entry.text).slice(own.start, to)
  return PHRASES.due(sentence).some(({ start, end }) => {
    const days = overlap({ start: own.start + start, end: own.start + end }, span)
      ? null
      : daysOf(sentence.slice(start, end))
    return wanted !== null && days !== null && days.length > 0 && includesDays(wanted, days)
  })
}

/** Before a noun, these name an occasion as a festival does: 年终聚餐, Year-end party. */
const TIME_OF_YEAR =
  /^(?:(?:年[终終中]|[岁歲]末)(?![前后後之时時])\p{Script=Han}|(?:year-end|end-of-year|mid-year) [a-z])/iu

/** 教师节 in 教师节慰问 dates the work, but is also part of its name. */
function namesOccasion({ text }: Entry, { reading }: PlacedEntry, { start, end }: Span): boolean {
  const words = text.slice(start, end)
  const festival = 'festival' in reading ? reading.festival : null
  return (
    TIME_OF_YEAR.test(text.slice(start)) ||
    (festival !== null && words.includes(festival)) ||
    parseTime(words)?.dates[0]?.isFestival === true
  )
}

/** 9日 under a month's heading: the day has words, though the month has none. */
function daySpan({ text }: Entry, { reading: { time }, start, end }: PlacedEntry): Spans {
  const at = time ? text.slice(start, end).indexOf(time) : -1
  return time && at >= 0 ? [{ start: start + at, end: start + at + time.length }] : []
}

/** "on 5 March" becomes "in April", and the reverse. */
function withPreposition(text: string, { start, end }: Span, words: string): TextEdit[] {
  const [old, initial] = /\b([io])n (?:the )?$/iu.exec(text.slice(0, start)) ?? []
  const preposition = ONLY_MONTHS.test(words)
    ? 'in'
    : /^[\dA-Z][^–—-]*$/u.test(words) && hasDay(words) && 'on'
  if (old === undefined || !preposition) return []
  const cased = initial === initial?.toLowerCase() ? preposition : `${preposition.charAt(0).toUpperCase()}n`
  return [{ from: start - old.length, to: end, text: `${cased} ${words}` }]
}

/** Whether the reader only guessed that these words are the value, so that replacing them might falsify the sentence. */
export function isGuessedValue(entry: Entry, name: FieldName): boolean {
  const own = placedOf(entry)
  const [span] = own?.spans[name] ?? []
  if (own === undefined || span?.label !== undefined) return false
  if (name === 'owners') return areGuessedOwners(entry.text, own.reading.owners)
  if (name === 'frequency') return span !== undefined && isGuessedFrequency(entry.text, span)
  if (name === 'budget') return own.reading.doubt?.reason === 'partial' && isInDoubt(entry, name)
  if (name === 'target') return own.reading.doubt?.reason === 'partial'
  return name === 'due' && ((span !== undefined && isTimeInName(entry.text, span)) || isInDoubt(entry, name))
}

/** The edits that give a value of the sentence new words, without breaking the sentence. */
export function editsInSentence(entry: Entry, own: PlacedEntry, wanted: WantedField): TextEdit[] {
  const { name, words } = wanted
  const said = parseField(entry.kind, name, words)
  const spans = own.spans[name] ?? (name === 'due' && said?.months && said.time ? daySpan(entry, own) : [])
  const [span] = spans
  if (span === undefined || span.label !== undefined || isGuessedValue(entry, name)) return []
  if (name === 'due' && (namesOccasion(entry, own, span) || isStatedElsewhere(entry, own, span, words)))
    return []
  // Under another heading, the sentence's day may lie in the new month already.
  const stated = parseField(entry.kind, name, entry.text.slice(span.start, span.end), entry.context)?.months
  const isMoved = entry.block.kind === 'monthlyItem' && stated?.join() !== entry.months.join()
  if (isMoved && ONLY_MONTHS.test(words) && stated?.join() === said?.months?.join()) return []
  // A price per head is not the budget, and neither is a sum that may be something else: 预计可收24000元.
  const isOtherSum =
    (own.reading.amount?.per !== undefined && !said?.amount?.per) ||
    own.reading.doubt?.reason === 'unclear-sum'
  if (name === 'budget' && (words === '' ? own.reading.doubt?.reason === 'unclear-sum' : isOtherSum))
    return []
  if (fits(entry, own, span, wanted)) return replacements(entry.text, spans, wanted)
  return name === 'due' ? withPreposition(entry.text, span, words) : []
}

/** Whether these words of the sentence are the value, and not part of something else: 工会 in 工会委员会. */
function standsAlone(text: string, span: Span, name: FieldName): boolean {
  if (PHRASES[name](text).some(({ start, end }) => start === span.start && end === span.end)) return true
  const isInWord = /\w/u.test(text.charAt(span.start - 1)) || /[\w'’]/u.test(text.charAt(span.end))
  // What else stands beside a name may be that person's title: 理事长吴国华, 张建国主席, "our treasurer Jo".
  const isBare = /(?:^|[^\p{L} ] ?|[由请請给給和与與及]|\b(?:and|by|with) )$/u.test(text.slice(0, span.start))
  const goesOn = /\p{Script=Han}/u.test(text.charAt(span.end))
  return (
    name === 'owners' && isBare && !goesOn && !isInWord && !BODY_SUFFIX.test(text.slice(span.start, span.end))
  )
}

/** Dev is organising (Owner: Dev): replaces a labelled field's `old` words where the entry's sentences repeat them. */
export function editsOfRepeat(entry: Entry, own: PlacedEntry, wanted: WantedField, old: string): TextEdit[] {
  // One name stands for one, and "Gemma and Raj are responsible" says the new value already.
  const names = wanted.name === 'owners' ? [wanted.words, old].map(namesIn) : []
  if (names[0]?.length !== names[1]?.length) return []
  const { start } = entry.block.kind === 'monthlyItem' ? own : sentenceAround(entry.text, own)
  const next = entriesInText(entry)
    .filter((one) => one.start >= own.end)
    .map((one) => sentenceAround(entry.text, one).start)
  const end = Math.max(own.end, Math.min(entry.block.text.length, ...next))
  const sentence = maskQuoted(withoutBracketedFields(entry.text).slice(start, end))
  const at = sentence.indexOf(old)
  const span = { start: start + at, end: start + at + old.length }
  const isRepeat =
    at >= 0 &&
    sentence.lastIndexOf(old) === at &&
    own.tails.every((tail) => !overlap(tail, span)) &&
    !sentence.includes(wanted.words) &&
    standsAlone(sentence, { start: at, end: at + old.length }, wanted.name)
  return isRepeat ? editsInSentence(entry, { ...own, spans: { [wanted.name]: [span] } }, wanted) : []
}
