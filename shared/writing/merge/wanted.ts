/** The three-way merge of rows: which rows the merged text is to have, and whose value each field takes. */
import { type FieldName, withoutLabelled } from '#shared/plan/fields.ts'
import { bareWords } from '#shared/plan/similarity.ts'
import { opposite } from '#shared/text/merge/node.ts'
import { isRenamedTo } from './follow.ts'
import type { Lineage } from './lineages.ts'
import { hasOtherValue, isEdited, isReworded, isTouched, mergedSentence } from './rowEdits.ts'
import { fieldsOf, hasSameValue, type PlanRow, sentenceIn, wordsIn, wordsOfLine } from './rows.ts'

/** What both sides changed differently. `row` is a deletion against an edit. */
export type Contested = FieldName | 'what' | 'row'

export type Wanted = Lineage & {
  /** The row that gives its kind and place; undefined if it is to be gone. */
  model: PlanRow | undefined
  /** The row that has each field's value. */
  values: Partial<Record<FieldName, PlanRow>>
  /** Its new sentence, if a side reworded it. */
  what?: string
  /** Its words only follow a contested row among them. */
  hasOpenWords?: boolean
  contested: Contested[]
}

const allFrom = (row: PlanRow | undefined): Pick<Wanted, 'model' | 'values'> => ({
  model: row,
  values: row ? Object.fromEntries(fieldsOf(row).map((field) => [field, row])) : {},
})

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
  if (base?.entry && base.entry === ours.entry && base.entry === theirs.entry)
    return { ...lineage, ...allFrom(theirs), contested: [] }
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
    if (!differ || !isSet(ours) || !isSet(theirs)) continue
    wanted.contested.push(field)
    wanted.values[field] = theirs
  }
  const what = base && mergedSentence({ base, ours, theirs })
  if (what === null) wanted.contested.push('what')
  return what === undefined ? wanted : { ...wanted, what: what ?? sentenceIn(theirs).words }
}

/** Whether a row's sentence changed only as `inner` did, a row among its words that one side deleted and the other edited. */
function followsRow(wanted: Wanted, inner: Wanted): boolean {
  const [{ base }, deleter] = [wanted, inner.ours ? ('theirs' as const) : ('ours' as const)]
  const [shortened, kept, edited] = [wanted[deleter], wanted[opposite(deleter)], inner[opposite(deleter)]]
  if (!base || !shortened || !kept || !edited || inner.base?.block !== base.block) return false
  const [{ words }, { title }] = [sentenceIn(base), inner.base.cells]
  const line = bareWords(withoutLabelled(wordsOfLine(base)))
  const clauses = withoutLabelled(sentenceIn(shortened).words).split(/\p{P}/u)
  return (
    words.includes(title) &&
    !isRenamedTo(base, shortened) &&
    clauses.every((clause) => line.includes(bareWords(clause))) &&
    (!isReworded(base, kept) || sentenceIn(kept).words.replace(edited.cells.title, () => title) === words)
  )
}

/** Deleting a goal shortens the item that it stands in. If that deletion is contested, it is no rewording of the item. */
export function withOpenWords(all: readonly Wanted[]): Wanted[] {
  const deleted = all.filter(({ contested }) => contested.includes('row'))
  return all.map((wanted) => {
    const { what, contested, ...rest } = wanted
    return what !== undefined && deleted.some((inner) => followsRow(wanted, inner))
      ? { ...rest, hasOpenWords: true, contested: contested.filter((one) => one !== 'what') }
      : wanted
  })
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
