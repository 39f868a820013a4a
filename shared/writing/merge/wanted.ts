/** The three-way merge of rows: which rows the merged text is to have, and whose value each field takes. */
import { type FieldName, withoutLabelled } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { bareWords, similarity } from '#shared/plan/similarity.ts'
import { PHRASES } from '#shared/reading/reader/fields/spans.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import { matchRows, matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import { mergeSentence } from '#shared/text/merge/merging/merge.ts'
import { opposite, SIDES, type Side, type Versions } from '#shared/text/merge/node.ts'
import { editsBetween } from '#shared/text/suggestion.ts'
import { ENTRY_KEYS } from '../verdicts.ts'
import { guess, trailOf } from './follow.ts'
import { fieldsOf, hasSameValue, type PlanRow, rowsIn, sentenceIn, wordsIn, wordsOfLine } from './rows.ts'
import type { Version } from './version.ts'

/** One row in each version that has it. */
export type Lineage = Record<keyof Versions<never>, PlanRow | undefined> & {
  /** A side removed its words. Without this, a side that lacks the row only reads the same words differently. */
  isDeleted?: boolean
  /** The side that lacks the row has a new one that may be it. */
  isInDoubt?: boolean
}

/** What both sides changed differently. `row` is a deletion against an edit. */
export type Contested = FieldName | 'what' | 'row'

export type Wanted = Lineage & {
  /** The row that gives its kind and place; undefined if it is to be gone. */
  model: PlanRow | undefined
  /** The row that has each field's value. */
  values: Partial<Record<FieldName, PlanRow>>
  /** Its new sentence, if a side reworded it. */
  what?: string
  contested: Contested[]
}

const isSameAddition = (a: PlanRow, b: PlanRow): boolean =>
  a.kind === b.kind &&
  ((a.sum?.role === 'stated' && b.sum?.role === 'stated' && a.cells.title === b.cells.title) ||
    (bareWords(a.cells.title) === bareWords(b.cells.title) &&
      fieldsOf(a).every((field) => hasSameValue(a, b, field))))

/** A sum in a line that is as it was is no new cost: only the reader has changed its mind. */
const addedIn = (base: Version, side: Version, known: Map<PlanRow, PlanRow>): Set<PlanRow> => {
  const old = new Set(known.values())
  return new Set(
    rowsIn(side).filter(
      (row) => !old.has(row) && (row.kind !== 'cost' || isTouched({ ...row, version: base }, row)),
    ),
  )
}

const deletes = (side: Version, followed: Map<PlanRow, PlanRow>, row: PlanRow): boolean =>
  !followed.has(row) && wordsOfLine({ ...row, version: side }) !== wordsOfLine(row)

const rejects = ({ entry, version }: PlanRow): boolean =>
  entry !== undefined && ENTRY_KEYS.some((keyOf) => version.verdicts[keyOf(entry)] === 'wrong')

/** Whether a side stopped counting a row, or began again. */
const isDecided = (base: PlanRow, row: PlanRow): boolean => rejects(base) !== rejects(row)

/**
 * Follows the rows into both sides. Where it matters what a row became and nothing shows it, this takes the reading that
 * asks: the row is deleted if the other side changed it, and renamed if the other side lacks it too.
 */
function followBoth({ base, ours, theirs }: Versions<Version>): {
  pairs: Record<Side, Map<PlanRow, PlanRow>>
  doubts: Set<PlanRow>
} {
  const trails = { ours: trailOf(base, ours), theirs: trailOf(base, theirs) }
  const pairs = { ours: new Map(trails.ours.certain), theirs: new Map(trails.theirs.certain) }
  const doubts = new Set<PlanRow>()
  for (const side of SIDES) {
    const [trail, others] = [trails[side], trails[opposite(side)].certain]
    for (const old of trail.candidates.keys()) if (!others.has(old)) guess(pairs[side], trail, old)
    for (const [old, candidates] of trail.candidates) {
      const other = others.get(old)
      if (other === undefined || candidates.length === 0) continue
      if (isEdited(old, other, false) || isDecided(old, other)) doubts.add(old)
      else guess(pairs[side], trail, old, { inItsBlock: true })
    }
  }
  return { pairs, doubts }
}

export function lineagesOf(versions: Versions<Version>): Lineage[] {
  const { base, ours, theirs } = versions
  const { pairs, doubts } = followBoth(versions)
  const { ours: own, theirs: other } = pairs
  const [added, theirAdded] = [addedIn(base, ours, own), addedIn(base, theirs, other)]
  const twins = matchRows([...theirAdded], [...added])
  const both = [...added].map((row): Lineage => {
    const twin = twins.get(row)
    return twin && isSameAddition(row, twin) && theirAdded.delete(twin)
      ? { base: undefined, ours: row, theirs: twin }
      : { base: undefined, ours: row, theirs: undefined }
  })
  return [
    ...rowsIn(base).map((row) => ({
      base: row,
      ours: own.get(row),
      theirs: other.get(row),
      isDeleted: deletes(ours, own, row) || deletes(theirs, other, row),
      isInDoubt: doubts.has(row),
    })),
    ...Array.from(theirAdded, (row) => ({ base: undefined, ours: undefined, theirs: row })),
    ...both,
  ]
}

export const isTouched = (base: PlanRow | undefined, row: PlanRow | undefined): boolean =>
  base === undefined || row === undefined ? base !== row : wordsOfLine(base) !== wordsOfLine(row)

const unlabelledLine = memoizeWeak((row: PlanRow): string => bareWords(withoutLabelled(wordsOfLine(row))))

/** A label for a goal inside an item may end that item sooner, which changes none of its words. */
const onlyReachesElsewhere = (base: PlanRow, row: PlanRow): boolean =>
  base.block === row.block &&
  unlabelledLine(row).includes(bareWords(withoutLabelled(sentenceIn(base).words))) &&
  unlabelledLine(base).includes(bareWords(withoutLabelled(sentenceIn(row).words)))

const withoutFigures = (row: PlanRow): string => {
  const words = withoutLabelled(sentenceIn(row).words)
  const rest = PHRASES.due(words).reduceRight(
    (text, { start, end }) => text.slice(0, start) + text.slice(end),
    words,
  )
  return bareWords(rest).replace(/[\d一二两三四五六七八九十]/gu, '')
}

const targetsBeside = ({ version, block }: PlanRow): string =>
  rowsIn(version)
    .flatMap((one) => (one.block === block ? one.cells.target : []))
    .join()

/** A sentence may have the target of a goal inside it, or a date or a sum that a label has since replaced. */
const onlyHasOtherValues = (base: PlanRow, row: PlanRow): boolean =>
  (base.cells.time !== row.cells.time ||
    base.cells.budget !== row.cells.budget ||
    targetsBeside(base) !== targetsBeside(row)) &&
  withoutFigures(base) === withoutFigures(row)

const isReworded = (base: PlanRow, row: PlanRow): boolean =>
  isTouched(base, row) &&
  sentenceIn(base).words !== sentenceIn(row).words &&
  sentenceIn(base).gist !== sentenceIn(row).gist &&
  !onlyReachesElsewhere(base, row) &&
  !onlyHasOtherValues(base, row)

const hasOtherValue = (base: PlanRow | undefined, row: PlanRow, field: FieldName): boolean =>
  base === undefined || !hasSameValue(base, row, field)

/** A month's heading changes the rows below it, but that is no edit of theirs. */
const isEdited = (base: PlanRow, row: PlanRow, isDerived: boolean): boolean =>
  isTouched(base, row) &&
  (isReworded(base, row) || (!isDerived && fieldsOf(row).some((field) => hasOtherValue(base, row, field))))

const allFrom = (row: PlanRow | undefined): Pick<Wanted, 'model' | 'values'> => ({
  model: row,
  values: row ? Object.fromEntries(fieldsOf(row).map((field) => [field, row])) : {},
})

/** A sentence that is less like its earlier self is another name for the row. */
const MIN_REWORDED = 0.5

/** Words that were added to one name do not belong to another. */
const areTwoNames = (old: string, ours: string, theirs: string): boolean =>
  ours !== old &&
  theirs !== old &&
  ours !== theirs &&
  [ours, theirs].some((name) => similarity(name, old) < MIN_REWORDED)

/** Whether both sides put new words at one place of a clause. Two new clauses or notes in brackets can both hold. */
function haveRivalWords(old: string, ours: string, theirs: string): boolean {
  const [own = [], others = []] = [ours, theirs].map((words) =>
    editsBetween(old, words).filter(({ insert }) => /^[\p{L} ]+$/u.test(insert)),
  )
  return own.some((a) => others.some((b) => a.from <= b.to && b.from <= a.to && a.insert !== b.insert))
}

/** The sentence with both sides' words; null if they changed the same ones, and undefined if neither reworded it. */
function mergedSentence(rows: Versions<PlanRow>): string | null | undefined {
  const [side, second] = SIDES.filter((one) => isReworded(rows.base, rows[one]))
  if (side === undefined) return undefined
  const [old, own, other] = [sentenceIn(rows.base), sentenceIn(rows[side]), sentenceIn(rows[opposite(side)])]
  if (other.words === old.words || other.gist === own.gist) return own.words
  if (areTwoNames(old.name, own.name, other.name) || haveRivalWords(old.name, own.name, other.name))
    return null
  if (second !== undefined && haveRivalWords(old.words, own.words, other.words)) return null
  const { text, hasConflict } = mergeSentence(old.words, other.words, own.words)
  if (!hasConflict) return text
  // The other side only changed values in the sentence. If the new one has none of those, they go into labels.
  const isKept = (value: string): boolean => !other.words.includes(value) && own.words.includes(value)
  return second !== undefined || old.values.some(isKept) ? null : own.words
}

/** Theirs holds where both changed one thing. A total's amount is left open, because it follows from its parts. */
export function resolve(lineage: Lineage, isDerived: boolean): Wanted {
  const { base, ours, theirs } = lineage
  if (ours === undefined || theirs === undefined) {
    const left = ours ?? theirs
    const isContested =
      !!base && !!left && !!lineage.isDeleted && (!!lineage.isInDoubt || isEdited(base, left, isDerived))
    const own = allFrom(base === undefined ? left : isContested ? theirs : undefined)
    return { ...lineage, ...own, ...(isDerived && { values: {} }), contested: isContested ? ['row'] : [] }
  }
  const model = base && (ours.kind !== base.kind || ours.block !== base.block) ? ours : theirs
  const wanted: Wanted = { ...lineage, model, values: {}, contested: [] }
  for (const field of isDerived ? [] : fieldsOf(model)) {
    const has = (row: PlanRow): boolean => fieldsOf(row).includes(field)
    const isChanged = (row: PlanRow): boolean => has(row) && hasOtherValue(base, row, field)
    const isRewritten = (row: PlanRow): boolean => !base || wordsIn(base, field) !== wordsIn(row, field)
    wanted.values[field] =
      [theirs, ours].find(isChanged) ?? [theirs, ours].filter(has).find(isRewritten) ?? model
    // The reader takes 5月第二周 and 5月第三周 for one month, so a time is also compared by its words.
    const differ =
      !hasSameValue(ours, theirs, field) ||
      (field === 'due' && !!base && wordsIn(ours, field) !== wordsIn(theirs, field))
    const isSet = (row: PlanRow): boolean =>
      isChanged(row) || (has(row) && isRewritten(row) && isTouched(base, row))
    if (differ && isSet(ours) && isSet(theirs)) wanted.contested.push(field)
  }
  const what = base && mergedSentence({ base, ours, theirs })
  if (what === null) wanted.contested.push('what')
  return what === undefined ? wanted : { ...wanted, what: what ?? sentenceIn(theirs).words }
}

/** The row as it is wanted if our version wins one contest. */
export function withOurs(wanted: Wanted, contested: Contested): Wanted {
  const { ours } = wanted
  if (contested === 'row' || ours === undefined) return { ...wanted, ...allFrom(ours) }
  if (contested === 'what') return { ...wanted, what: sentenceIn(ours).words }
  return { ...wanted, values: { ...wanted.values, [contested]: ours } }
}

export const isTotal = ({ model, values }: Wanted): boolean =>
  model !== undefined && Object.keys(values).length === 0

/** The sides that reworded a row. */
export const rewordersOf = ({ base, ...sides }: Lineage): Side[] =>
  SIDES.filter((side) => base && sides[side] && isReworded(base, sides[side]))

/** The cells by which a wanted row is recognised. */
function cellsOf(wanted: Wanted, row: PlanRow): Cells {
  const { base, ours, theirs, values, what } = wanted
  if (base === undefined) return row.cells
  const titled = [ours, theirs].find((one) => one && what !== undefined && sentenceIn(one).words === what)
  const { title } = (titled ?? [theirs, ours].find((one) => one?.cells.title !== base.cells.title) ?? row)
    .cells
  if (title === row.cells.title && Object.values(values).every((one) => one.cells === row.cells))
    return row.cells
  const [target = '', time = '', frequency = '', owners = '', budget = ''] = (
    ['target', 'due', 'frequency', 'owners', 'budget'] as const
  ).map((field) => wordsIn(values[field] ?? row, field))
  return { title, target, time, frequency, owners, budget }
}

/**
 * Finds wanted rows in a text, which may still have a row as one version had it. All titles are tried before any guess.
 * A row that is to be gone is found only by its title, and a new one by that or a like one.
 */
export const locate = (all: readonly Wanted[], version: Version): ReadonlyMap<Wanted, PlanRow> =>
  locatedIn(all)(version)

const locatedIn = memoizeWeak((all: readonly Wanted[]) =>
  memoizeWeak((version: Version) => search(all, version)),
)

function search(all: readonly Wanted[], version: Version): Map<Wanted, PlanRow> {
  const found = new Map<Wanted, PlanRow>()
  const left = new Set(rowsIn(version))
  for (const weakest of ['title', 'elimination'] as const)
    for (const name of ['model', 'theirs', 'ours', 'base'] as const) {
      if (left.size === 0) return found
      const probes = all.flatMap((wanted) => {
        const row = found.has(wanted) || (!wanted.model && weakest !== 'title') ? undefined : wanted[name]
        if (row === undefined) return []
        return {
          wanted,
          block: row.block,
          kind: row.kind,
          cells: name === 'model' ? cellsOf(wanted, row) : row.cells,
        }
      })
      for (const [row, { old, by }] of probes.length > 0
        ? matchRowsWithEvidence(probes, [...left], weakest)
        : []) {
        if (old.wanted.base === undefined && by === 'elimination') continue
        found.set(old.wanted, row)
        left.delete(row)
      }
    }
  return found
}
