import { parse } from 'csv-parse/sync'
import readExcelFile from 'read-excel-file/node'
import { describe, expect, test } from 'vitest'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import { storeMissingBaselines } from '../../../../../server/plugins/year/progress/storeMissing.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, post, UNANIMOUS } from '../../../../harness/adoption.ts'
import { createSummary } from '../../../../harness/createSummary.ts'
import { zipEntry } from '../../../../harness/exporting.ts'
import { progressOf, YEAR_PLAN } from '../../../../harness/progress.ts'
import { type Release, releasedFile, releasedJson } from '../../../../harness/released.ts'
import { TestApp, Visitor } from '../../../../harness/testApp.ts'
import { missingBaseline, rereadBaseline } from '../../../../harness/upgrade/years.ts'

type Year = { version: AdoptedVersion; planned: number | null }

/** The years that a release adopted while it was the latest. */
function yearsOf(release: Release): Record<string, Year> {
  const frozenAt = Date.UTC(2026, 11, release === 'b4ee23c' ? 29 : 28, 12)
  const years: Record<string, Year> = releasedJson(release, 'budgets.json')
  for (const { version } of Object.values(years)) version.frozenAt = frozenAt
  return years
}

function figuresOf(version: AdoptedVersion) {
  const { baseline, budget } = progressOf(missingBaseline(version), [])
  const items = baseline.items.map(({ key, budget: own }) => ({ key, budget: own }))
  return { planned: budget.planned, basis: budget.basis, currency: baseline.currency, items }
}

describe.each(['a793e3d', 'e98e80d', '087eeb9', 'b4ee23c'] as const)('%s', (release) => {
  test('[O5] an adopted year keeps the budgets that the release gave it', () => {
    for (const [name, { version, ...released }] of Object.entries(yearsOf(release)))
      expect(figuresOf(version), name).toEqual(released)
  })
})

test('[O5] a text that 0.5 or 0.6 may have frozen keeps 0.6’s figure, unless the chair chose 0.5’s', () => {
  const { version } = yearsOf('b4ee23c')['no goals or items'] ?? expect.unreachable()
  expect(progressOf(missingBaseline(version), []).budget.planned).toBeNull()
  expect(progressOf(rereadBaseline(version), []).budget.planned).toBe(50_000)
})

test('[O5] a year without entries is of 0.5 if 0.5 froze its amendment', () => {
  const { version } = yearsOf('b4ee23c')['no goals or items'] ?? expect.unreachable()
  const stated = Object.values(yearsOf('087eeb9')).find(
    ({ planned, version: { frozen } }) => planned === 50_000 && frozen.plan.monthly.length > 0,
  )
  expect(missingBaseline(version, stated?.version ?? expect.unreachable()).budget).toBe(50_000)
})

test('[R14] a chair who chose the second reading has the figure of 0.6', () => {
  const today = yearsOf('b4ee23c')
  for (const [name, { version }] of Object.entries(yearsOf('087eeb9'))) {
    const chosen = progressOf(rereadBaseline(version), [])
    // Release 0.6 froze these two totals as the amounts of further items.
    if (!name.includes('共计') && !name.includes('governors'))
      expect(chosen.budget.planned, name).toBe(today[name]?.planned)
  }
})

function upgrade(release: Release = '087eeb9', name = 'kept') {
  const expected = releasedJson(release, `${name}.json`)
  const app = new TestApp(undefined, releasedFile(release, `${name}.sqlite`))
  app.clock = Date.UTC(2026, 11, 29)
  const as = (who: string): Visitor => Object.assign(new Visitor(app), { cookie: expected[who].cookie })
  const chair = as('chair')
  const progress = async (name: string) =>
    (await loadProgress(app.store, expected.plans[name])) ?? expect.unreachable()
  const download = async (name: string, request: object): Promise<Buffer> => {
    const link = await chair.send('POST', `/plans/${expected.plans[name]}/downloads`, request)
    const response = await app.hono.request(link.as(DownloadLink).path, {}, {})
    return Buffer.from(await response.bytes())
  }
  return { app, plans: expected.plans, budgets: expected.budgets, chair, progress, download }
}

test.each([
  ['087eeb9', 'kept'],
  ['c2f5698', 'chosen'],
] as const)(
  '[O5] the years in %s/%s keep their budgets, also once they are stored',
  async (release, file) => {
    const { app, plans, budgets, chair, progress } = upgrade(release, file)
    for (const name of Object.keys(plans)) expect(await progress(name), name).toMatchObject(budgets[name])

    const job = storeMissingBaselines(app)
    job.start()
    await expect.poll(() => app.store.baselines.missing()).toEqual([])
    await job.close()
    // The field of the former choice is accepted, and changes nothing.
    const request = { kind: 'budget-set', amount: null, reread: file === 'kept' } as const
    await post(chair, plans.misread, request)

    // Without the texts.
    const later = new TestApp(undefined, app.snapshot())
    later.db.sqlite.exec("UPDATE frozen_texts SET canonical = '{}'")
    for (const name of Object.keys(plans))
      expect(await loadProgress(later.store, plans[name]), name).toMatchObject(budgets[name])
  },
)

test('[O5] a kept total survives an amendment and the closing of its year', async () => {
  const { plans, chair, progress } = upgrade()
  const tally = { ...UNANIMOUS, date: '2026-12-29' }
  const amendment = (await chair.send('POST', `/plans/${plans.stated}/amendment`)).as(PlanCreated).plan.id
  await adopt(chair, amendment, { tally })
  expect(await progress('stated')).toMatchObject({
    baseline: { current: amendment },
    budget: { planned: 50_000 },
  })
  await adopt(chair, (await createSummary(chair, { kind: 'year-end', plan: plans.stated })).id, { tally })
  expect((await progress('stated')).baseline.closed?.planned).toBe(50_000)
})

test('a plan without goals or items that is adopted now gets today’s reading', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan('2026年工会工作计划\n一、指导思想\n服务职工。\n二、经费\n去年总预算40000元。')
  await adopt(chair, plan)
  expect(await loadProgress(app.store, plan)).toMatchObject({
    baseline: { items: [], goals: [] },
    budget: { planned: null },
  })
})

const KEPT_ROWS = [
  [100, '100元×40人、更正：按原文应为4000元'],
  [3000, '3000元 含奖品'],
  [null, '经费：1万5、更正：按原文应为15000元'],
  [null, '经费：每人300元'],
  [2000, null],
]

test.each(['closed', 'misread'])(
  '[R14] the files of a year of 0.5 keep its figures, with the corrections as notes: %s',
  async (name) => {
    const { download } = upgrade()
    const [items, , work] = await readExcelFile(await download(name, { format: 'xlsx', total: true }))
    expect(items?.data.slice(1, 6).map((row) => [row[4], row[6]])).toEqual(KEPT_ROWS)
    expect(items?.data.join()).toContain('工作5100元），另有2项未计入')
    expect(work?.data.join()).toMatch(/预算5100元.*更正：按通过的原文算得21000元，另有2项未计入/u)

    const csv = parse<Record<string, string>>(await download(name, { format: 'csv' }), {
      bom: true,
      columns: true,
    })
    expect(csv.slice(1).map((row) => [Number(row['经费']) || null, row['备注'] || null])).toEqual(KEPT_ROWS)

    const [tasks] = await readExcelFile(await download(name, { format: 'xlsx', report: 'tasks' }))
    expect(tasks?.data.join()).toMatch(
      /慰问女职工.*,100,100元×40人；更正：按原文应为4000元.*5600.*不含目标的经费/u,
    )
    const wordsOf = async (materials: object): Promise<string> =>
      zipEntry(
        await download(name, { materials: { ...materials, today: '2026-12-29' } }),
        'word/document.xml',
      ).replaceAll(/<[^>]+>/gu, '')
    expect(await wordsOf({ kind: 'tasks' })).toMatch(/更正：按原文应为4000元.*5,600/u)
    expect(await wordsOf({ kind: 'binder' })).toMatch(/预算5100元.*更正：按通过的原文算得21000元/u)
  },
)

test('[R14] the files follow the chair’s choice, and the task table has the kept total', async () => {
  const [tasks] = await readExcelFile(await upgrade().download('stated', { format: 'xlsx', report: 'tasks' }))
  expect(
    tasks?.data
      .flat()
      .filter((cell) => typeof cell === 'number')
      .slice(-3),
  ).toEqual([10_000, 50_000, 40_000])

  const { download } = upgrade('c2f5698', 'chosen')
  const sheets = await readExcelFile(await download('misread', { format: 'xlsx' }))
  expect(sheets[0]?.data.slice(1, 6).map((row) => row[4])).toEqual([4000, null, 15_000, null, 2000])
  expect(JSON.stringify(sheets)).not.toContain('更正')
})

test('[O5] a year is stored at adoption, and an amendment is matched against the stored rows', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan(YEAR_PLAN)
  await adopt(chair, plan)
  expect(await app.store.baselines.missing()).toEqual([])
  // As if the reader of that day had made other keys.
  app.db.sqlite.exec(`UPDATE baselines SET baseline = replace(baseline, '"i0.', '"x0.')`)
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  await adopt(chair, amendment)
  const { current, items = [] } = (await loadProgress(app.store, plan))?.baseline ?? {}
  expect(current).toBe(amendment)
  expect(items.map(({ key }) => key.slice(0, 3))).toEqual(['x0.', 'x0.', 'x0.', 'x0.'])
})
