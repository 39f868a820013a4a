import type { Block } from '#shared/plan/blocks/block.ts'
import { hasDecisions } from '#shared/plan/decisions/decisions.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { namedMembers } from '#shared/reading/table/namedMembers.ts'
import { rosterOwners } from '#shared/reading/table/rosterOwners.ts'

const SIGNATURE_LINES = 3
const MAX_SIGNATURE = 40

/** The one member whom the text's last short lines name, outside its rows. */
function signerOf(blocks: readonly Block[], people: readonly string[]): string | undefined {
  const lines = blocks
    .slice(-SIGNATURE_LINES)
    .filter(({ row, cell, text }) => !row && !cell && text.length <= MAX_SIGNATURE)
  const [signer, other] = new Set(
    lines.flatMap(({ text }) => namedMembers(text, { people }).map(({ name }) => name)),
  )
  return other === undefined ? signer : undefined
}

/** An imported text whose rows are owned by the `people` that they name. A stored plan has its decisions already. */
export function withOwners<T extends PlanContent>(content: T, people: readonly string[]): T {
  const { front, blocks, nodes } = content
  if (people.length === 0 || nodes !== undefined) return content
  const owners = rosterOwners(
    readPlan(front, blocks),
    blocks,
    { people, author: signerOf(blocks, people) },
    front.decisions,
  )
  return hasDecisions(owners)
    ? { ...content, front: { ...front, decisions: { ...front.decisions, ...owners } } }
    : content
}
