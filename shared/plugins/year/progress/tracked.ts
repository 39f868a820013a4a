import type { Baseline } from '#shared/record/progress/baseline.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { type AdoptedVersion, buildBaseline } from './baseline/build.ts'
import { rollUp } from './rollUp.ts'
import type { Row } from './rows.ts'

/** What progress will be measured against, if this text is adopted. */
export function trackedIn(version: AdoptedVersion): { rows: readonly Row[]; criteria: Baseline['criteria'] } {
  const baseline = buildBaseline(version)
  return { rows: rollUp(baseline, INITIAL_STATE.progress, []).rows, criteria: baseline.criteria }
}
