/** Compares a merged text with the rows that it is to have. */
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { bareWords, similarity } from '#shared/plan/compare/similarity.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { doubtedField } from '#shared/reading/reader/entries.ts'
import { locateRows } from './locate.ts'
import { missingMoves } from './order.ts'
import { hasChosenKind, rewordersOf } from './rowEdits.ts'
import {
  fieldsOfRow,
  hasSameValue,
  hasSum,
  type VersionedRow,
  rowsIn,
  sentenceIn,
  fieldWordsIn,
  wordsOfLine,
} from './rows.ts'
import { blocksByIdIn, type Version } from './version.ts'
import { type Contested, isUntouched, rowsOfLineage, type WantedRow } from './wanted.ts'

/**
 * How the text's `row` differs from the wanted one. `what` names a field, or is one of these:
 * - `row`: the row is missing, left over, doubled or of the wrong kind.
 * - `what`: it has another row's sentence, or still its old one.
 * - `wording`: its sentence differs a little, which a replay may cause by moving 5月 into a label.
 * - `order`: it is not where a side put it, but on the wrong side of the row `other`.
 */
export type Deviation = {
  wanted: WantedRow
  row: VersionedRow | undefined
  what: Contested | 'wording' | 'order'
  other?: WantedRow
}

/** Whether the text has a side's row to the letter. The merge then lost nothing, even if the reader finds no row there. */
const hasWordsOf = (version: Version, row: VersionedRow): boolean =>
  blocksByIdIn(version).get(row.block)?.text === blocksByIdIn(row.version).get(row.block)?.text ||
  hasSum(version, row)

/** Below this similarity to the wanted sentence, a sentence counts as another row's. */
const MIN_WORDING = 0.5

const openBrackets = ({ cells: { title } }: VersionedRow): number =>
  title.split(/[（(]/u).length - title.split(/[)）]/u).length

/** Whether a row's title has taken in the words after it, as 放映电影举办球赛 has after losing its comma. */
function runsOn({ cells }: VersionedRow, expected: readonly VersionedRow[]): boolean {
  const titles = expected.map((one) => one.cells.title)
  return !titles.includes(cells.title) && titles.every((title) => cells.title.startsWith(title))
}

/** Compares a row's sentence with the wanted one. The words may have lost a side's rename, or added a neighbour's clause. */
function otherWords(wanted: WantedRow, row: VersionedRow): ('what' | 'wording')[] {
  const reworded = rewordersOf(wanted).flatMap((side) => wanted[side] ?? [])
  const chosen = reworded.filter((one) => reworded.length === 1 || sentenceIn(one).words === wanted.what)
  const expected = reworded.length > 0 ? chosen : rowsOfLineage(wanted)
  if (expected.length === 0 || expected.some((one) => wordsOfLine(one) === wordsOfLine(row))) return []
  // One side's brackets may have landed inside the other's.
  if (openBrackets(row) > Math.max(...expected.map(openBrackets))) return ['what']
  const [{ gist }, gists] = [sentenceIn(row), expected.map((one) => sentenceIn(one).gist)]
  if (gists.includes(gist)) return runsOn(row, expected) ? ['wording'] : []
  // The 5月 of 5月踏青（时间：6月） is no longer read as a value, so the gist differs although the words do not.
  const words = withoutLabelled(sentenceIn(row).words)
  if (expected.some((one) => withoutLabelled(sentenceIn(one).words) === words)) return ['wording']
  const isOld = wanted.base !== undefined && sentenceIn(wanted.base).gist === gist
  return [isOld || gists.every((one) => similarity(one, gist) < MIN_WORDING) ? 'what' : 'wording']
}

/** Whether only labels and punctuation are left of a deleted row, such as （经费：900元）。 */
function isLeftBare({ base, ours, theirs }: WantedRow, version: Version): boolean {
  const block = base && blocksByIdIn(version).get(base.block)
  const kept = block && (ours ?? theirs) && block.text !== '' && block.cell === undefined
  return !!kept && !/\p{L}/u.test(withoutLabelled(block.text)) && /\p{L}/u.test(base.cells.title)
}

/** Whether the reader counts a cost in every version but not in this text, where it may have landed below the 合计. */
export const isUncounted = (wanted: WantedRow, { sum, version }: VersionedRow): boolean =>
  (sum?.role === 'leftOut' || sum?.role === 'income' || sum?.role === 'subtotal') &&
  !decidedRole(sum.sum, version.decisions) &&
  rowsOfLineage(wanted).every(
    (one) => one.sum?.role === 'cost' && !decidedRole(one.sum.sum, one.version.decisions),
  )

/** Whether the reader doubts an entry's budget, and leaves it out of the total, as when its sentence has two. */
const doubtsBudget = ({ entry }: VersionedRow): boolean => doubtedField(entry) === 'budget'

function deviationsOf(
  wanted: WantedRow,
  row: VersionedRow | undefined,
  version: Version,
): Deviation['what'][] {
  const { model, values, isDeleted } = wanted
  if (row === undefined)
    return (model ? !hasWordsOf(version, model) : isLeftBare(wanted, version)) ? ['row'] : []
  if (model === undefined) return isDeleted ? ['row'] : []
  if (isUncounted(wanted, row)) return ['row']
  if (isUntouched(wanted, row)) return []
  if (hasChosenKind(wanted) && row.kind !== model.kind) return ['row']
  const fields = fieldsOfRow(row).filter((field) => {
    const source = values[field] ?? row
    if (field === 'budget' && doubtsBudget(row) && !rowsOfLineage(wanted).some(doubtsBudget)) return true
    // If both sides wrote the empty label 负责人：—, the two dashes show as an owner.
    if (field === 'owners' && fieldWordsIn(source, field) === '' && fieldWordsIn(row, field) !== '')
      return true
    return !hasSameValue(source, row, field)
  })
  return [...otherWords(wanted, row), ...fields]
}

/** The rows that are missing, left over, doubled or out of order, and the fields that have another value. */
export const findDeviations = (all: readonly WantedRow[], version: Version): Deviation[] =>
  deviationsIn(all)(version)

const deviationsIn = memoizeWeak((all: readonly WantedRow[]) =>
  memoizeWeak((version: Version) => compare(all, version)),
)

function compare(all: readonly WantedRow[], version: Version): Deviation[] {
  const found = locateRows(all, version)
  const own = all.flatMap((wanted) => {
    const row = found.get(wanted)
    return deviationsOf(wanted, row, version).map((what) => ({ wanted, row, what }))
  })
  const known = new Set(found.values())
  const doubles = rowsIn(version).flatMap((row) => {
    if (known.has(row)) return []
    const title = bareWords(row.cells.title)
    const wanted = all.find((one) => rowsOfLineage(one).some(({ cells }) => bareWords(cells.title) === title))
    // The two sides may each add one task in a different place, but an old row or the total budget must not double.
    const isDouble = wanted && (wanted.base ?? wanted.model?.sum?.role === 'stated') && title !== ''
    // A row that no side has, such as one made of the label of a deleted task, is charged to a row of its block.
    const owner = isDouble
      ? wanted
      : !wanted && row.index >= 0 && all.find(({ base }) => base?.block === row.block)
    return owner ? [{ wanted: owner, row, what: 'row' as const }] : []
  })
  const misplaced = missingMoves(all, found).flatMap(({ wanted, other }): Deviation[] => [
    { wanted, row: found.get(other), what: 'order', other },
    { wanted: other, row: found.get(wanted), what: 'order', other: wanted },
  ])
  return [...own, ...doubles, ...misplaced]
}

/** Whether a row that is not `excused` deviates in `after`, although it was right `before`. */
export const spoilsOthers = (
  all: readonly WantedRow[],
  before: Version,
  after: Version,
  excused: readonly WantedRow[],
): boolean =>
  findDeviations(all, after).some(
    ({ wanted, what }) =>
      what !== 'wording' &&
      !excused.includes(wanted) &&
      !findDeviations(all, before).some((one) => one.wanted === wanted),
  )
