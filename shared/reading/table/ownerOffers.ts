/** The names that stand in the words of a row without an owner (RULES R17). They are offered, and never read. */
import { fieldsIn } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { givenName, namesOf, type Verdicts } from '#shared/plan/verdicts.ts'
import { quoteSpan, sentenceAround } from '../reader/fields/spans.ts'
import { possibleOwners } from '../reader/agents.ts'
import { isListLine } from '../reader/items/routine.ts'
import { nameFinder } from '../reader/phrases/knownNames.ts'
import { isWholeName, namesIn as splitNames } from '../reader/values/people.ts'
import { parseTime } from '../reader/values/time.ts'
import type { TableBlock, TaskRow } from './table.ts'

export type KnownNames = { members: readonly string[]; verdicts?: Verdicts | undefined }

/** A cleared owner, and one that is kept as words (待定), are the author's answer. */
const lacksOwner = ({ entry }: TaskRow): boolean =>
  entry.owners.length === 0 && entry.words?.owners === undefined && !entry.fixed.includes('owners')

/** A text with spaces for its labelled fields. An owner among them is another entry's, as this row has none. */
const maskFields = (text: string): string =>
  fieldsIn(text).reduce((rest, { start, to }) => rest.slice(0, start).padEnd(to) + rest.slice(to), text)

const LAST_BRACKETS = /[【[［]([\p{Script=Han}、，, ]{2,16})[】\]］][^\p{L}\p{N}]{0,200}$/u

/** 整理书屋【赵敏】: square brackets that end a row's words and have only what looks like names. */
function bracketedNames(words: string): string[] {
  const names = splitNames(LAST_BRACKETS.exec(words)?.[1] ?? '')
  return names.every((name) => isWholeName(name) && parseTime(name) === null) ? names : []
}

const MAX_ENTRY = 100

/** A row's sentence, up to the words of the rows beside it. An item block, or a short list entry with one row, is that row's whole. */
function wordsOf(rows: readonly TaskRow[], at: number, { kind, text }: TableBlock): string {
  const [before, row, after] = [rows[at - 1], rows[at], rows[at + 1]]
  if (row === undefined) return ''
  const own = quoteSpan(row.entry)
  const isAlone =
    before?.block !== row.block && after?.block !== row.block && isListLine(text) && text.length <= MAX_ENTRY
  if (isAlone || (kind === 'monthlyItem' && row.entry.source === 'block')) return maskFields(text)
  const { start, end } = sentenceAround(text, own)
  const from = before?.block === row.block ? Math.min(quoteSpan(before.entry).end, own.start) : 0
  const isShared = after?.block === row.block && own.end <= after.entry.start && after.entry.start < end
  // A name between two rows' words is the later row's, as a subject comes first.
  return maskFields(text).slice(
    Math.min(own.start, Math.max(start, from)),
    isShared ? own.end : Math.max(end, own.end),
  )
}

const lineOf = ({ cell }: TableBlock): string => (cell ? `${cell.table} ${cell.row}` : '')

/** Dev stands for Dev Patel, unless the plan knows another Dev. */
function fullNames(known: readonly string[]): Map<string, string> {
  const byGiven = Map.groupBy(new Set(known), givenName)
  return new Map(
    [...byGiven].map(([given, [only = given, ...more]]) => [given, more.length > 0 ? given : only]),
  )
}

const agentsOf = memoize(possibleOwners)

/** The known names of a row's words, and the others that stand where an owner does. */
function withAgents(words: string, known: readonly string[]): string[] {
  const others = agentsOf(words).filter(
    (name) => !known.some((one) => one.includes(name) || name.includes(one)),
  )
  const placeOf = (name: string): number => words.indexOf(givenName(name))
  return [...known, ...others].toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** The names to offer, by row key. `rows` are in text order, and `blocks` are those of `taskTableOf`. */
export function ownerOffers(
  plan: Plan,
  blocks: readonly TableBlock[],
  rows: readonly TaskRow[],
  { members, verdicts }: KnownNames,
): Map<string, string[]> {
  const former = namesOf(verdicts)
  const find = nameFinder(plan, members, former)
  const full = fullNames([...members, ...former, ...rows.flatMap(({ entry }) => entry.owners)])
  const namesIn = (text: string): string[] =>
    find(text)
      .map(({ start, end }) => text.slice(start, end))
      .map((name) => full.get(name) ?? name)
  const withRows = new Set(rows.map(({ block }) => block))
  const byId = new Map<BlockId, TableBlock>(blocks.map((block) => [block.id, block]))
  const details = Map.groupBy(
    blocks.filter(({ id, cell }) => cell !== undefined && !withRows.has(id)),
    lineOf,
  )
  const inDetails = new Map<string, string[]>()
  const namesInLine = (line: string): string[] => {
    const names = inDetails.get(line) ?? (details.get(line) ?? []).flatMap(({ text }) => namesIn(text))
    inDetails.set(line, names)
    return names
  }
  const offers = new Map<string, string[]>()
  for (const [at, row] of rows.entries()) {
    const block = byId.get(row.block)
    if (block === undefined || !lacksOwner(row)) continue
    const words = wordsOf(rows, at, block)
    const bracketed = bracketedNames(words)
    const own = bracketed.length > 0 ? bracketed : withAgents(words, namesIn(words))
    const names = own.length > 0 ? own : namesInLine(lineOf(block))
    if (names.length > 0) offers.set(row.key, [...new Set(names)])
  }
  return offers
}
