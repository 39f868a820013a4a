import { expect, test } from 'vitest'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { adopt, identify, openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { createSummary } from '../harness/createSummary.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { backend, mountPath, PHONE } from './harness/mount.ts'

test('[soak][V9][V11] the chair confirms an unlikely date, corrects a tally that then fails, and starts a new draft', async () => {
  const id = await backend().createPlan(YEAR_PLAN)
  await adopt(await backend().user('chair'), id)
  const plan = await mountPath(`/plan/${id}`)
  const { form, shell } = plan.adoption
  await shell.startStep('更正会议结果')
  await form.field('会议日期').fill('2016-01-08')
  await form.setCounts({ 同意: 2, 反对: 3 })
  await form.field('更正原因').fill('同意和反对写反了')
  await form.shows('原“通过”将标为无效')
  await form.click('确认更正')
  await form.shows('确实是2016年1月8日吗')
  await expectAccessible(form)
  await form.checkbox('日期没错').check()
  await form.submit()
  await plan.shows(/同意票原记“5”，更正为“2”.*写反了/u)
  await expectAccessible(plan)
  await shell.startStep('重新起草')
  await form.submit()
  await plan.shows('主席和委员都可以修改')
  await plan.remount('/')
  await plan.shows('通过无效')
})

test('[V10] the open page asks the chair for another teller as soon as one is removed', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const teller = await identify(await backend().user('delegate'))
  const id = await backend().createPlan(YEAR_PLAN)
  await openBallot(chair, id, [], {
    method: 'meeting',
    eligible: 5,
    rule: PRESETS.congress.rule,
    tellers: [teller],
  })
  const plan = await mountPath(`/plan/${id}`, { ...PHONE, dark: true })
  const { form, shell } = plan.adoption
  await plan.shows('等待录入票数')
  await chair.send('DELETE', `/members/${teller.id}`)
  await shell.stageBar.button('更换监票人', { exact: true }).click()
  await form.shows((await identify(member)).name)
  await expectAccessible(form)
  await form.submit()
  await expect.poll(() => shell.nextStep.innerText()).toBe('录入票数')
})

test('[V9] a report refused by a closed year is sent again once the chair has reopened it', async () => {
  const chair = await backend().user('chair')
  const id = await backend().createPlan(YEAR_PLAN.replace('2026', '2024'))
  await adopt(chair, id)
  const plan = await mountPath(`/plan/${id}/progress`)
  const { progress, adoption } = plan
  await progress.row('健步走').click()
  await plan.tab.setOffline(true)
  await progress.form.note.fill('环湖一周')
  await progress.form.submit()
  await adopt(chair, (await createSummary(chair, { kind: 'year-end', plan: id })).id)
  await plan.tab.setOffline(false)
  await progress.button('修改后重发').waitFor()
  await adoption.shell.startStep('重新开放本年度')
  await adoption.form.field('更正原因').fill('还有一项没填')
  await adoption.form.submit()
  await progress.click('修改后重发')
  await expect.poll(() => progress.form.note.inputValue()).toBe('环湖一周')
  await progress.form.submit()
  await progress.card('1 / 7 项').waitFor()
  await expect.poll(() => progress.button('修改后重发').count()).toBe(0)
})
