/** The members who own a row because its line names them (RULES R17). They are stored as decisions, so the reader needs no roster. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { type OwnerAnswer, ownerAnswersOf } from '#shared/plan/decisions/owners.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { answerFor, maskFields, type Reading } from '../reader/entries.ts'
import { lineRowOf } from '../reader/lines.ts'
import { namedMembers, type Roster } from './namedMembers.ts'

export type { Roster }

function ownersOfLine({ text }: Block, rows: readonly Reading[], roster: Roster): OwnerAnswer[] {
  const [row] = rows
  // A label has the last word, and a suggestion carries it too.
  if (row === undefined || fieldsIn(text).some(({ name }) => name === 'owners')) return []
  const named = namedMembers(maskFields(text), roster)
  if (named.every(({ name }) => row.owners.includes(name)) && named.length === row.owners.length) return []
  return named.flatMap(({ name, words }) => answerFor(text, rows, row, name, words) ?? [])
}

/** The new decisions for those of `blocks` that are a goal or a task. An owner whom a member took away does not come back. */
export function rosterOwners(
  plan: Plan,
  blocks: readonly Block[],
  roster: Roster,
  decisions?: Decisions,
): Decisions {
  if (roster.people.length === 0) return {}
  const rows = Map.groupBy([...plan.monthly, ...plan.goals], ({ block }) => block)
  const answers = ownerAnswersOf(decisions)
  return decisionsOf(
    blocks.flatMap((block) => {
      const known = answers.get(block.id) ?? []
      const found = lineRowOf(block) ? ownersOfLine(block, rows.get(block.id) ?? [], roster) : []
      return found.filter(
        (one) =>
          !known.some(({ name, words, isGiven }) => name === one.name && (!isGiven || words === one.words)),
      )
    }),
  )
}
