import { renderSVG } from 'uqr'
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { Me } from '#shared/wire/api.ts'
import { openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { Visitor } from '../harness/testApp.ts'
import { isReachable } from '../pages/controls.ts'
import { MeetingMode } from '../pages/meetingMode.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, mountPath, PHONE } from './harness/mount.ts'
import { asChair, intercept, storedText } from './harness/setup.ts'

const ROWS = Array.from({ length: 20 }, (_, index) => `| 第${index + 1}项活动 | 100元 |`)
const PLAN = [
  '青杨路小学工会2026年工作计划\n一、经费\n| 项目 | 金额 |\n| --- | --- |',
  ...ROWS,
  '二、工作目标\n1、新建兴趣小组6个。',
].join('\n')
const PROJECTOR = { width: 1024, height: 768 }
const ADDRESS = 'http://192.168.1.8:9200'

test('the room reads to the end, decides a suggestion, freezes, votes by phone and sees the result last', async () => {
  await backend().user('delegate')
  const plan = await mount(PLAN, PROJECTOR)
  await commentOn(plan.id, '6个', '可以更多', '8个')
  const me = Me.parse(await asChair('GET', '/me'))
  await intercept(plan.page, /\/api\/me\b/u, (route) =>
    route.fulfill({ json: { ...me, url: ADDRESS, shareable: true } }),
  )
  await plan.remount(`/plan/${plan.id}/meeting`)
  const room = new MeetingMode(plan.page)
  await room.shows('1 / 3')

  await plan.press('Space')
  await room.shows('本节未完')
  for (let presses = 0; !(await room.isInView('第20项活动')); presses++) {
    expect(presses).toBeLessThan(5)
    await plan.press('PageDown')
  }
  await expect.poll(() => room.position.innerText()).toBe('2 / 3')
  await plan.press('End')
  await plan.press('PageUp')
  await expect.poll(() => room.isInView('第20项活动')).toBe(true)
  await plan.press('ArrowRight')
  await expect.poll(() => room.slide.locator('s, u').allInnerTexts()).toEqual(['6个', '8个'])
  await expectAccessible(room)
  await room.side.click('采纳')
  await room.shows('兴趣小组8个')
  await expect.poll(() => storedText(plan.id)).toContain('兴趣小组8个')

  await room.click('提交表决')
  await room.form.shows('定稿前检查')
  await room.form.radio('教代会').check()
  await room.form.click('锁定正文，开始投票')
  await room.shows('青杨路小学教职工代表大会')
  const source = decodeURIComponent((await room.qrCode.getAttribute('src')) ?? '')
  expect(source).toContain(renderSVG(`${ADDRESS}/plan/${plan.id}`, { border: 2 }))

  const phone = await mountPath(`/plan/${plan.id}`, { ...PHONE, role: 'delegate' })
  await phone.adoption.vote('同意')
  await room.click('投票')
  await room.form.click('同意')
  await room.side.shows('2 / 3 已投')
  await expectAccessible(room)
  await room.click('宣布结果')
  await room.form.shows('还有 1 人未投票')
  await expect.poll(() => plan.text(/同意\s*\d|\d\s*人?同意/u).count()).toBe(0)
  await room.form.click('结束投票并宣布')
  await room.side.heading('已通过').waitFor()
  await room.side.shows('同意2票，反对0票')
  await plan.press('Escape')
  await room.root.waitFor({ state: 'detached' })
  expect(new URL(plan.page.url()).pathname).toBe(`/plan/${plan.id}`)
})

test('[soak] where phones cannot connect, the room is told so, counts paper ballots and sees a failure', async () => {
  const voters = [await backend().user('chair'), await backend().user('member')] as const
  const id = PlanId.parse(await backend().createPlan(PLAN))
  await openBallot(voters[0], id, voters)
  await new Visitor(backend().app).send('POST', '/join-requests', { name: '李老师' })
  const plan = await mountPath(`/plan/${id}/meeting`, { ...PROJECTOR, dark: true })
  const room = new MeetingMode(plan.page)
  await room.side.shows('手机打不开')
  await expect.poll(() => room.qrCode.count()).toBe(0)
  await room.side.shows('1 人申请进入')
  await expect.poll(() => room.text('核对码').filter({ visible: true }).count()).toBe(0)
  await expect.poll(() => isReachable(room.button('撤回表决'))).toBe(true)
  await room.click('撤回表决')
  await room.form.click('撤回表决')

  await room.click('提交表决')
  await room.form.radio('纸质表决票').check()
  await room.form.click('锁定正文')
  await room.side.shows('请填写表决票')
  await room.click('录入票数')
  await plan.adoption.form.setCounts({ 实到: 2, 同意: 1, 反对: 1 })
  await room.form.field('监票人').fill('赵老师')
  await room.form.click('登记为未通过')
  await room.side.heading('同意票不足，未通过').waitFor()
  await expectAccessible(room)
  await room.click('继续审议')
  await room.button('提交表决').waitFor()
})
