/** What surrounds the rows of 任务表: its head, the panels, and the ways into it. */
import { expect, test } from 'vitest'
import { violationsInBoth } from '../harness/axe.ts'
import { boxOf, controlsOnScreen, hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { mount, PHONE } from './harness/mount.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'

const LAPTOP = { width: 1366, height: 768 }
const LANGUAGES = ['zh-Hans', 'zh-Hant', 'en'] as const

/** It has questions, uncounted sums, a likely owner, rows without one, and findings of other kinds. */
const OWN_WORDS = `青杨路小学工会2027年工作计划
一、工作目标
1、新教师入会率达到100%。
2、6月底前建成职工书屋1间，周敏负责。
二、月度安排
三月份：
1、植树（负责人：周敏；经费：1200元）
2、庆“三八”读书会，请周敏准备书目
3、召开职工大会
四月份：
1、春游（经费：6000元）
2、羽毛球赛，报名费50元
3、评选先进班组
五月份：
1、趣味运动会（经费：4000元）
2、走访困难职工
九月份：
1、教师节座谈
2、新会员入会仪式
十月份：
1、重阳登高
2、体检（经费：300元/人）
三、经费
全年总预算20000元。
节日慰问品12000元，活动室器材3000元。
另有上级补助5000元。`

test.each(LANGUAGES)(
  '[variant %$] the head is one line with one count beside a panel, and two on a phone: %s',
  async (language) => {
    const plan = await mountTable(OWN_WORDS, { ...LAPTOP, language })
    await plan.check.open()
    await plan.check.quote('入会率').first().waitFor()
    const phone = await plan.openAs('member', { ...PHONE, language })
    await phone.table.openTab()
    for (const { table } of [plan, phone]) {
      const line = await boxOf(table.viewButton)
      for (const part of [table.count, table.otherCounts, ...(table === plan.table ? [table.total] : [])]) {
        const { y, bottom } = await boxOf(part)
        expect(y).toBeGreaterThanOrEqual(line.y - 1)
        expect(bottom).toBeLessThanOrEqual(line.bottom + 1)
      }
      expect(await table.head.locator('.text-warn').count()).toBe(1)
      expect(await table.overflow()).toBe(0)
    }
  },
)

test.each(['check', 'comments'] as const)(
  '[variant %$] with the panel %s, the screen shows at most 31 controls outside the table’s rows',
  async (name) => {
    const plan = await mountTable(OWN_WORDS, LAPTOP)
    for (const quote of ['植树', '春游', '运动会', '重阳登高']) await commentOn(plan.id, quote, '请提前通知')
    await plan.table.row('重阳登高').button('1条意见').waitFor()
    await plan[name].open()
    await plan.panel
      .text(name === 'check' ? '所列经费' : '重阳登高')
      .first()
      .waitFor()
    const controls = await controlsOnScreen(plan.page, '.task-grid [role=row]')
    expect(controls).toEqual(expect.arrayContaining(['正文', '按月份']))
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(31)
  },
)

test('[soak] the counts in the menu lead to a sum in the text', async () => {
  const { table, chips } = await mountTable(OWN_WORDS, LAPTOP)
  await table.followCount('笔未计入')
  await expect.poll(() => isReachable(chips.line('上级补助').locator('.chip-asks'))).toBe(true)
})

test('[soak] recurring work is added from the menu through its form', async () => {
  const { table, correction } = await mountTable()
  await table.startRow('添加到全年或定期')
  await correction.focusedInput.waitFor()
  await correction.input('what').fill('每月召开例会')
  await correction.save()
  await table.group('全年或定期').row('例会').root.waitFor()
})

test('[soak] rows have month bars unless the groups are months, and an empty cell names its column', async () => {
  const { table } = await mountTable()
  const cell = table.row('春游').cell('owners')
  const hint = (): Promise<string> => cell.evaluate((own) => getComputedStyle(own, '::before').content)
  expect(await hint()).toBe('none')
  await cell.hover()
  await expect.poll(hint).toBe('"负责人"')
  await cell.click()
  await table.total.hover()
  expect(await hint()).toBe('"负责人"')
  const bars = table.root.locator('.task-strip')
  expect(await bars.count()).toBe(0)
  await table.groupBy('owner')
  await expect.poll(() => bars.count()).toBe(7)
})

test('a group counts the open comments on its month or section, and opens them', async () => {
  const plan = await mount(TABLE_PLAN)
  const { comments, table } = plan
  await comments.sectionButton('四月份').click()
  await comments.post('安排太满')
  await commentOn(plan.id, '工作目标', '再加一条')
  await table.openTab()
  await table.group('目标').heading.button('1条意见').waitFor()
  expect(await table.button('条意见').count()).toBe(2)
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.group('4月').heading.button('1条意见').click()
  await comments.thread('安排太满').click('解决')
  await expect.poll(() => table.button('条意见').count()).toBe(1)
  await table.groupBy('section')
  await table.group('一、工作目标').heading.button('1条意见').waitFor()
})

test('[soak] the last look names work without an owner, and each of its rows leads to its place', async () => {
  const { adoption, table, totals, editor, chips } = await mount(
    OWN_WORDS.replace('，报名费50元', ''),
    LAPTOP,
  )
  await adoption.openRecordForm()
  await adoption.form.item('金额没有确定').click('去确定')
  await adoption.form.root.waitFor({ state: 'detached' })
  await expect.poll(() => isReachable(chips.line('体检').locator('.chip-asks'))).toBe(true)
  await adoption.openRecordForm()
  await adoption.form.item('12 项没有负责人，如“新教师入会率达到100%”“庆‘三八’读书会').click('去任务表')
  await adoption.form.root.waitFor({ state: 'detached' })
  const owners = table.row('入会率').cell('owners')
  await expect.poll(() => isReachable(owners)).toBe(true)
  await expect.poll(() => hasFocus(owners)).toBe(true)
  await adoption.openRecordForm()
  await adoption.form.item('所以没有合计').click('去确定')
  await adoption.form.root.waitFor({ state: 'detached' })
  await expect.poll(() => isReachable(totals.foot.button('是否另外计算'))).toBe(true)
  await expect.poll(() => editor.containsFocus()).toBe(true)
})

test('rows that are not drawn are counted, and Ctrl+End and Ctrl+Home go to the corners', async () => {
  const items = Array.from({ length: 205 }, (_, at) => `${(at % 50) + 1}、走访第${at + 1}组`)
  const plan = await mountTable(
    `2027年工作计划\n一、月度安排\n二月份：\n1、团拜\n三月份：\n${items.join('\n')}`,
  )
  const { table } = plan
  await table.row('团拜').select('owners')
  await plan.press('ControlOrMeta+End')
  await expect.poll(() => table.focused()).toBe('走访第205组 budget')
  const indexes = await table.grid
    .locator('[role=row]')
    .evaluateAll((rows) => rows.map((row) => Number(row.ariaRowIndex)))
  expect(indexes).toEqual([...Array.from({ length: 204 }, (_, at) => at + 1), 209, 210])
  expect(await table.grid.getAttribute('aria-rowcount')).toBe('210')
  await plan.press('ControlOrMeta+Home')
  await expect.poll(() => table.focused()).toBe('2月 title')
})
