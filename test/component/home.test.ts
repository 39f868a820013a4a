import { expect, test } from 'vitest'
import { createConflict } from '#shared/text/merge/merging/conflict.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt, openBallot, post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { isReachable } from '../pages/controls.ts'
import { Screen } from '../pages/screen.ts'
import { backend, mount, mountPath, NARROW, PHONE } from './harness/mount.ts'
import { asChair } from './harness/setup.ts'

const TITLE = '山茶小学工会2026年工作计划'
const SCREENS = [
  { screen: 'desktop', options: {} },
  { screen: 'phone', options: { ...PHONE, height: 664 } },
]

test.each(SCREENS)(
  '[variant %$] $screen: plans are copied, deleted together and restored',
  async ({ options }) => {
    await backend().createPlan(TITLE)
    const app = await mountPath('/', options)
    const { home } = app
    await home.copyPlan(TITLE)
    await home.selectPlans('山茶')
    await expectAccessible(home)
    await home.deleteSelected()
    await home.shows('已将 2 份计划移到回收站')
    await expect.poll(() => app.focusedText()).toBe('全部文档')
    await app.remount('/')
    await home.restorePlan(TITLE)
    await expectAccessible(home.trash)
    await home.trash.close()
    await expect.poll(() => home.planTitles.allInnerTexts()).toEqual([TITLE])
  },
)

test('the chair erases a comment in the trash, and empties it', async () => {
  const plan = await backend().createPlan(TITLE)
  await (await backend().user('member')).comment(plan, '有事打分机8021')
  await asChair('DELETE', `/plans/${plan}`)
  const { home, confirmation, page } = await mountPath('/', PHONE)
  await home.click('回收站')
  await home.trash.click('清除隐私内容')
  const list = new Screen(page.getByRole('dialog', { name: '清除隐私内容' }))
  await list.shows('有事打分机8021')
  await list.click('清除')
  await confirmation.submit()
  await list.shows('没有你可以清除的内容')
  await page.keyboard.press('Escape')
  await list.root.waitFor({ state: 'detached' })
  await home.trash.click('清空回收站')
  await confirmation.submit()
  await home.trash.shows('回收站是空的')
})

test.each(SCREENS)(
  '[variant %$] $screen: a search hit opens at its words or its comment',
  async ({ options }) => {
    const plan = await backend().createPlan(
      `${TITLE}\n${'认真做好日常工作。\n'.repeat(50)}组织教师到山茶公园散步。`,
    )
    await (await backend().user('member')).comment(plan, '去山茶公园太远了')
    const app = await mountPath('/', options)
    const { home } = app
    await home.searchBox.fill('山茶公园')
    await home.shows('找到 1 份计划')
    await expectAccessible(home)
    await home.hyperlink('散步').click()
    await expect.poll(() => isReachable(app.editor.block('散步'))).toBe(true)
    await expect.poll(() => app.highlighted()).toBe('山茶公园')
    await app.page.goBack()
    await home.hyperlink('太远了').click()
    await app.comments.thread().shows('太远了')
  },
)

test('unsynced work is searched and copied offline, and survives deleting and restoring its plan', async () => {
  await backend().createPlan('这台设备没有打开过的夜宵安排')
  const app = await mount(`${TITLE}\n办好职工食堂`)
  const { home, id: plan } = app
  await app.tab.setOffline(true)
  await app.append('职工食堂', '并供应夜宵')
  await app.sync.says(/待同步 1 处/u)
  await app.comments.add('职工', '夜宵几点开始')
  await app.comments.threads.waitFor()
  await app.remount('/')
  await home.searchBox.fill('夜宵')
  await home.shows('只搜索了本机')
  await expect
    .poll(() => home.searchHits.allInnerTexts())
    .toEqual(['办好职工食堂并供应夜宵', '意见 夜宵几点开始'])
  await home.searchBox.clear()
  await home.copyPlan(TITLE)

  await asChair('DELETE', `/plans/${plan}`)
  await app.tab.setOffline(false)
  await app.remount()
  await home.shows('已被删除，您的修改还在本机')
  // Opening it marks the local copy as deleted.
  await home.openPlan('已被删除')
  await app.sync.refusedNote.waitFor()
  await app.page.goBack()
  await home.restorePlan(TITLE)
  await home.trash.close()
  await expect
    .poll(() => asChair('POST', '/search', { query: '山茶 夜宵' }))
    .toMatchObject({
      plans: [
        { plan, total: 3 },
        { title: `${TITLE}（副本）`, total: 2 },
      ],
    })
  await home.openPlan(`${TITLE}（副本）`)
  await app.ready()
  await expect.poll(() => app.editor.lines()).toEqual([`${TITLE}（副本）`, '办好职工食堂并供应夜宵'])
})

test('each item of 等我处理 leads to its place, and a reply is removed once it is read', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const [plan, ballot] = [await chair.plan(SCHOOL_YEAR), await chair.plan()]
  await openBallot(chair, ballot, [chair, member])
  const { id: thread } = await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '经费不够' })
  await post(chair, plan, { kind: 'reply', thread, text: '<b>已追加</b>' })
  const conflict = createConflict({ kind: 'text', base: '6个', ours: '7个', theirs: '8个' })
  await post(member, plan, { kind: 'conflict-opened', conflict, theirsBy: [] })

  const app = await mountPath('/', { ...NARROW, role: 'member' })
  const { inbox } = app.home
  await expect.poll(() => inbox.filter({ hasText: '请投票' }).getAttribute('href')).toBe(`/plan/${ballot}`)
  await expectAccessible(app, { inBothSchemes: true })
  await inbox.filter({ hasText: '1 处同时修改' }).click()
  await app.conflicts.shows('7个')
  await app.page.goBack()
  await inbox.filter({ hasText: '王敏回复了您：<b>已追加</b>' }).click()
  await app.comments.thread('已追加').root.waitFor()
  // A card counts as read only after a frame has shown it.
  await expect.poll(() => app.page.evaluate(() => Object.values(localStorage).join())).toContain(thread)
  await app.page.goBack()
  await expect.poll(() => inbox.count()).toBe(2)
})

test('[soak] a first start leads with importing, also beside the sample; then with the plan and its next step', async () => {
  const app = await mountPath('/')
  const { home } = app
  await home.button('先看看示例').waitFor()
  await expect.poll(() => home.heading('全部文档').count()).toBe(0)
  await expectAccessible(home)
  await home.click('先看看示例')
  await app.ready()
  await app.remount('/')
  await home.planTitles.waitFor()
  await expect.poll(() => home.current.root.count()).toBe(0)
  await home.click('导入去年的计划')
  await app.importDialog.textbox.waitFor()

  for (const [text, label, step] of [
    ['', '导入已有的计划', 'import'],
    ['2019年工作计划\n办好职工食堂', '起草下一年度计划', 'nextYear'],
    ['工作计划\n办好职工食堂', '征求意见', 'consult'],
  ] as const) {
    const plan = await backend().createPlan(text)
    await app.remount('/')
    await expect
      .poll(() => home.current.hyperlink(label).getAttribute('href'))
      .toBe(`/plan/${plan}?step=${step}`)
  }
})

test('[soak] a plan in force shows its progress, and its due work hides the note that nothing waits', async () => {
  const chair = await backend().user('chair')
  await adopt(chair, await chair.plan(`${TITLE}\n一、月程安排\n一月份：\n1、走访退休教师`))
  const { home } = await mountPath('/')
  await home.shows('已完成0项，还有1项未填报')
  await home.button('走访退休教师').waitFor()
  await expect.poll(() => home.text('没有等您处理的事').isVisible()).toBe(false)
  await expectAccessible(home, { inBothSchemes: true })
})

test('[soak] the page of a missing plan offers the languages and a way home', async () => {
  const app = await mountPath(`/plan/${'x'.repeat(22)}`, NARROW)
  await app.heading('打不开这份计划').waitFor()
  await expectAccessible(app)
  await app.entry.setLanguage('English')
  await expect.poll(() => app.page.title()).toBe('Gongni')
  await app.click('Home')
  await app.heading('Plans').waitFor()
})
