import { parse } from 'csv-parse/sync'
import readExcelFile from 'read-excel-file/node'
import { describe, expect, test } from 'vitest'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { type AdoptedVersion, buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, post, UNANIMOUS } from '../../../../harness/adoption.ts'
import { createSummary } from '../../../../harness/createSummary.ts'
import { zipEntry } from '../../../../harness/exporting.ts'
import { progressOf } from '../../../../harness/progress.ts'
import { type Release, releasedFile, releasedJson } from '../../../../harness/released.ts'
import { TestApp, Visitor } from '../../../../harness/testApp.ts'

type Year = { version: AdoptedVersion; planned: number | null }

/** The years that a release adopted while it was the latest. */
function yearsOf(release: Release): Record<string, Year> {
  const frozenAt = Date.UTC(2026, 11, release === 'b4ee23c' ? 29 : 28, 12)
  const years: Record<string, Year> = releasedJson(release, 'budgets.json')
  for (const { version } of Object.values(years)) version.frozenAt = frozenAt
  return years
}

function figuresOf(version: AdoptedVersion) {
  const { baseline, budget } = progressOf(buildBaseline(version), [])
  const items = baseline.items.map(({ key, budget: own }) => ({ key, budget: own }))
  return { planned: budget.planned, basis: budget.basis, currency: baseline.currency, items }
}

describe.each(['a793e3d', 'e98e80d', '087eeb9', 'b4ee23c'] as const)('%s', (release) => {
  test('[O5] an adopted year keeps the budgets that the release gave it', () => {
    for (const [name, { version, ...released }] of Object.entries(yearsOf(release)))
      expect(figuresOf(version), name).toEqual(released)
  })
})

test('[O5] a text that 0.5 or 0.6 may have frozen keeps 0.6’s figure, and the chair is offered 0.5’s', () => {
  const { version } = yearsOf('b4ee23c')['no goals or items'] ?? expect.unreachable()
  const baseline = buildBaseline(version)
  expect(progressOf(baseline, [])).toMatchObject({
    budget: { planned: null },
    budgetReadings: { reread: { planned: 50_000 } },
  })
  const chosen = progressOf(baseline, [{ kind: 'budget-set', amount: null, reread: true }])
  expect(chosen.budget.planned).toBe(50_000)
})

test('[O5] a year without entries is of 0.5 if 0.5 froze its amendment', () => {
  const { version } = yearsOf('b4ee23c')['no goals or items'] ?? expect.unreachable()
  const stated = Object.values(yearsOf('087eeb9')).find(
    ({ planned, version: { frozen } }) => planned === 50_000 && frozen.plan.monthly.length > 0,
  )
  expect(buildBaseline(version, stated?.version ?? expect.unreachable()).budget).toBe(50_000)
})

test('[R14] the chair is offered another figure exactly where today’s reading differs', () => {
  const today = yearsOf('b4ee23c')
  for (const [name, { version, planned }] of Object.entries(yearsOf('087eeb9'))) {
    const baseline = buildBaseline(version)
    const chosen = progressOf(baseline, [{ kind: 'budget-set', amount: null, reread: true }])
    const { budgetReadings } = progressOf(baseline, [])
    expect(budgetReadings?.reread.planned, name).toBe(budgetReadings ? chosen.budget.planned : undefined)
    if (budgetReadings === null) expect(chosen.budget.planned, name).toBe(planned)
    // Release 0.6 froze these two totals as the amounts of further items.
    if (!name.includes('共计') && !name.includes('governors'))
      expect(chosen.budget.planned, name).toBe(today[name]?.planned)
  }
})

function upgrade() {
  const expected = releasedJson('087eeb9', 'kept.json')
  const app = new TestApp(undefined, releasedFile('087eeb9', 'kept.sqlite'))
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
  return { plans: expected.plans, budgets: expected.budgets, chair, member: as('member'), progress, download }
}

test('[O5] the years of 0.5 keep their budgets until the chair takes today’s reading', async () => {
  const { plans, budgets, chair, member, progress } = upgrade()
  for (const name of Object.keys(plans)) expect(await progress(name), name).toMatchObject(budgets[name])

  const take = { kind: 'budget-set', amount: null, reread: true } as const
  await expect(post(member, plans.misread, take)).rejects.toThrow('not-allowed')
  await expect(post(chair, plans.closed, take)).rejects.toThrow('year-closed')
  await post(chair, plans.misread, take)
  // A program of an earlier release knows only the amount.
  await post(chair, plans.misread, { kind: 'budget-set', amount: null })
  const { budget, rows } = await progress('misread')
  expect(budget.planned).toBe(21_000)
  expect(rows.map((row) => row.budget)).toEqual([4000, null, 15_000, null, 2000, null])

  await post(chair, plans.misread, { ...take, reread: false })
  expect(await progress('misread')).toMatchObject(budgets.misread)
})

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
    budgetReadings: null,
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
  const { plans, chair, download } = upgrade()
  const [tasks] = await readExcelFile(await download('stated', { format: 'xlsx', report: 'tasks' }))
  expect(
    tasks?.data
      .flat()
      .filter((cell) => typeof cell === 'number')
      .slice(-3),
  ).toEqual([10_000, 50_000, 40_000])

  await post(chair, plans.misread, { kind: 'budget-set', amount: null, reread: true })
  const sheets = await readExcelFile(await download('misread', { format: 'xlsx' }))
  expect(sheets[0]?.data.slice(1, 6).map((row) => row[4])).toEqual([4000, null, 15_000, null, 2000])
  expect(JSON.stringify(sheets)).not.toContain('更正')
})
