/** Decides between the owners that a table's row names and those in the brackets of its task. */
import { givenName } from '#shared/plan/decisions/owners.ts'
import { isDetailColumn } from '../phrases/columnNames.ts'
import { areGuessedOwners, NOT_A_PERSON, ownersInCell } from '../phrases/people.ts'

/** The text of the row's owner cell, and in a table without one, that of a cell which may name its owners. */
export type RowNames = { owner: string | null; possibleOwner: string | null }

/** R. Singh, Joy and Carla: no figure, and no word in lower case but "and". */
const isCapitalised = (text: string): boolean =>
  /^\s*\p{Lu}/u.test(text) && !/\d|\s(?!and\s)\p{Ll}/u.test(text)

/** Ruth Ellison, under Contact: capitalised words in a column of unknown use. */
export const mayNameOwner = (text: string, header: string): boolean =>
  isCapitalised(text) && !NOT_A_PERSON.test(text) && !isDetailColumn(header)

/**
 * Whether the `owners` that a cell's words give stand. In "Book sale (Bristol)" they are a guess, which gives way if the
 * row has other names. Among several tasks of Sam and Jo, the brackets of "Quiz (Sam)" say which of them has it.
 */
export function ownersStand(
  text: string,
  owners: readonly string[],
  { owner, possibleOwner }: RowNames,
  isOneOfSeveral: boolean,
): boolean {
  if (!areGuessedOwners(text, owners)) return true
  const names = ownersInCell(owner ?? possibleOwner ?? '').owners.map(givenName)
  const isInRow = owners.every((name) => names.includes(givenName(name)))
  return names.length === 0 || (isInRow && (isOneOfSeveral || owner === null))
}
