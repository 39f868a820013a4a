import { expect, test } from 'vitest'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { adopt, post, UNANIMOUS } from '../../../../harness/adoption.ts'
import { createSummary } from '../../../../harness/createSummary.ts'
import { reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'
import { type Release, releasedFile, releasedJson } from '../../../../harness/released.ts'
import { TestApp, Visitor } from '../../../../harness/testApp.ts'

const RELEASES = [
  ['14b10f7', 'closed.sqlite', 'closed.json'],
  ['a793e3d', 'gongni.sqlite', 'expected.json'],
] as const

function open(release: Release, database: string, json: string) {
  const expected = releasedJson(release, json)
  const app = new TestApp(undefined, releasedFile(release, database))
  app.clock = Date.UTC(2026, 11, 27)
  const as = (who: string) => Object.assign(new Visitor(app), { cookie: expected[who].cookie })
  return { app, expected, chair: as('chair'), federation: as('federation') }
}

/** In 14b10f7, each entry of `work` was a row. */
const outcomeOf = ({
  rows,
  work,
  goals,
  counts,
  budget,
  scores,
}: Omit<Progress, 'rows'> & Partial<Progress>) => ({
  rows: (rows?.filter(({ kind }) => kind !== 'goal') ?? work).map(({ key, title, status }) => [
    key,
    title,
    status === 'unreported' ? 'not-started' : status,
  ]),
  goals: goals.map(({ key, actual, verdict }) => [key, actual, verdict]),
  counts,
  budget,
  scores: scores?.total,
})

test.each(RELEASES)('[O5] years that %s closed keep their rows and totals', async (...release) => {
  const { app, expected, federation } = open(...release)
  for (const name of ['closed', 'closedRich', 'scheme']) {
    const plan: PlanId = expected.plans[name]
    const progress = await loadProgress(app.store, plan)
    expect(progress && outcomeOf(progress), name).toEqual(outcomeOf(expected.years[plan]))
  }
  for (const [id, { totals }] of Object.entries<SubmissionDetail>(expected.submissions))
    expect((await federation.send('GET', `/federation/submissions/${id}`)).body).toMatchObject({ totals })
})

test("[O5] a device's baseline is replaced by the closed year's, and again when the year is reopened", async () => {
  const { app, expected, chair } = open(...RELEASES[0])
  const plan: PlanId = expected.plans.closed
  const fetchAfter = async (closed: string) =>
    (await chair.send('GET', `/plans/${plan}/baseline?known=${plan}&closed=${closed}`)).as(
      Baseline.nullable(),
    )
  const closed = (await fetchAfter('open'))?.closed
  expect(closed?.counts).toMatchObject({ done: 5, total: 6 })
  expect(await fetchAfter(closed?.event ?? '')).toBeNull()

  await post(chair, plan, { kind: 'year-reopened', reason: '漏报了两项工作', on: '2026-12-27' })
  expect(await fetchAfter(closed?.event ?? '')).not.toHaveProperty('closed')
  expect((await loadProgress(app.store, plan))?.counts).toMatchObject({ done: 5, total: 8 })
})

test('[O5] a year that is closed now is stored with its rows, whatever its text gives later', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan(YEAR_PLAN)
  await adopt(chair, plan)
  app.clock = Date.UTC(2026, 11, 28)
  const close = async (): Promise<Progress> => {
    const { id } = await createSummary(chair, { kind: 'year-end', plan })
    await adopt(chair, id, { tally: { ...UNANIMOUS, date: '2026-12-28' } })
    return (await loadProgress(app.store, plan)) ?? expect.unreachable()
  }
  const first = await close()
  expect(first.counts).toMatchObject({ done: 0, total: 7 })

  await post(chair, plan, { kind: 'year-reopened', reason: '漏报了体检', on: '2026-12-28' })
  await post(chair, plan, reported({ work: workKeys(first.baseline, '体检')[0], status: 'done' }))
  const reopened = (await loadProgress(app.store, plan)) ?? expect.unreachable()
  expect(rollUp(first.baseline, reopened.state, []).counts.done).toBe(1)
  const second = await close()
  expect(second.counts).toMatchObject({ done: 1, total: 7 })

  // As if a later version read another text from the same plan: the stored baseline is all that counts.
  const later = new TestApp(undefined, app.snapshot())
  later.db.sqlite.exec(
    "UPDATE frozen_texts SET canonical = '{}', seal = json_set(seal, '$.signature', hex(zeroblob(64)))",
  )
  expect(await loadProgress(later.store, plan)).toEqual(second)
})
