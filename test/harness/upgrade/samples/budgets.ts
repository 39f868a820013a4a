import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { keptBudgetsOf } from '#shared/plugins/year/progress/yearBudget.ts'
import type { Costing } from '#shared/upgrade/budgets/steps.ts'
import { releasedJson } from '../../released.ts'
import { missingBaseline } from '../years.ts'

export const samples = (): Costing[] =>
  Object.values<{ version: AdoptedVersion }>(releasedJson('087eeb9', 'values.json')).map(({ version }) => ({
    frozen: version.frozen,
    kept: keptBudgetsOf(missingBaseline(version), version.id),
    plan: version.frozen.plan,
  }))
