/** Compares a merged text with the rows that it is to have. */
import { bareWords } from '#shared/plan/similarity.ts'
import { fieldsOf, hasSameValue, type PlanRow, rowsIn, sentenceIn, wordsIn, wordsOfLine } from './rows.ts'
import { blockIn, type Version } from './version.ts'
import { type Contested, locate, rewordersOf, type Wanted } from './wanted.ts'

/** `row` is the text's; undefined if it lacks the wanted one. */
export type Deviation = { wanted: Wanted; row: PlanRow | undefined; what: Contested }

const versionsOf = ({ base, ours, theirs }: Wanted): PlanRow[] => [base, ours, theirs].filter((row) => !!row)

/** Whether the text has a row's block as a side left it. If that gives no row, the reader has changed its mind. */
const hasWordsOf = (version: Version, row: PlanRow): boolean =>
  blockIn(version).get(row.block)?.text === blockIn(row.version).get(row.block)?.text

/** A line that no side has as it stands may have given the row a neighbour's words. */
function hasOtherWords(wanted: Wanted, row: PlanRow): boolean {
  const own = versionsOf(wanted)
  const rewordings = rewordersOf(wanted)
  if (rewordings.length > 1) return false
  const expected = rewordings.length > 0 ? rewordings.flatMap((side) => wanted[side] ?? []) : own
  return expected.every(
    (one) => wordsOfLine(one) !== wordsOfLine(row) && sentenceIn(one).gist !== sentenceIn(row).gist,
  )
}

/** Whether both sides typed in the row's sentence, which has the wanted value among their words. It may now say more. */
function isAmongWords({ base, ours, theirs, contested }: Wanted, row: PlanRow, words: string): boolean {
  const isTyped = (side: PlanRow | undefined): boolean =>
    !!base && !!side && sentenceIn(side).words !== sentenceIn(base).words
  return (
    contested.length === 0 &&
    words !== '' &&
    [ours, theirs].every(isTyped) &&
    sentenceIn(row).words.includes(words)
  )
}

function deviationsOf(wanted: Wanted, row: PlanRow | undefined, version: Version): Contested[] {
  const { model, values, isDeleted } = wanted
  if (row === undefined) return model && !hasWordsOf(version, model) ? ['row'] : []
  if (model === undefined) return isDeleted ? ['row'] : []
  const fields = fieldsOf(row).filter((field) => {
    const source = values[field] ?? row
    return !hasSameValue(source, row, field) && !isAmongWords(wanted, row, wordsIn(source, field))
  })
  return hasOtherWords(wanted, row) ? ['what', ...fields] : fields
}

/** The rows that are missing, left over or doubled, and the fields that have another value. */
export function findDeviations(all: readonly Wanted[], version: Version): Deviation[] {
  const found = locate(all, version)
  const own = all.flatMap((wanted) => {
    const row = found.get(wanted)
    return deviationsOf(wanted, row, version).map((what) => ({ wanted, row, what }))
  })
  const known = new Set(found.values())
  const doubles = rowsIn(version).flatMap((row) => {
    if (known.has(row)) return []
    const title = bareWords(row.cells.title)
    const wanted = all.find((one) => versionsOf(one).some(({ cells }) => bareWords(cells.title) === title))
    // Both sides may add one row in two places, and a block may hold a row that no version had.
    const isDouble = wanted && (wanted.base ?? wanted.model?.sum?.role === 'stated') && title !== ''
    return isDouble ? [{ wanted, row, what: 'row' as const }] : []
  })
  return [...own, ...doubles]
}
