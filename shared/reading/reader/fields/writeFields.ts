/** Sets a field by writing words. Each edit is tried first, and made only if the reader then finds the value. */
import {
  applyEdit,
  deletion,
  FIELD_LABELS,
  fieldDeletions,
  fieldEdit,
  type FieldName,
  fieldsIn,
} from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { splitTokens } from '#shared/text/merge/tokens.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { clausesOf, type Span } from '../phrases/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { NO_BLOCK_CONTEXT, readBlock } from '../readBlock.ts'
import { emptyField, type EntryKind, type FieldValues, hasValues, namesIn, parseField } from './values.ts'

/** A goal or an item as words. `index` counts the goals of one text; `months` are those of an item's heading. */
export type Entry = { kind: EntryKind; text: string; index: number; months: readonly number[] }

export const FIELDS_OF: Record<EntryKind, readonly FieldName[]> = {
  goal: ['target', 'due', 'owners', 'budget'],
  monthlyItem: ['due', 'frequency', 'owners', 'budget', 'status'],
}

function readingsOf({ kind, text, months }: Entry): (Goal | MonthlyItem)[] {
  const { goals, monthly } = readBlock({ id: '' as BlockId, kind, text, months }, NO_BLOCK_CONTEXT)
  return kind === 'goal' ? goals : monthly
}

/** The values of one field in a reading. */
export function valuesIn(kind: EntryKind, name: FieldName, reading: FieldValues | undefined): FieldValues {
  const empty = Object.entries(emptyField(kind, name))
  return Object.fromEntries(empty.map(([key, none]) => [key, reading?.[key as keyof FieldValues] ?? none]))
}

/** A value in a sentence has at most this many words or characters. */
const MAX_TOKENS = 24

/** The shortest words of one clause that pass a test, at or after `start` if there are any. */
function findWords(text: string, start: number, test: (words: string) => boolean): Span | null {
  const clauses = clausesOf(text, 'sentence').toSorted(
    (a, b) => Number(a.end <= start) - Number(b.end <= start),
  )
  for (const clause of clauses) {
    const edges = [clause.start]
    for (const token of splitTokens(text.slice(clause.start, clause.end)))
      edges.push((edges.at(-1) ?? 0) + token.length)
    for (let length = 1; length <= MAX_TOKENS; length++) {
      const spans = edges.slice(length).map((end, at) => ({ start: edges[at] ?? 0, end }))
      const found = spans.filter((span) => test(text.slice(span.start, span.end)))
      if (found.length > 0) return found.find(({ end }) => end > start) ?? found.at(-1) ?? null
    }
  }
  return null
}

/** Where the sentence itself gives a field's value. */
function inSentence(entry: Entry, name: FieldName): Span | null {
  const { kind, text, index } = entry
  const reading = readingsOf(entry)[index]
  const values = valuesIn(kind, name, reading)
  if (reading === undefined || hasValues(values, emptyField(kind, name))) return null
  const { owners = [], months, deadline } = values
  // 3 alone is a month in a field, but not in a sentence.
  if (name === 'due' && (months || deadline?.month)) {
    const wanted = months ?? [deadline?.month]
    const date = monthPhrases(text).findLast((one) => one.months.some((month) => wanted.includes(month)))
    return date ? { start: date.start, end: date.end - Number(text[date.end - 1] === '.') } : null
  }
  const find = (wanted: FieldValues): Span | null =>
    findWords(text, reading.start, (words) => hasValues(parseField(kind, name, words) ?? {}, wanted))
  // Those who help are named apart from the one who leads.
  return find(values) ?? (owners.length > 1 ? find({ owners: owners.slice(0, 1) }) : null)
}

/** The words that give a field's value; null if the text has none. */
export function wordsOfField(entry: Entry, name: FieldName): string | null {
  const own = fieldsIn(entry.text).find((field) => field.name === name)
  const span = own ? { start: own.from, end: own.to } : inSentence(entry, name)
  return span && entry.text.slice(span.start, span.end)
}

/** What is to be done: the text up to its first field. */
export const sentenceOf = (text: string): string =>
  text.slice(0, fieldDeletions(text, fieldsIn(text))[0]?.from)

/** Words that only introduce or close a value, and go when it does: 由…负责, by …, …前. */
const LEAD_IN =
  /(?:[由于於在到]|[达達]到?|[经經][费費]|[预預]算|\b(?:(?:led|organi[sz]ed) by|with a budget of|by|before|in|on|to) (?:the )?)$/iu
const CLOSING = /^(?:[以之]?前|[负負][责責]|[牵牽][头頭]| (?:is|are) (?:responsible|in charge))/u

/** The ways to write a value, best first. The edits of each apply one after another. */
function waysToWrite(
  entry: Entry,
  name: FieldName,
  words: string,
  label: string,
  inPlace: boolean,
): TextEdit[][] {
  const { text } = entry
  const inTail = (edits: TextEdit[]): TextEdit[] => [
    ...edits,
    fieldEdit(edits.reduce(applyEdit, text), name, label, words),
  ]
  const [own, ...repeats] = fieldsIn(text).filter((field) => field.name === name)
  if (own !== undefined)
    return [inTail(repeats.toReversed().map(({ start, to }) => deletion(text, start, to)))]
  const span = inPlace ? inSentence(entry, name) : null
  if (span === null) return [[], inTail([])]
  const { start, end } = span
  const from = start - (LEAD_IN.exec(text.slice(0, start))?.[0].length ?? 0)
  const removal = deletion(text, from, end + (CLOSING.exec(text.slice(end))?.[0].length ?? 0))
  // The sentence has its own 前 or "by", and its own place for those who help.
  const leads = namesIn(words).filter((one) => !applyEdit(text, removal).includes(one))
  const bare = name === 'owners' && leads.length < namesIn(words).length ? [leads.join('、'), words] : [words]
  const replacements = bare
    .filter((one) => one !== '')
    .map((one) => [
      { from: start, to: end, text: name === 'due' ? one.replace(/^(?:by|before) |[以之]?前$/giu, '') : one },
    ])
  return [...replacements, [removal], inTail([removal])]
}

/**
 * The edits that give a field these words, to apply one after another; null if none would be read as meant. '' empties
 * the field. Unless `inPlace`, the sentence is left alone.
 */
function writeField(
  entry: Entry,
  name: FieldName,
  words: string,
  lang: Plan['lang'],
  inPlace: boolean,
): TextEdit[] | null {
  const { kind, text, index } = entry
  const wanted = words === '' ? emptyField(kind, name) : parseField(kind, name, words)
  if (wanted === null) return null
  // A time of day is no part of the field.
  if (wanted.time === null) delete wanted.time
  const before = readingsOf(entry)
  const kept = FIELDS_OF[kind].flatMap((other) =>
    other === name ? [] : valuesIn(kind, other, before[index]),
  )
  // 每周五下午4:20 is all of it the frequency.
  if (name === 'frequency') for (const values of kept) delete values.time
  const label = FIELD_LABELS[lang][name === 'due' && kind !== 'goal' ? 'date' : name]
  const isRight = (edits: TextEdit[]): boolean => {
    const after = readingsOf({
      ...entry,
      months: wanted.months ?? entry.months,
      text: edits.reduce(applyEdit, text),
    })
    const reading = after[index]
    if (name === 'target' && words === '' && before.length > 1) return after.length === before.length - 1
    return (
      reading !== undefined &&
      (after.length === before.length || !inPlace) &&
      [wanted, ...kept].every((values) => hasValues(reading, values))
    )
  }
  return waysToWrite(entry, name, words, label, inPlace).find(isRight) ?? null
}

/** The smallest edit from one text to another, so that formats and comments around it stay. */
function editBetween(before: string, after: string): TextEdit {
  const [old, now] = [Array.from(before), Array.from(after)]
  let [head, rest] = [0, 0]
  const most = Math.min(old.length, now.length)
  while (head < most && old[head] === now[head]) head += 1
  while (head + rest < most && old.at(-1 - rest) === now.at(-1 - rest)) rest += 1
  const text = now.slice(head, now.length - rest).join('')
  return {
    from: old.slice(0, head).join('').length,
    to: old.slice(0, old.length - rest).join('').length,
    text,
  }
}

/** The edits that give an entry another sentence and these fields, or the first field that cannot be written. */
export function rewriteEntry(
  entry: Entry,
  changes: Partial<Record<FieldName | 'what', string>>,
  lang: Plan['lang'],
): TextEdit[] | FieldName {
  const edits = changes.what === undefined ? [] : [editBetween(sentenceOf(entry.text), changes.what)]
  let { months } = entry
  for (const name of FIELDS_OF[entry.kind]) {
    const words = changes[name]
    if (words === undefined) continue
    // A figure that was just typed in the sentence is not to be replaced by the one typed in the field.
    const inPlace = changes.what === undefined || wordsOfField(entry, name) !== null
    const own = writeField(
      { ...entry, months, text: edits.reduce(applyEdit, entry.text) },
      name,
      words,
      lang,
      inPlace,
    )
    if (own === null) return name
    edits.push(...own)
    if (name === 'due') months = parseField(entry.kind, name, words)?.months ?? []
  }
  return edits
}
