/** Where a sentence states the values of a goal or an item. The reader, the underlines and the writer all use these. */
import { FIELD_NAMES, type FieldName, fieldsIn, tailsIn } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { PENDING } from '../items/items.ts'
import { withFlags } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { peopleSpans } from '../phrases/people.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { frequenciesIn } from '../phrases/recurrence.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { namesIn } from '../values/people.ts'
import { quantitiesIn } from '../goals/quantities.ts'
import { timesIn } from '../phrases/times.ts'
import { type EntryKind, type FieldValues, hasValues, parseField } from './values.ts'

export type Reading = Goal | MonthlyItem
/** A value's words, and its label if it has one. Only owners can have several, one for each role. */
export type FieldSpans = Partial<Record<FieldName, (Span & { label?: number })[]>>

export const kindOf = (reading: Reading): EntryKind => ('metric' in reading ? 'goal' : 'monthlyItem')
export type Quoted = Pick<Reading, 'start' | 'quote'>
export const quoteSpan = ({ start, quote }: Quoted): Span => ({ start, end: start + quote.length })
export const overlap = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end

/** Whether a reading has a value for a field. */
export function hasField(values: FieldValues, name: FieldName): boolean {
  const { value, comparator, deadline, months, recurrence, pending, owners, amount } = values
  return Boolean(
    {
      target: value != null || comparator === 'all',
      due: deadline ?? months?.length,
      frequency: recurrence,
      status: pending,
      owners: owners?.length,
      budget: amount,
    }[name],
  )
}

export const matchesOf = (text: string, global: RegExp): Span[] =>
  Array.from(text.matchAll(global), ({ 0: found, index }) => ({ start: index, end: index + found.length }))

const EVERY_PENDING = withFlags('gi', PENDING)

/** The phrases of a text that could give each field. Several entries of a sentence ask for the same ones. */
export const PHRASES: Record<FieldName, (text: string) => readonly Span[]> = {
  target: memoize(quantitiesIn),
  due: memoize((text) => timesIn(text)),
  frequency: frequenciesIn,
  status: (text) => matchesOf(toSimplified(text), EVERY_PENDING),
  owners: (text) => Object.values(peopleSpans(text)).flat(),
  budget: sumsInProse,
}

/** Whether a phrase is the one that gave a reading its value. */
function gives(reading: Reading, name: FieldName, words: string): boolean {
  const own: FieldValues = reading
  const said = parseField(kindOf(reading), name, words)
  if (said === null) return false
  if (name === 'target') return said.value === own.value && said.valueMax === own.valueMax
  if (name === 'frequency') return said.recurrence?.every === own.recurrence?.every
  if (name === 'owners') return namesIn(words).every((one) => reading.owners.includes(one))
  if (name === 'budget') return said.amount?.value === own.amount?.value
  if (name === 'status') return true
  // 下旬 is a part of the heading's month.
  if (said.months === undefined && said.part) return said.part === own.part
  return hasValues(
    own,
    'metric' in reading ? { deadline: said.deadline ?? null } : { months: said.months ?? [] },
  )
}

/** A value stands at most this far from the entry's quote, which keeps an endless sentence linear. */
const REACH = 200
const FULL_STOP = /[。！？!?]|\.(?= [A-Z])/u

/** The sentence that a quote is in, and any brackets right after it. */
export function sentenceAround(text: string, { start, end }: Span): Span {
  const before =
    text
      .slice(Math.max(0, start - REACH), start + 1)
      .split(FULL_STOP)
      .at(-1) ?? ''
  const [after = '', next = ''] = text.slice(end, end + REACH).split(FULL_STOP)
  const aside = /^\s?[（(][^（()）]*[）)]/u.exec(next)?.[0].length ?? -1
  return { start: start + 1 - before.length, end: end + after.length + 1 + aside }
}

/** Each entry of a block asks for the same tails. */
const cachedTails = memoize(tailsIn)

/** Whether one of an entry's values, or its value of `only`, is a field in brackets, in or right after its sentence. */
export function hasOwnField(text: string, reading: Reading, only?: FieldName): boolean {
  const sentence = sentenceAround(text, quoteSpan(reading))
  return cachedTails(text).some(
    (tail) =>
      tail.isBracketed &&
      overlap(tail, sentence) &&
      tail.fields.some(
        // Helpers from the sentence follow the labelled owners.
        ({ name, from, to }) =>
          name === (only ?? name) && from < to && reading.words?.[name]?.startsWith(text.slice(from, to)),
      ),
  )
}

/** The owner of a table's row, or a name in brackets, has no phrase around it. */
function bareOwner(text: string, reading: Reading): Span[] {
  const owner = 'owner' in reading ? reading.owner : reading.owners.join(', ')
  const found = owner ? text.split(owner) : []
  const index = found.findIndex((before, at) => at < found.length - 1 && /[|｜\t([] ?$|\s\s$/u.test(before))
  const start = found.slice(0, index + 1).join(owner ?? '').length
  return owner && index >= 0 ? [{ start, end: start + owner.length }] : []
}

/** The article of "the July meeting" is the meeting's. */
function withoutArticle(text: string, { start, end }: Span): Span {
  const isNouns = /^[Tt]he \p{Lu}/u.test(text.slice(start, end)) && /^ \p{L}/u.test(text.slice(end, end + 2))
  return { start: isNouns ? start + 'the '.length : start, end }
}

/** The spans of the values that the rules read in a text without labelled fields. */
export function statedSpans(text: string, reading: Reading): FieldSpans {
  const quote = quoteSpan(reading)
  const spans: FieldSpans = {}
  for (const name of FIELD_NAMES) {
    // A lunar festival has no month until the year is known.
    if (!hasField(reading, name) && !(name === 'due' && 'festival' in reading && reading.festival)) continue
    const scope = name === 'target' ? quote : sentenceAround(text, quote)
    const words = text.slice(scope.start, scope.end)
    const phrases = PHRASES[name](words).filter(({ start, end }) =>
      gives(reading, name, words.slice(start, end)),
    )
    const found = (name === 'owners' && phrases.length === 0 ? bareOwner(words, reading) : phrases).map(
      ({ start, end }) => ({ start: scope.start + start, end: scope.start + end }),
    )
    const inside = found.filter((span) => overlap(span, quote))
    const own = name === 'target' ? targetAmong(inside, text, reading) : inside[0]
    const nearest =
      own ?? found.findLast(({ end }) => end <= quote.start) ?? (inside.length > 0 ? undefined : found[0])
    if (nearest !== undefined)
      spans[name] = name === 'owners' ? found : [name === 'due' ? withoutArticle(text, nearest) : nearest]
  }
  return spans
}

/** Of equal figures (2号楼的2部电梯), the only one with the goal's unit. */
function targetAmong(spans: readonly Span[], text: string, { unit }: FieldValues): Span | undefined {
  const own = spans.filter(
    ({ start, end }) => spans.length === 1 || text.slice(start, end).includes(unit ?? ''),
  )
  return own.length === 1 ? own[0] : undefined
}

export const separatorFor = (text: string): string => (/\p{Script=Han}/u.test(text) ? '、' : ', ')

/** A field's words. */
export const wordsAt = (text: string, spans: readonly Span[]): string =>
  spans.map(({ start, end }) => text.slice(start, end)).join(separatorFor(text))

/** Where a block's text gives each value of one of its readings. */
export function valueSpans(text: string, reading: Reading): Partial<Record<FieldName, Span>> {
  const [stated, fields] = [statedSpans(text, reading), fieldsIn(text)]
  const spans: Partial<Record<FieldName, Span>> = {}
  for (const name of FIELD_NAMES) {
    const field = fields.find(
      (one) =>
        one.name === name &&
        one.to > reading.start &&
        (reading.title === undefined || reading.words?.[name]?.startsWith(text.slice(one.from, one.to))),
    )
    const span = field ? { start: field.from, end: field.to } : stated[name]?.[0]
    if (span !== undefined) spans[name] = span
  }
  return spans
}
