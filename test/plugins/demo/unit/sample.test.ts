import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createChairLink } from '../../../../server/cli/chairLink.ts'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { createSample, SampleStage } from '../../../../server/plugins/demo/sample/sample.ts'
import { PLUGINS } from '../../../../server/plugins/index.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { monthlyDigest } from '#shared/plugins/year/progress/digest.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { gongni, gongniWith } from '../../../harness/command.ts'
import { testId } from '../../../harness/ids.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { TestApp } from '../../../harness/testApp.ts'

test.each(SampleStage.options)('the sample reaches the stage %s', async (stage) => {
  const { store, clock } = new TestApp()
  const { committee, plan } = await createSample({ store, plugins: PLUGINS, now: () => clock }, stage)
  expect(await store.plans.find(plan)).toMatchObject({ committee, stage })
  const { goals, monthly } = (await store.texts.read(plan, undefined, renderPlan)).plan
  expect(goals.map(({ value }) => value)).toEqual([2, 95, 20])
  expect(monthly.flatMap(({ months }) => months)).toEqual([3, 3, 5, 7, 9, 12])
})

const ownPlan = (title: string) =>
  readSource(`${title}\n一、月程安排\n三月份：\n1、举办棋类比赛。\n十二月份：\n1、走访困难职工。`, testId)

test.each(SampleStage.options)('a plan of the user’s reaches the stage %s', async (stage) => {
  const { store, clock } = new TestApp()
  const { plan } = await createSample(
    { store, plugins: PLUGINS, now: () => clock },
    stage,
    ownPlan('工会工作计划'),
  )
  expect(await store.plans.find(plan)).toMatchObject({ stage })
})

test.each([
  ['2009年工会工作计划', '2009-03-16'],
  ['2027年工会工作计划', '2027-03-16'],
  ['工会工作计划', '2025-03-16'],
])('%s is reported on in its year, and no event is from the future', async (title, first) => {
  const { store, clock } = new TestApp()
  const { plan } = await createSample({ store, plugins: PLUGINS, now: () => clock }, 'closed', ownPlan(title))
  const reports = (await loadProgress(store, plan))?.reports ?? []
  expect(reports[0]?.date).toBe(first)
  expect(Math.max(...reports.map(({ at }) => at ?? Infinity))).toBeLessThanOrEqual(clock)
})

test.each([undefined, ownPlan('2025年工会工作计划')])(
  'whatever shows invented reports says so (%#)',
  async (own) => {
    const { store, clock } = new TestApp()
    const { plan } = await createSample({ store, plugins: PLUGINS, now: () => clock }, 'closed', own)
    const progress = (await loadProgress(store, plan)) ?? expect.fail('no progress')
    const { blocks } = draftSummary(progress, 'year-end', '2025-12-31')
    expect(blocks.filter(({ text }) => text.includes('虚构'))).toEqual([blocks[1]])
    expect(monthlyDigest(progress.baseline, progress.state, '2025-03')).toContain('虚构')
    expect(progressTables(progress)[0]?.summary.join()).toContain('虚构')
  },
)

test('in an English terminal the chair has an English name', async () => {
  const [file, data] = [join(tempFolder(), 'plan.txt'), join(tempFolder(), 'data')]
  writeFileSync(file, 'Oakfield PTA plan for 2027\n1. Calendar\nJune: Summer fair. Owner: Tom\n')
  await gongniWith({ GONGNI_LANG: 'en' }, 'sample', '--from', file, '--data', data)
  const { out } = await gongni('committee', 'list', '--data', data)
  expect(out).toContain('Lin Xiaolan')
  expect(out).not.toMatch(/\p{Script=Han}/u)
})

test('the released names still find the English sample’s people, as owners and in commands', async () => {
  const { store, clock } = new TestApp()
  const services = { store, plugins: PLUGINS, now: () => clock }
  const { committee, plan } = await createSample(services, 'closed', undefined, 'en')
  const members = await store.members.list(committee)
  const names = [await store.committees.nameOf(committee), ...members.map(({ name }) => name)]
  expect(names.join()).not.toMatch(/\p{Script=Han}/u)
  expect(await createChairLink(store, '', committee, { name: '林晓岚' })).toContain('Lin Xiaolan')
  const owner = members.find(({ name }) => name === 'Zhou Mingyuan') ?? expect.fail('no such member')
  expect(JSON.stringify((await loadProgress(store, plan))?.rows.map(({ owners }) => owners))).toContain(
    owner.id,
  )
})

test('a file that cannot be read creates nothing', async () => {
  const [file, data] = [join(tempFolder(), 'plan.docx'), join(tempFolder(), 'data')]
  writeFileSync(file, 'PK\x03\x04 cut short')
  const { code, out, err } = await gongni('sample', '--from', file, '--data', data)
  expect([code, out, existsSync(data)]).toEqual([1, '', false])
  expect(err).toContain(file)
})
