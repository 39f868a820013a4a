/** The three-way merge of rows: which rows the merged text is to have, and whose value each field takes. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Side, Versions } from '#shared/text/merge/node.ts'
import { isDerived } from './derived.ts'
import { type Lineage, lineagesOf } from './lineages.ts'
import {
  changesKind,
  clashesWithKind,
  hasOtherValue,
  isEdited,
  isTouched,
  mergedSentence,
} from './rowEdits.ts'
import { fieldsOfRow, hasSameValue, idsOfLine, type VersionedRow, sentenceIn, fieldWordsIn } from './rows.ts'
import type { Version, Versioner } from './version.ts'

/** What a contest is about: a field, the row's sentence (`what`), or the whole `row`, as when one side deleted it. */
export type Contested = FieldName | 'what' | 'row'

export type WantedRow = Lineage & {
  /** The side's row that gives the kind and the place; undefined if the row is to be gone. */
  model: VersionedRow | undefined
  /** For each field, the side's row that gives its value. A total has none, because it follows from its parts. */
  values: Partial<Record<FieldName, VersionedRow>>
  /** The row's new sentence, if a side reworded it. */
  what?: string
  contested: Contested[]
}

export type Merge = {
  versioner: Versioner
  versions: Versions<Version>
  /** The sides that a member has seen whole. A side that is rebuilt from a suggestion is not among them. */
  seen: readonly Version[]
  all: readonly WantedRow[]
}

export const rowsOfLineage = ({ base, ours, theirs }: Lineage): VersionedRow[] =>
  [base, ours, theirs].filter((row) => !!row)

/** The blocks in which a row stands, in any version. */
export const idsOfRow = memoizeWeak((wanted: WantedRow): string[] => rowsOfLineage(wanted).flatMap(idsOfLine))

export const isTotal = ({ model, values }: WantedRow): boolean =>
  model !== undefined && Object.keys(values).length === 0

const allFrom = (row: VersionedRow | undefined): Pick<WantedRow, 'model' | 'values'> => ({
  model: row,
  values: row ? Object.fromEntries(fieldsOfRow(row).map((field) => [field, row])) : {},
})

/** Merges a row that a side lacks. A new row stays, and a deleted one goes, unless the other side edited it. */
function mergeLoneRow(lineage: Lineage, isWorkedOut: boolean): WantedRow {
  const { base, ours, theirs, isDeleted, isInDoubt } = lineage
  const left = ours ?? theirs
  const isContested = base && left && isDeleted && (isInDoubt || isEdited(base, left, isWorkedOut))
  const own = allFrom(base === undefined ? left : isContested ? theirs : undefined)
  return { ...lineage, ...own, ...(isWorkedOut && { values: {} }), contested: isContested ? ['row'] : [] }
}

/** The side whose value a field takes, and whether the other side set a different one. */
function mergeField(
  base: VersionedRow | undefined,
  ours: VersionedRow,
  theirs: VersionedRow,
  field: FieldName,
): { source: VersionedRow | undefined; isContested: boolean } {
  const sides = [theirs, ours].filter((row) => fieldsOfRow(row).includes(field))
  const isChanged = (row: VersionedRow): boolean => hasOtherValue(base, row, field)
  const isRewritten = (row: VersionedRow): boolean =>
    !base || (base.kind === row.kind && fieldWordsIn(base, field) !== fieldWordsIn(row, field))
  const setters = sides.filter((row) => isChanged(row) || (isRewritten(row) && isTouched(base, row)))
  // The reader takes 5月第二周 and 5月第三周 for one month, so a time is also compared by its words.
  const hasOtherWords = field === 'due' && !!base && fieldWordsIn(ours, field) !== fieldWordsIn(theirs, field)
  const isContested = setters.length === 2 && (hasOtherWords || !hasSameValue(ours, theirs, field))
  return { source: isContested ? theirs : (sides.find(isChanged) ?? sides.find(isRewritten)), isContested }
}

/** The side that changed a row's kind, or else its place. */
function modelOf({ base, ours, theirs }: Versions<VersionedRow>): VersionedRow {
  if (changesKind(base, theirs)) return theirs
  return ours.kind !== base.kind || ours.block !== base.block ? ours : theirs
}

/** Each field takes the value of the side that changed it, and theirs if both did. `isWorkedOut` marks a total. */
export function mergeRow(lineage: Lineage, isWorkedOut: boolean): WantedRow {
  const { base, ours, theirs } = lineage
  if (ours === undefined || theirs === undefined) return mergeLoneRow(lineage, isWorkedOut)
  if (isUntouched(lineage, theirs)) return { ...lineage, ...allFrom(theirs), contested: [] }
  if (base && (clashesWithKind(base, ours, theirs) || clashesWithKind(base, theirs, ours)))
    return { ...lineage, ...allFrom(theirs), contested: ['row'] }
  return mergeFields({ ...lineage, ours, theirs }, isWorkedOut)
}

function mergeFields(lineage: Lineage & Record<Side, VersionedRow>, isWorkedOut: boolean): WantedRow {
  const { base, ours, theirs } = lineage
  const model = base ? modelOf({ base, ours, theirs }) : theirs
  const wanted: WantedRow = { ...lineage, model, values: {}, contested: [] }
  for (const field of isWorkedOut ? [] : fieldsOfRow(model)) {
    const { source = model, isContested } = mergeField(base, ours, theirs, field)
    wanted.values[field] = source
    if (isContested) wanted.contested.push(field)
  }
  const what = base && mergedSentence({ base, ours, theirs })
  if (what === null) wanted.contested.push('what')
  return what === undefined ? wanted : { ...wanted, what: what ?? sentenceIn(theirs).words }
}

/** Whether every version has this very entry. The reader gives one object for a block that nobody changed. */
export const isUntouched = ({ base, ours, theirs }: Lineage, { entry }: VersionedRow): boolean =>
  !!entry && [base, ours, theirs].every((row) => row?.entry === entry)

export function mergeOf(versioner: Versioner, versions: Versions<Version>, seen: readonly Version[]): Merge {
  const all = lineagesOf(versions).map((lineage) => mergeRow(lineage, isDerived(lineage, seen)))
  return { versioner, versions, seen, all }
}

function win(wanted: WantedRow, contested: Contested): WantedRow {
  const { ours } = wanted
  if (contested === 'row' || ours === undefined) return { ...wanted, ...allFrom(ours) }
  if (contested === 'what') return { ...wanted, what: sentenceIn(ours).words }
  return { ...wanted, values: { ...wanted.values, [contested]: ours } }
}

/** The merge, and these rows in it, if our version wins all their contests, or `only` one. */
export function withOurs(
  merge: Merge,
  rows: readonly WantedRow[],
  only?: Contested,
): Merge & { rows: WantedRow[] } {
  const won = new Map(rows.map((row) => [row, (only ? [only] : row.contested).reduce(win, row)]))
  return { ...merge, all: merge.all.map((row) => won.get(row) ?? row), rows: [...won.values()] }
}
