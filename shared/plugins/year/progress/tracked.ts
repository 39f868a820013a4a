import type { Baseline } from '#shared/record/progress/baseline.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { type AdoptedVersion, buildBaseline } from './baseline/build.ts'
import { rollUp } from './rollUp.ts'
import type { ProgressRow } from './rows.ts'

/** The task table's rows and the criteria, which progress will be measured against if this text is adopted. */
export function trackedIn(version: AdoptedVersion): {
  rows: readonly ProgressRow[]
  criteria: Baseline['criteria']
} {
  const baseline = buildBaseline({ ...version, tracksTable: true, omitsMeasures: true })
  const { rows } = rollUp(baseline, INITIAL_STATE.progress, [])
  return { rows, criteria: baseline.criteria }
}
