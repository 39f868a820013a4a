import { expect, test } from 'vitest'
import { backend, mount } from './harness/mount.ts'
import { startConsultation } from './harness/setup.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。'

test('[J11] an internal thread offers only writers to mention, needs no answer, and is named in the last look', async () => {
  await Promise.all([backend().user('member'), backend().user('delegate')])
  const plan = await mount(PLAN)
  const { comments, adoption } = plan
  await comments.start('工会组织')
  await comments.draft.pressSequentially('@')
  await comments.mention('李老师').waitFor()
  // Every name is offered until the roles have loaded.
  await comments.mention('王代表').waitFor({ state: 'detached' })
  await comments.mention('李老师').click()
  await comments.click('发表')
  await comments.thread('李老师').shows('内部')

  await startConsultation(plan.id)
  await plan.shell.phase.filter({ hasText: '征求意见' }).waitFor()
  await comments.button('未解决 1').waitFor()
  await adoption.openForm()
  await adoption.form.shows('还有 1 条内部意见或建议没有处理')
  expect(await adoption.form.root.getByRole('img', { name: '须先处理' }).count()).toBe(0)
})
