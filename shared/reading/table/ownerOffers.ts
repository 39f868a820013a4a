/** The people whom the sentence of a row without an owner names (RULES R17). They are offered, and never read. */
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { givenName, ownerAnswersOf } from '#shared/plan/decisions/owners.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { nameFinder, subjectsOfWill } from '../reader/values.ts'
import { maskFields, overlap, quoteSpan, rowOfAnswer, sentenceAround } from '../reader/entries.ts'
import type { TableBlock, TaskRow } from './table.ts'

/** An owner that was cleared or kept as words (待定) is the author's answer too. */
const isUnanswered = ({ entry }: TaskRow): boolean =>
  entry.owners.length === 0 && entry.words?.owners === undefined && !entry.fixed.includes('owners')

/** Dev stands for Dev Patel, unless the plan knows another Dev. */
function fullNames(known: readonly string[]): Map<string, string> {
  const byGiven = Map.groupBy(new Set(known), givenName)
  return new Map(
    [...byGiven].map(([given, [only = given, ...more]]) => [given, more.length > 0 ? given : only]),
  )
}

/** A row's share of its sentence. A name between two rows is the later row's subject. */
function wordsOf(row: TaskRow, { text }: TableBlock, before?: TaskRow, after?: TaskRow): string {
  const masked = maskFields(text)
  if (row.entry.source === 'block') return masked
  const quote = quoteSpan(row.entry)
  const sentence = sentenceAround(text, quote)
  const [previous, next] = [before, after].map((one) => one?.block === row.block && quoteSpan(one.entry))
  return masked.slice(
    previous && previous.end <= quote.start ? Math.max(sentence.start, previous.end) : sentence.start,
    next && next.start >= quote.end && next.start < sentence.end ? quote.end : sentence.end,
  )
}

/**
 * The names to offer, by row key: members, the owners of other rows, and the X of "X will". `rows` are in text order,
 * and `blocks` are those of `taskTableOf`.
 */
export function ownerOffers(
  plan: Plan,
  blocks: readonly TableBlock[],
  rows: readonly TaskRow[],
  { members, decisions }: { members: readonly string[]; decisions?: Decisions | undefined },
): Map<string, string[]> {
  const answers = ownerAnswersOf(decisions)
  // An owner whose answer has lapsed is offered again.
  const given = [...answers.values()]
    .flat()
    .filter(({ isGiven }) => isGiven)
    .map(({ name }) => name)
  const findKnown = nameFinder(plan, members, given)
  const rowsOf = Map.groupBy(rows, ({ block }) => block)
  const isWithdrawn = ({ entry }: TaskRow, { id, text }: TableBlock): boolean => {
    const entries = rowsOf.get(id)?.map((one) => one.entry) ?? []
    return answers.get(id)?.some((one) => !one.isGiven && rowOfAnswer(text, entries, one) === entry) ?? false
  }
  const full = fullNames([...members, ...given, ...rows.flatMap(({ entry }) => entry.owners)])
  const byId = new Map(blocks.map((block) => [block.id, block]))
  let planWords: ReadonlySet<string> | undefined
  const isCommonWord = (word: string): boolean =>
    (planWords ??= new Set(blocks.flatMap(({ text }) => text.match(/\b[a-z]+\b(?![.\w]*@)/gu) ?? []))).has(
      word.toLowerCase(),
    )
  const namesIn = (words: string): string[] => {
    const subjects = subjectsOfWill(words, isCommonWord)
    const known = findKnown(words).filter((one) => !subjects.some((subject) => overlap(one, subject)))
    const names = [...subjects, ...known]
      .toSorted((a, b) => a.start - b.start)
      .map(({ start, end }) => words.slice(start, end))
    return [...new Set(names.map((name) => full.get(name) ?? name))]
  }
  return new Map(
    rows.flatMap((row, at): [string, string[]][] => {
      const block = byId.get(row.block)
      const names =
        block && isUnanswered(row) && !isWithdrawn(row, block)
          ? namesIn(wordsOf(row, block, rows[at - 1], rows[at + 1]))
          : []
      return names.length > 0 ? [[row.key, names]] : []
    }),
  )
}
