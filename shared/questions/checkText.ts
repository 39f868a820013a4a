/** Runs all the checks of 检查 at once. The editor runs the same ones apart, as each of them loads. */
import type * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { check, type Finding } from '#shared/plan/check/check.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  type Contradiction,
  contradictionsOf,
} from '#shared/reading/proofreading/contradictions/contradictions.ts'
import type { ProofFinding } from '#shared/reading/proofreading/finding.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { makeReader, type PlanReading } from '#shared/reading/reader/read.ts'
import { isIgnored } from '#shared/text/ignoredFindings.ts'
import { withNotes } from '#shared/text/withNotes.ts'

export type CheckedText = {
  reading: PlanReading
  plan: Plan
  /** With the decisions as they apply to the present words. */
  front: Front
  contradictions: readonly Contradiction[]
  findings: readonly Finding[]
  proofs: readonly ProofFinding[]
}

/** A stored plan's `doc` has its draft notes and the findings that a member ignored. `members` are people's names. */
export function checkText(
  { front, blocks }: { front: Front; blocks: readonly Block[] },
  doc?: Y.Doc,
  members: readonly string[] = [],
): CheckedText {
  const reading = makeReader()(front, blocks)
  const { plan } = reading
  const findings = check(plan, front, blocks)
  return {
    reading,
    plan,
    front: reading.front,
    contradictions: contradictionsOf(reading, members),
    findings: doc ? withNotes(findings, doc, { plan, blocks }) : findings,
    proofs: proofread({ plan, blocks, labels: blockLabels(front, blocks) }).filter(
      ({ key }) => !(doc && isIgnored(doc, key)),
    ),
  }
}
