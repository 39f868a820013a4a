/** Opens drafts that a release edited at random: stored ones in CI, and new ones in the soak's `upgrades`. */
import { expect, test } from 'vitest'
import { scenario } from '../harness/cases.ts'
import { releasedJson, releasedPath } from '../harness/released.ts'
import { type Backlog, mergeDifferences, randomBacklog } from '../harness/upgrade/backlogs.ts'
import { LAST_RELEASE, releasedCode, todaysCode } from '../harness/upgrade/code.ts'
import { plansIn, randomDraft } from '../harness/upgrade/drafts.ts'
import { Report } from '../harness/upgrade/report.ts'

const { GONGNI_PLANS, GONGNI_CASES, GONGNI_RELEASE = LAST_RELEASE } = process.env
const today = await todaysCode()

test.each(['4cc5ad1', '2ca0a5b', 'c2f5698'] as const)(
  '[O5] the stored drafts of %s show only the differences that were judged',
  async (release) => {
    const report = new Report(today)
    for (const draft of releasedJson(release, 'drafts.json')) report.add(draft)
    await expect(report.text()).toMatchFileSnapshot(releasedPath(release, 'differences.txt'))
  },
)

test('[O5] a 0.9 laptop’s backlog merges into an upgraded plan as the same edits of today do', () => {
  const backlogs: Backlog[] = releasedJson('c2f5698', 'backlogs.json')
  const compared = backlogs.flatMap((one) => {
    const lines = mergeDifferences(today, one)
    return lines ? { seed: one.seed, lines } : []
  })
  expect(compared.filter(({ lines }) => lines.length > 0)).toEqual([])
  expect(compared.length).toBeGreaterThan(backlogs.length * 0.8)
})

// Only the soak names a folder of plans, so CI needs no git history.
if (GONGNI_PLANS !== undefined) {
  const released = await releasedCode(GONGNI_RELEASE)
  const plans = plansIn(GONGNI_PLANS)
  const report = new Report(today)

  scenario({
    title: `drafts of ${GONGNI_RELEASE} open`,
    test: 1,
    soak: 25 * plans.length,
    run(seed) {
      const draft = randomDraft(released, plans, seed)
      if (GONGNI_CASES === '1') console.log(draft.edits.map((edit) => JSON.stringify(edit)).join('\n'))
      report.add(draft)
    },
  })

  scenario({
    title: `backlogs of ${GONGNI_RELEASE} merge`,
    test: 1,
    soak: 25 * plans.length,
    run: (seed) => expect(mergeDifferences(today, randomBacklog(released, plans, seed)) ?? []).toEqual([]),
  })

  test(`[O5] no row, sum or total differs from ${GONGNI_RELEASE}`, () => {
    expect(report.text()).toBe('')
  })
}
