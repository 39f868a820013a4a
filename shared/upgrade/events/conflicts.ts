/** A conflict of 0.7 to 0.9 could be about a verdict, and had verdicts that went with its patch. */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { printDecision } from '#shared/plan/decisions/decisions.ts'
import { frontKeyOf } from '#shared/text/decisionKeys.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions } from '#shared/text/merge/node.ts'
import { decisionsFromVerdicts, VERDICT_PREFIX } from '../front/verdictKeys.ts'

function aboutDecision(conflict: Conflict, key: string, role: Conflict['role']): Conflict {
  const read = (verdict: string): Decision | undefined => decisionsFromVerdicts({ [key]: verdict })[0]
  // With its role, the conflict finds its sum by `sums`, also after an edit.
  const ofSum = role && conflict.block && ({ about: 'sum', block: conflict.block, part: '', role } as const)
  const versions = ofSum
    ? { base: undefined, ours: ofSum, theirs: { ...ofSum, role: null } }
    : mapVersions(conflict, read)
  const subject = versions.ours ?? versions.theirs
  if (subject === undefined) return conflict
  const printed = mapVersions(versions, (one) => (one ? printDecision(one) : ''))
  return { ...conflict, field: frontKeyOf(subject), ...printed }
}

export function withoutVerdicts(stored: Conflict): Conflict {
  const { verdicts, role, ...rest } = stored
  const key = rest.field?.startsWith(VERDICT_PREFIX) && rest.field.slice(VERDICT_PREFIX.length)
  if (!key && !verdicts) return stored
  const conflict = verdicts ? { ...rest, decisions: decisionsFromVerdicts(verdicts) } : rest
  return key ? aboutDecision(conflict, key, role) : conflict
}
