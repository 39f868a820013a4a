/** Finds the row of a conflict that changes no field of a goal or item: a deleted row, or a cost. */
import type { ChangedField } from '#shared/documents/fieldChanges/compareFields.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { type ComparedRow, ROW_FIELDS, type RowDifference } from './rowDifferences.ts'

/** `name` is '' if the conflict is about several rows. */
type ContestedRow = { name: string; fields: ChangedField[] }

/** A conflict stores its versions only as words, so a field counts as edited if its words are new in one of them. */
const editedFields = ({ values }: ComparedRow, { base, ours, theirs }: Conflict): ChangedField[] =>
  ROW_FIELDS.filter(
    (field) =>
      base !== '' &&
      !base.includes(values[field]) &&
      [ours, theirs].some((text) => text.includes(values[field])),
  )

/** Null if both versions have the same rows and costs. */
export function contestedRow(differences: readonly RowDifference[], conflict: Conflict): ContestedRow | null {
  if (['front', 'attribute', 'position'].includes(conflict.kind)) return null
  const lone = differences.flatMap(({ ours, theirs }) => (ours && theirs ? [] : (ours ?? theirs ?? [])))
  const costs = differences.flatMap(({ ours, theirs }) =>
    theirs?.kind === 'cost' && ours?.values.amount !== theirs.values.amount ? theirs : [],
  )
  const [row, other] = lone.length > 0 ? lone : costs
  if (row === undefined) return null
  if (other !== undefined) return { name: '', fields: [] }
  return { name: row.name, fields: lone.length > 0 ? editedFields(row, conflict) : ['amount'] }
}

/** Whether both versions have the same words, and make different things of them: a goal, a task or plain text. */
export const isAboutKind = (
  differences: readonly RowDifference[],
  { kind, ours, theirs }: Conflict,
): boolean =>
  kind === 'text' && ours === theirs && differences.some((row) => row.ours?.kind !== row.theirs?.kind)
