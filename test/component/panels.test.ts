import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { boxOf, hasFocus, isReachable } from '../pages/controls.ts'
import { mount, NARROW, PHONE } from './harness/mount.ts'

test('[soak] on a phone, a goal found in prose is filled in in a sheet', async () => {
  const plan = await mount(
    '2026年工作计划\n一、措施\n今年要举办技能培训班4期，让大家都能参加，越办越好。',
    NARROW,
  )
  const { table, correction } = plan
  await table.openTab()
  await table.row('培训班').openFields()
  await correction.field('负责人').fill('李某')
  await expect.poll(() => boxOf(correction.root)).toMatchObject({ x: 0, width: 390, bottom: 844 })
  expect(await violations(correction.root)).toEqual([])
  await correction.save()
  await table.row('培训班').text('李某').waitFor()
})

test('[R4] a missing deadline and owner are set from a goal’s row, and undone in one step', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { table, correction } = plan
  const row = table.row('教代会提案')
  await table.openPanel()
  await row.root.waitFor()
  const count = await table.countWithoutOwner()
  await table.hasCount(`${count}项没有负责人`)
  await row.openFields()
  await correction.input('owners').fill('王某、李某')
  await correction.field('期限').fill('6月下旬')
  expect(await violations(correction.root)).toEqual([])
  await correction.root.getByRole('textbox', { name: '负责人' }).press('Enter')
  await correction.root.waitFor({ state: 'hidden' })
  await row.text('王某、李某').waitFor()
  await row.text('6月下旬').waitFor()
  await plan.editor.block('（完成时限：6月下旬；负责人：王某、李某）').waitFor()
  await expect.poll(() => hasFocus(row.menuButton)).toBe(true)
  await table.hasCount(`${count - 1}项没有负责人`)
  expect(await violations(table.root)).toEqual([])
  await plan.press('ControlOrMeta+z')
  await table.hasCount(`${count}项没有负责人`)
  await expect.poll(() => plan.editor.content()).not.toContain('完成时限')
})

test('[R4] an item’s months, owner and 待定 are set from its row, which moves its text', async () => {
  const { editor, table, correction } = await mount(SCHOOL_YEAR)
  await table.openPanel()
  const row = table.group('3月').row('召开教职工代表大会')
  await row.text('待定', { exact: true }).waitFor()
  await row.openFields()
  await correction.pending.uncheck()
  await correction.setMonth('3月', false)
  await correction.setMonth('5月', true)
  await correction.field('负责人').fill('张某')
  expect(await violations(correction.root)).toEqual([])
  await correction.save()
  await table.group('5月').text('召开教职工代表大会').waitFor()
  await table.group('5月').text('张某').waitFor()
  await expect.poll(() => editor.content()).toContain('¶会员例会¶召开教职工代表大会（负责人：张某）¶')
})

test('[soak] a new item does not inherit 下旬 from the month’s last heading', async () => {
  const plan = await mount(SCHOOL_YEAR)
  await plan.table.openPanel()
  await plan.table.add('添加到4月', '读书会')
  const time = (title: string) => plan.table.group('4月').row(title).cell('time').textContent()
  await expect.poll(() => time('趣味运动会')).toBe('4月下旬')
  await expect.poll(() => time('读书会')).toBe('4月')
  await expect
    .poll(() => plan.editor.monthHeadings().allInnerTexts())
    .toEqual(expect.arrayContaining(['四月份：', '四月下旬：']))
})

test('[soak] on a phone, in English, the month picker fits on screen wherever its row is', async () => {
  const { page, table, monthPicker } = await mount(SCHOOL_YEAR, { ...PHONE, language: 'en' })
  await table.openTab()
  const row = table.row('表彰先进教育工作者')
  const cancel = table.editor.button('Cancel')
  // In the middle of the screen it fits neither above nor below its cell.
  for (const top of [200, 400, 700]) {
    await table.scrollTo(row.cell('time'), top)
    await row.cell('time').tap()
    for (const part of [table.editor.button('Jan'), table.editor.button('Dec'), cancel])
      await expect.poll(() => isReachable(part)).toBe(true)
    await expect.poll(() => page.evaluate(() => scrollY)).toBe(0)
    await cancel.tap()
    await table.editor.root.waitFor({ state: 'detached' })
  }
  await row.checkbox.tap()
  await table.bar.button('Move to…').tap()
  for (const part of [monthPicker.months().first(), monthPicker.button('Apply')])
    await expect.poll(() => isReachable(part)).toBe(true)
})

test('the check groups findings of one kind, and a missing title links to the top', async () => {
  const plan = await mount('一、工作目标\n1、新发展会员20名。\n2、新建小组6个。\n3、编印简报4期。')
  const { editor, check } = plan
  await check.open()
  await check.text('计划没有标题').waitFor()
  const group = check.group('3 处目标没有写期限')
  await expect.poll(() => group.button(/新发展会员/u).isVisible()).toBe(false)
  await group.text('3 处目标没有写期限').click()
  await group.button(/新发展会员/u).waitFor()
  expect(await violations(check.root)).toEqual([])
  await check.button('工作目标').first().click()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.type('甲')
  await expect.poll(async () => (await editor.lines())[0]).toBe('甲工作目标')
})

test('[soak] on a phone, 检查 shows the number of findings, and a recurring item how often it is due', async () => {
  const { check, table, panel, shell } = await mount(
    '云河小学工会2026年工作计划\n一、月程安排\n三月份：\n1、每周开展一次健身活动\n2、春游（待定）\n二、制度\n每月召开一次委员例会。\n每天开放阅览室。',
    NARROW,
  )
  await panel.open(/^检查\s*\d$/u)
  await check.text('春游').first().waitFor()
  await shell.closePanel()
  await table.openTab()
  await expect.poll(() => table.row('委员例会').cell('time').textContent()).toContain('每月 共12次')
  await expect.poll(() => table.row('健身活动').cell('time').textContent()).toContain('每周 共4次')
  expect(await table.row('阅览室').cell('time').textContent()).toBe('每天')
})

test('quick fixes move an item to the month it names, and make the first line the title', async () => {
  const { editor, check } = await mount(
    '青杨路小学\n一、月程安排\n四月份：\n1、春游\n2、五月中旬召开座谈会\n五月份：\n1、运动会',
  )
  await check.open()
  await check.button('移到5月：五月中旬召开座谈会').click()
  await expect.poll(async () => (await editor.lines()).slice(-2)).toEqual(['运动会', '五月中旬召开座谈会'])
  await check.button(/^把第一行设为标题/u).click()
  await check.text('计划没有标题').waitFor({ state: 'hidden' })
})

test('[soak] conflicting figures link to both blocks, and a festival item moves to the festival’s month', async () => {
  const plan = await mount(
    '2026年工作计划\n一、工作目标\n1、新建基层工会组织20家。\n二、主要措施\n全年新建基层工会组织15家。\n三、月程安排\n三月份：\n1、春游\n八月份：\n1、庆祝“三八”妇女节',
  )
  const { editor, check } = plan
  await check.open()
  await check.button('前一处：新建基层工会组织20家').click()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.type('甲')
  await expect.poll(() => editor.lines()).toContain('甲新建基层工会组织20家。')
  await check.text('放在8月，三八在3月').waitFor()
  await check.button(/^移到3月/u).click()
  await expect.poll(async () => (await editor.lines()).slice(-2)).toEqual(['春游', '庆祝“三八”妇女节'])
})
