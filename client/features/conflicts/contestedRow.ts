/** Finds the row of a conflict that changes no field of a goal or item: a deleted row, or a cost. */
import type * as Y from 'yjs'
import { type ChangedField, entryName } from '#shared/documents/fieldChanges/compareFields.ts'
import type { FieldName } from '#shared/plan/fields.ts'
import { matchRows } from '#shared/reading/table/matchRows.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { fieldsOf, type PlanRow, rowsIn, wordsIn } from '#shared/writing/merge/rows.ts'
import { type Version, Versioner } from '#shared/writing/merge/version.ts'

/** `name` is '' if the conflict is about several rows. */
type ContestedRow = { name: string; fields: ChangedField[] }

const SHOWN_AS: Record<FieldName, ChangedField> = {
  target: 'figure',
  due: 'time',
  frequency: 'recurrence',
  status: 'pending',
  owners: 'owners',
  budget: 'amount',
}

type Today = { versioner: Versioner; version: Version }

const cache = new WeakMap<Y.Doc, Today>()

/** All cards share one incremental reader, until the text changes. */
function todayOf(doc: Y.Doc): Today {
  const known = cache.get(doc)
  if (known !== undefined) return known
  const versioner = new Versioner('')
  const today = { versioner, version: versioner.read(readTree(doc)) }
  cache.set(doc, today)
  doc.once('update', () => cache.delete(doc))
  return today
}

const tableRows = (version: Version): PlanRow[] => rowsIn(version).filter(({ index }) => index >= 0)

const nameOf = ({ entry, cells }: PlanRow): string => (entry ? entryName(entry) : cells.title)

/** A conflict stores its versions only as words, so a field counts as edited if its words are new in one of them. */
const editedFields = (row: PlanRow, { base, ours, theirs }: Conflict): ChangedField[] =>
  fieldsOf(row).flatMap((field) => {
    const words = wordsIn(row, field)
    const isNew = base !== '' && !base.includes(words) && [ours, theirs].some((text) => text.includes(words))
    return isNew ? SHOWN_AS[field] : []
  })

/** Null if both versions have the same rows and costs. */
export function contestedRow(doc: Y.Doc, conflict: Conflict): ContestedRow | null {
  if (['front', 'attribute', 'position'].includes(conflict.kind)) return null
  const { versioner, version } = todayOf(doc)
  const result = applyChanges([conflict.patch], version.tree.body)
  const body = 'body' in result ? result.body : result.forced
  if (body === null) return null
  const [current, wanted] = [tableRows(version), tableRows(versioner.withBody(version, body))]
  const matches = matchRows(current, wanted)
  const paired = new Set([...matches].flat())
  const lone = [...current, ...wanted].filter((row) => !paired.has(row))
  const costs = [...matches].flatMap(([row, old]) =>
    old.kind === 'cost' && row.cells.budget !== old.cells.budget ? old : [],
  )
  const [row, other] = lone.length > 0 ? lone : costs
  if (row === undefined) return null
  if (other !== undefined) return { name: '', fields: [] }
  return { name: nameOf(row), fields: lone.length > 0 ? editedFields(row, conflict) : ['amount'] }
}
