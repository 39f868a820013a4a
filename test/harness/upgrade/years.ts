/** The years in test/fixtures/released, as the steps of shared/upgrade/year get them. */
import { loadAdopted, loadClosingSummary } from '../../../server/plugins/year/progress/baselines.ts'
import { adoptedVersions } from '../../../server/features/adoption/versions.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { type Baseline, READING } from '#shared/record/progress/baseline.ts'
import { readAs } from '#shared/upgrade/year/readAs.ts'
import { closedYear, openBaseline, type StoredYear } from '#shared/upgrade/year/steps.ts'
import { type Release, releasedFile } from '../released.ts'
import { TestApp } from '../testApp.ts'

/** What the server builds for an open year that has no stored baseline. */
export const missingBaseline = (root: AdoptedVersion, ...amendments: AdoptedVersion[]): Baseline =>
  openBaseline({ versions: [root, ...amendments], budgetEvents: [] }, null)

/** The same, if the chair took the second reading of its budgets. */
export const rereadBaseline = (version: AdoptedVersion): Baseline =>
  openBaseline(
    { versions: [version], budgetEvents: [{ kind: 'budget-set', amount: null, reread: true }] },
    null,
  )

export async function yearsIn(release: Release, file: string): Promise<StoredYear[]> {
  const { store } = new TestApp(undefined, releasedFile(release, file))
  const years: StoredYear[] = []
  for (const plan of await store.baselines.missing()) {
    const [root, ...amendments] = await adoptedVersions(store, plan)
    if (root?.id !== plan) continue
    const adopted = await loadAdopted(store, [root, ...amendments])
    const state = await readRecordState(store, plan)
    const { closed } = state.progress
    const closing = { state, summary: await loadClosingSummary(store, root) }
    years.push(
      closed
        ? closedYear(adopted, closing, await store.baselines.findClosed(plan, closed.event))
        : { ...adopted, baseline: readAs(READING, adopted.versions) },
    )
  }
  return years
}
