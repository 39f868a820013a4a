import { Baseline } from '#shared/record/progress/baseline.ts'
import { releasedJson } from '../../released.ts'

/** Those that a device of 0.2 would have cached. */
export const samples = (): Baseline[] =>
  Object.values<{ baseline: unknown }>(releasedJson('14b10f7', 'closed.json').years).map(({ baseline }) =>
    Baseline.parse(baseline),
  )
