import { expect, test } from 'vitest'
import { createSample, SampleStage } from '../../../server/sample/sample.ts'
import { renderPlan } from '../../../shared/render/render.ts'
import { TestApp } from '../../harness/testApp.ts'

test.each(SampleStage.options)('the sample reaches the stage %s', async (stage) => {
  const { store, clock } = new TestApp()
  const { committee, plan } = await createSample({ store, now: () => clock }, stage)
  expect(await store.plans.find(plan)).toMatchObject({ committee, stage })
  const { goals, monthly } = (await store.texts.read(plan, undefined, renderPlan)).plan
  expect(goals.map(({ value }) => value)).toEqual([2, 95, 20])
  expect(monthly.flatMap(({ months }) => months)).toEqual([3, 3, 5, 7, 9, 12])
})
