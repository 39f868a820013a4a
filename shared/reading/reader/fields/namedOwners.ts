/** Gives a row the owners whom its sentence names, once a member has said that they are (RULES R17). */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { memoizeRecent } from '#shared/plan/lib/memoize.ts'
import { givenName, type OwnerAnswer } from '#shared/plan/decisions/owners.ts'
import { isInWord } from '../phrases/knownNames.ts'
import { areGuessedOwners } from '../phrases/people.ts'
import { type PlacedEntry, type PlacedReadings, type Readings, withEntries } from './placed.ts'
import { kindOf, quoteSpan, type Reading, sentenceAround, separatorFor } from './spans.ts'

/** A text with spaces for its labelled fields, whose owners some row has already. Each row of a block asks for it. */
export const maskFields = memoizeRecent((text: string): string =>
  fieldsIn(text).reduce((rest, { start, to }) => rest.slice(0, start).padEnd(to) + rest.slice(to), text),
)

type Person = Pick<OwnerAnswer, 'name' | 'words'>

const formsOf = ({ name, words = name }: Person): Set<string> => new Set([name, words, givenName(name)])

/** Where words name a person, or -1. Dev stands for Dev Patel, but Dev Singh does not. */
function indexOfName(words: string, person: Person): number {
  const { name } = person
  for (const form of formsOf(person))
    for (let at = words.indexOf(form); at >= 0; at = words.indexOf(form, at + 1)) {
      const end = at + form.length
      const isAnother = form !== name && /^ \p{Lu}\p{Ll}/u.test(words.slice(end, end + 3))
      if (!isInWord(words, at) && !isInWord(words, end) && !isAnother) return at
    }
  return -1
}

function sentenceOf(text: string, row: Reading): string {
  const { start, end } = sentenceAround(text, quoteSpan(row))
  return row.source === 'block' ? maskFields(text) : maskFields(text).slice(start, end)
}

/** Those of a block's rows of one kind whose sentences have a name. */
const rowsNaming = (text: string, rows: readonly Reading[], person: Person, isAlone: boolean): Reading[] =>
  rows.filter(
    (row) =>
      indexOfName(isAlone && rows.length === 1 ? maskFields(text) : sentenceOf(text, row), person) >= 0,
  )

/** The row that an answer is about. There is none if the name is gone, or if it is unsure which row was meant. */
export function rowOfAnswer(
  text: string,
  rows: readonly Reading[],
  answer: OwnerAnswer,
): Reading | undefined {
  const { kind, place, count, isAlone } = answer
  const alike = rows.filter((row) => kindOf(row) === kind)
  // A line's only task may have become a goal.
  const naming = rowsNaming(text, alike.length === 0 && isAlone ? rows : alike, answer, isAlone)
  return naming.length === count ? naming[place] : undefined
}

/** The answer that makes a person the owner of one of a block's `rows`. Undefined if its sentence does not name her. */
export function answerFor(
  text: string,
  rows: readonly Reading[],
  row: Reading,
  name: string,
  words = name,
): OwnerAnswer | undefined {
  const person = { name, ...(![name, givenName(name)].includes(words) && { words }) }
  const kind = kindOf(row)
  const alike = rows.filter((one) => kindOf(one) === kind)
  const isAlone = alike.length === 1
  const naming = rowsNaming(text, alike, person, isAlone)
  const place = naming.indexOf(row)
  return place < 0
    ? undefined
    : {
        about: 'owner',
        block: row.block,
        ...person,
        kind,
        place,
        count: naming.length,
        isAlone,
        isGiven: true,
      }
}

/** The names come before those that the rules read, and replace a guess. A label has the last word. */
function withOwners(text: string, placed: PlacedEntry, people: readonly Person[]): PlacedEntry {
  const { reading } = placed
  const { owners: stated, ...spans } = placed.spans
  const { owners: written, ...words } = reading.words ?? {}
  const isKeptAsWords = written !== undefined && reading.owners.length === 0
  if (people.length === 0 || stated?.[0]?.label !== undefined || isKeptAsWords) return placed
  const inOrder = people.toSorted((a, b) => indexOfName(text, a) - indexOfName(text, b))
  const named = [...new Set(inOrder.map(({ name }) => name))]
  // The rules may have taken 我和陈晓燕 or 陈晓燕同志 for a name.
  const isNamed = (read: string): boolean => people.some((one) => indexOfName(read, one) >= 0)
  const read = areGuessedOwners(text, reading.owners) ? [] : reading.owners
  const owners = [...new Set([...named, ...read.filter((name) => !isNamed(name))])]
  const owner = named.join(separatorFor(named.join('')))
  const values = { owners, ...('task' in reading && { owner }), ...(reading.words && { words }) }
  return { ...placed, spans, reading: { ...reading, ...values } }
}

/** A block's entries with the owners that its `answers` give them. */
export function withNamedOwners<T extends Readings>(
  text: string,
  found: PlacedReadings<T>,
  answers: readonly OwnerAnswer[],
): PlacedReadings<T> {
  if (answers.length === 0) return found
  const rows = found.entries.map(({ reading }) => reading)
  const byRow = Map.groupBy(
    answers.filter(({ isGiven }) => isGiven),
    (answer) => rowOfAnswer(text, rows, answer),
  )
  const entries = found.entries.map((one) => withOwners(text, one, byRow.get(one.reading) ?? []))
  return withEntries(found.readings, entries)
}
