import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { isReachable } from '../pages/controls.ts'
import { backend, mount, type MountedPlan, type MountOptions, NARROW } from './harness/mount.ts'
import { asChair, changeRole, memberPath, storedText } from './harness/setup.ts'

const PLAN = '2026年工作计划\n一、月程安排\n十月份：\n教工书画展\n十一月份：\n羽毛球比赛'
const EDITED = '教工书画展（离线写的）'

/** A member's page, offline and with one unsynced edit. */
async function editOffline(options: MountOptions = {}): Promise<MountedPlan> {
  const plan = await mount(PLAN, { ...options, role: 'member' })
  await plan.tab.setOffline(true)
  await plan.append('教工书画展', '（离线写的）')
  await plan.sync.says('离线·待同步 1 处')
  return plan
}

test('[L3] after a demotion, offline edits are set aside, and can be applied once the role is back', async () => {
  const plan = await editOffline()
  const { setAsideEdits } = plan
  await changeRole('member', 'delegate')
  await plan.tab.setOffline(false)
  await setAsideEdits.counting(1).click()
  await setAsideEdits.shows(EDITED)
  await expect.poll(() => setAsideEdits.button('采用我的').count()).toBe(0)
  await plan.readOnlyText.waitFor()
  await expectAccessible(setAsideEdits)

  await changeRole('member', 'member')
  await setAsideEdits.click('采用我的')
  await setAsideEdits.closed()
  await plan.append(EDITED, '又能写了')
  await expect.poll(() => storedText(plan.id)).toContain(`${EDITED}又能写了`)
  await plan.sync.says('已保存')
})

test('[L3] after a freeze, offline edits are set aside, also across a restart, and can be discarded', async () => {
  const plan = await editOffline()
  const { setAsideEdits, confirmation } = plan
  const chair = await backend().user('chair')
  await openBallot(chair, PlanId.parse(plan.id), [chair])
  await plan.tab.setOffline(false)
  await setAsideEdits.counting(1).waitFor()
  await expect.poll(() => plan.editor.content()).not.toContain(EDITED)
  await plan.sync.says('已保存')

  await plan.remount()
  await setAsideEdits.counting(1).click()
  await setAsideEdits.shows('正在表决或已经通过')
  await setAsideEdits.click('丢弃')
  await confirmation.close()
  await setAsideEdits.counting(1).waitFor()
  await setAsideEdits.click('丢弃')
  await confirmation.submit()
  await setAsideEdits.trigger.waitFor({ state: 'detached' })
  expect(await storedText(plan.id)).not.toContain(EDITED)
})

test('[P3][L2] a member who was removed while offline can export the unsynced text', async () => {
  const plan = await editOffline()
  const { id } = plan
  await asChair('DELETE', await memberPath('member'))
  await plan.tab.setOffline(false)
  await plan.remount('/')
  await plan.shows('李老师在这台设备上还有未同步的修改')
  await expectAccessible(plan)
  expect(await plan.sync.exportUnsynced()).toContain(EDITED)
  expect(await storedText(id)).not.toContain(EDITED)
})

test('[P3] a plan deleted during offline editing becomes read-only, says so and offers the text', async () => {
  const plan = await editOffline(NARROW)
  const expectWarning = async () => {
    await expect.poll(() => isReachable(plan.sync.warning('已删除这份计划'))).toBe(true)
    await plan.readOnlyText.waitFor()
    expect(await plan.sync.exportUnsynced()).toContain(EDITED)
  }
  await asChair('DELETE', `/plans/${plan.id}`)
  await plan.tab.setOffline(false)
  await expectWarning()
  await expectAccessible(plan)
  await plan.comments.open()
  await plan.shows('还没有意见')
  await expect.poll(() => plan.text('已定稿').count()).toBe(0)

  await plan.remount()
  await expectWarning()
  await plan.tab.setOffline(true)
  await plan.remount()
  await expectWarning()
  await plan.remount('/')
  await plan.shows('待同步 1 处')
  await plan.tab.setOffline(false)
  await plan.shows('已被删除，您的修改还在本机')
})

test('[L7] an offline edit in a block that a colleague deleted becomes a conflict, and can be put back', async () => {
  const plan = await editOffline()
  const { conflicts } = plan
  const colleague = await plan.openAs('chair')
  await colleague.editor.clickEnd('教工书画展')
  await colleague.press('Alt+Enter')
  await colleague.blockMenu.item('删除').click()
  await expect.poll(() => storedText(plan.id)).not.toContain('教工书画展')
  await plan.tab.setOffline(false)
  await conflicts.summary('需要确认').click()
  await conflicts.shows(EDITED)
  await conflicts.shows('（已删除）')
  await expectAccessible(conflicts)
  await conflicts.button('恢复这处').click()
  await conflicts.closed()
  await expect.poll(() => colleague.editor.monthlyItems()).toMatchObject([{ months: '10', text: EDITED }, {}])
  await expect.poll(() => plan.editor.lines()).toEqual(await colleague.editor.lines())

  await plan.editor.clickEnd(EDITED)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => storedText(plan.id)).not.toContain(EDITED)
  await colleague.conflicts.markers.waitFor()
  await plan.press('ControlOrMeta+y')
  await expect.poll(() => storedText(plan.id)).toContain(EDITED)
  await colleague.conflicts.markers.waitFor({ state: 'detached' })
})

test('[T4][L7] an offline edit and field follow an item that a colleague moved to another month', async () => {
  const plan = await mount(
    '2026年工作计划\n一、月程安排\n三月份：\n1、每周检查食堂\n2、春游\n五月份：\n1、体检',
    { ...NARROW, role: 'member' },
  )
  const colleague = await plan.openAs('chair')
  await plan.tab.setOffline(true)
  await plan.openFields('每周')
  await plan.correction.correct('recurrence', '每月')
  await plan.editor.readings('每月').waitFor()
  await plan.replace('每月检查食堂', '', '和宿舍')
  await plan.editor.block('和宿舍').waitFor()
  await colleague.table.openPanel()
  await colleague.table.row('检查食堂').checkbox.click()
  await colleague.table.setSelected('month', '5月')
  await expect.poll(() => storedText(plan.id)).toMatch(/体检.*检查食堂/su)

  await plan.tab.setOffline(false)
  for (const { editor } of [plan, colleague]) {
    await expect
      .poll(async () => (await editor.lines()).slice(2))
      .toEqual(['春游', '体检', '每月检查食堂和宿舍'])
    await expect
      .poll(async () => (await editor.monthlyItems()).map(({ months }) => months))
      .toEqual(['3', '5', '5'])
    await editor.items('检查食堂和宿舍').filter({ hasText: '每月' }).waitFor()
  }
  await expect.poll(() => plan.conflicts.markers.count()).toBe(0)
  expect(await storedText(plan.id)).toMatch(
    /<monthlyitem id="[^"]+" monthHeading="三月份：\n" months="3">春游/u,
  )
})
