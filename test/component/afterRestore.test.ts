import { expect, test } from 'vitest'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { adopt, openBallot, post } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { reported, YEAR_PLAN } from '../harness/progress.ts'
import { ANCHOR, newId } from '../harness/testApp.ts'
import { backend, mountPath, NARROW } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'

const [OLD, NEW] = ['2026年工作计划', '2027年工作计划']

test('[J13] a report that has not returned is listed by its row and figures', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const plan = await backend().createPlan(YEAR_PLAN)
  await adopt(chair, plan)
  const { goals } = (await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline)
  const body = reported({ date: '2026-01-08', goal: goals[0]?.key, value: 20, spent: 7600 })
  const lost = { id: newId(), author: (await member.me()).user.id, at: 1, body }
  await chair.send('POST', `/plans/${plan}/lost-events`, { events: [lost] })
  const desk = await mountPath('/', { role: 'chair' })
  await desk.page.getByRole('button', { name: '查看', exact: true }).click()
  await desk.page
    .getByRole('listitem')
    .filter({ hasText: /兴趣小组.*数值：20 · 支出：7,600/u })
    .waitFor()
  await chair.send('POST', `/plans/${plan}/lost-events/review`, { events: [lost.id] })
})

test('[J13] after a restore, a member and the chair see what was kept', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const plan = await backend().createPlan(`${OLD}\n一、工作目标`)
  const event = await chair.comment(plan, '电话号码')
  const backup = backend().app.snapshot()
  const later = await backend().createPlan(`${NEW}\n一、备份之后的计划`)
  await post(chair, plan, { kind: 'erase', event })
  await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text: '主席的意见', internal: true })
  await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '委员的意见', internal: true })
  const { round, fingerprint } = await openBallot(chair, plan, [member])
  const voter = (await member.me()).user.id
  await post(member, plan, { kind: 'vote-cast', round, fingerprint, voter, choice: 'no', replaces: null })
  const phone = await mountPath(`/plan/${later}`, { role: 'member', ...NARROW })
  await phone.editor.block('备份之后的计划').waitFor()
  await phone.remount(`/plan/${plan}`)
  await phone.editor.block('工作目标').waitFor()
  await phone.text('反对').first().waitFor()
  await phone.remount('/')
  await phone.text(NEW).first().waitFor()

  await backend().restore(backup)
  for (const [language, missing, kept] of [
    ['en', `does not have “${NEW}”`, 'on this device: 4'],
    ['zh-Hant', `沒有《${NEW}》`, '有 4 筆紀錄'],
    ['zh-Hans', `没有《${NEW}》`, '有 4 条记录'],
  ] as const) {
    await phone.remount('/', language)
    await phone.text(missing).waitFor()
    await phone.text(kept).waitFor()
  }
  await phone.page.getByRole('button', { name: '查看', exact: true }).click()
  await phone.page.getByRole('listitem').filter({ hasText: '主席的意见' }).getByText('王敏').waitFor()
  expect(await violations(phone.page)).toEqual([])
  await phone.page.keyboard.press('Escape')
  await phone.remount(`/plan/${later}`)
  await phone.page.getByRole('alert').getByText(`没有《${NEW}》`).waitFor()
  await phone.button('重新上传').click()
  await phone.page.getByRole('alertdialog').getByRole('button', { name: '重新上传' }).click()
  await phone.text('主席和委员都可以修改').waitFor()
  await phone.status('saved').waitFor({ state: 'attached' })
  await expect.poll(() => phone.page.getByText(/没有《2027|恢复出的那一份/u).count()).toBe(0)
  expect(await storedText(later)).toContain('备份之后的计划')

  const desk = await mountPath('/', NARROW)
  for (const [language, notice] of [
    ['en', 'to review: 4'],
    ['zh-Hant', '少了 4 筆'],
    ['zh-Hans', '少了 4 条'],
  ] as const) {
    await desk.remount('/', language)
    await desk.text(notice).waitFor()
  }
  await desk.page.getByRole('button', { name: '查看', exact: true }).click()
  const rows = desk.page.getByRole('dialog').getByRole('listitem')
  await rows.filter({ hasText: '反对' }).getByText('来自李老师').waitFor()
  await rows.filter({ hasText: '电话号码' }).getByRole('button', { name: '再次清除' }).click()
  await desk.page.getByRole('alertdialog').getByRole('button', { name: '再次清除' }).click()
  await desk.text('少了 3 条').waitFor()
  expect(JSON.stringify((await chair.send('GET', `/plans/${plan}/events`)).body)).not.toContain('电话号码')
  await desk.button('已核对，不再提示').click()
  await desk.text('请主席核对').waitFor({ state: 'detached' })
})
