/** 任务表 on one device. */
import { expect, test } from 'vitest'
import { violationsInBoth, violations } from '../harness/axe.ts'
import { boxOf, countClicks, isReachable } from '../pages/controls.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'
import { mount, PHONE } from './harness/mount.ts'

test('the head compares the total with the stated budget, and leads to what is missing', async () => {
  const plan = await mountTable()
  const { table } = plan
  await expect.poll(() => table.total.textContent()).toBe('已安排 10,500元 / 总预算10,000元 超出500元')
  await expect.poll(() => table.groupNames()).toEqual(['目标', '2月', '3月', '4月'])
  await expect.poll(() => table.group('3月').sum.textContent()).toBe('4,000元')
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.followCount('5项没有负责人')
  await expect.poll(() => table.focused()).toBe('慰问女职工 owners')
  await table.followCount('1笔未计入')
  await expect.poll(() => table.focused()).toBe('生日慰问 budget')
  await plan.type('1200')
  await plan.press('Enter')
  await table.row('春节送温暖').set('budget', '4000')
  await expect.poll(() => table.total.textContent()).toBe('已安排 9,700元 / 总预算10,000元 还剩300元')
  await expect.poll(() => plan.editor.lines()).toContain('春节送温暖（负责人：李明；经费：4000元）')
})

test('[soak] saving a doubted sum as it is counts it, and 全年 keeps a frequency', async () => {
  const plan = await mountTable(
    '2027年工作计划\n一、主要措施\n每季度召开一次例会。\n二、月度安排\n三月份：\n1、义卖，预计可收900元',
  )
  const { table } = plan
  await table.followCount('1笔未计入')
  await table.row('义卖').edit('budget')
  await plan.press('Enter')
  await expect.poll(() => table.group('3月').sum.textContent()).toBe('900元')
  await table.row('例会').set('time', '全年')
  await expect.poll(() => plan.editor.lines()).toContain('每季度召开一次例会（时间：全年）。')
})

test('a row that was wrongly read from prose is dropped, and its words stay', async () => {
  const plan = await mountTable('2027年工作计划\n一、主要措施\n3月8日举办插花课，花费控制在三千元以内。')
  const { table, editor } = plan
  const before = await editor.lines()
  await table.row('花费控制').setKind('普通文字')
  await expect.poll(() => table.groupNames()).toEqual(['3月'])
  expect(await editor.lines()).toEqual(before)
  await table.button('撤销').click()
  await expect.poll(() => table.groupNames()).toEqual(['目标', '3月'])
})

test('[soak] a new title says which row goes with the old words, and keeps its own cells', async () => {
  const plan = await mountTable(
    '2027年工作计划\n一、主要措施\n张婷预计在8月15日前回收问卷400份，印刷费5000元。',
  )
  const { table } = plan
  await table.row('印刷费').edit('title')
  await plan.press('ControlOrMeta+a')
  await plan.type('做问卷调查')
  await table.root.getByText('也出自原句，改写后不再列入任务表').waitFor()
  await plan.press('Enter')
  await expect.poll(() => table.groupNames()).toEqual(['8月'])
  await expect.poll(() => table.row('做问卷调查').cell('budget').textContent()).toBe('5,000元')
})

test('[soak] a new title says that it does not keep a doubted sum', async () => {
  const plan = await mountTable('2027年工作计划\n一、月度安排\n三月份：\n1、义卖，预计可收900元')
  await plan.table.row('义卖').edit('title')
  await plan.press('ControlOrMeta+a')
  await plan.type('爱心义卖')
  await expect.poll(() => plan.table.root.textContent()).toContain('“900元”不再保留')
})

test('five items get one owner in at most eight clicks, and one undo takes that back', async () => {
  const plan = await mount(TABLE_PLAN)
  const { table, editor } = plan
  const before = await editor.xml()
  const clicks = await countClicks(plan.page)
  await table.openTab()
  for (const title of ['慰问女职工', '职工大会', '志愿服务', '春游', '生日慰问'])
    await table.row(title).checkbox.click()
  await table.setSelected('owner', '王敏')
  await table.text('已改5项').waitFor()
  expect(await clicks()).toBeLessThanOrEqual(8)
  expect((await editor.content()).match(/负责人：王敏/gu)).toHaveLength(5)
  await plan.press('ControlOrMeta+z')
  await table.hasCount('5项没有负责人')
  await expect.poll(() => editor.xml()).toBe(before)
})

test('[soak] an item that lasts all year has its own heading in the text, as on paper', async () => {
  const { table, editor } = await mountTable()
  await table.row('志愿服务').set('time', '全年')
  // Without the setting `fields`, the paper keeps 全年 for work that repeats.
  await expect
    .poll(() => editor.monthHeadings().allTextContents())
    .toEqual(['二月份：', '三月份：', '四月份：', '其他：'])
})

test('a group moves to another month, and its text with it', async () => {
  const { table, editor } = await mountTable()
  await table.group('3月').checkbox.click()
  await table.setSelected('month', '9月')
  await expect.poll(() => table.group('9月').titles()).toEqual(['慰问女职工', '召开职工大会', '志愿服务'])
  await expect
    .poll(() => editor.monthHeadings().allTextContents())
    .toEqual(['二月份：', '四月份：', '九月份：'])
  await table.button('撤销').click()
  await expect.poll(() => table.groupNames()).toEqual(['目标', '2月', '3月', '4月'])
})

test('[soak] a move in bulk changes every row, keeps an occasion, and names a day that is lost', async () => {
  const { table, editor } = await mountTable(
    '2027年工作计划\n一、月度安排\n三月份：\n1、妇女节慰问\n2、3月8日举办插花课',
  )
  await table.group('3月').checkbox.click()
  await table.bar.button('改到…').click()
  await table.popover.field('或写明时间').fill('4月')
  await table.popover.button('确定').click()
  await expect.poll(() => table.alert().textContent()).toMatch(/^“[^“]*插花课”原来的日期“3月8日”已去掉。$/u)
  await expect.poll(() => table.group('4月').titles()).toHaveLength(2)
  await expect.poll(() => editor.lines()).toContain('妇女节慰问')
})

test('it works by keyboard alone, with a spreadsheet’s keys', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  await table.total.getByRole('button').focus()
  await plan.press('Tab')
  await expect.poll(() => table.focused()).toBe('目标 title')
  await plan.press('ControlOrMeta+End', 'ArrowUp', 'ArrowLeft')
  await expect.poll(() => table.focused()).toBe('春游 owners')
  await plan.type('赵强')
  expect(await violations(table.root)).toEqual([])
  await plan.press('Tab')
  await plan.type('800')
  await plan.press('Enter')
  await expect.poll(() => table.focused()).toBe('生日慰问 budget')
  await plan.type('9')
  await plan.press('Escape', 'ArrowUp', 'F2', 'Home')
  await plan.type('约')
  await plan.press('ArrowUp')
  await expect.poll(() => table.focused()).toBe('志愿服务 budget')
  expect((await editor.lines()).slice(-4, -2)).toEqual([
    '春游（负责人：赵强；经费：约800元）',
    '生日慰问（经费：300元/人）',
  ])

  await plan.press('Shift+ArrowUp', 'Shift+Space', 'Tab')
  await expect.poll(() => plan.focusedText()).toBe('负责人…')
  await plan.press('Enter')
  await table.popover.root.locator('input:focus').waitFor()
  await plan.type('孙莉')
  await plan.press('Enter')
  await expect.poll(() => editor.lines()).toContain('志愿服务（负责人：孙莉）')
  await expect.poll(() => table.focused()).toBe('志愿服务 budget')
  await plan.press('ArrowUp', 'ArrowLeft', 'Enter', 'Delete', 'Enter')
  await expect.poll(() => editor.lines()).toContain('召开职工大会')
})

test('an input method starts in a cell that is not open, and its Enter does not save', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  await table.followCount('5项没有负责人')
  await editor.compose('wang')
  await table.input.waitFor()
  await table.input.dispatchEvent('keydown', {
    key: 'ArrowDown',
    keyCode: 229,
    isComposing: true,
    bubbles: true,
  })
  await table.input.dispatchEvent('keydown', {
    key: 'Escape',
    keyCode: 229,
    isComposing: true,
    bubbles: true,
  })
  await editor.compose('wangfang')
  await plan.page.keyboard.insertText('王芳')
  await expect.poll(() => table.input.inputValue()).toBe('王芳')
  await expect.poll(() => editor.content()).not.toContain('wang')
  await plan.press('Enter')
  await expect.poll(() => editor.lines()).toContain('慰问女职工（负责人：王芳；经费：100元×40人）')
})

test.each([
  ['a selected cell', []],
  ['an open cell', ['F2', 'Shift+ArrowLeft', 'Shift+ArrowLeft']],
])('[variant %$] cancelling a composition in %s keeps the words that it replaced', async (_name, keys) => {
  const plan = await mountTable()
  const { table, editor } = plan
  const before = await editor.lines()
  await table.row('慰问女职工').select('budget')
  await plan.press(...keys)
  await editor.compose('wu')
  await expect.poll(() => table.input.inputValue()).toContain('wu')
  await editor.compose('')
  await expect.poll(() => table.input.inputValue()).toBe('100元×40人')
  await table.row('春游').select('time')
  await table.input.waitFor({ state: 'detached' })
  expect(await editor.lines()).toEqual(before)
})

test('[soak] by owner, Enter works down the rows without one, as each leaves for its owner', async () => {
  const plan = await mountTable()
  const { table } = plan
  await table.groupBy('owner')
  await table.row('慰问女职工').edit('owners')
  for (const [name, next] of [
    ['李明', '召开职工大会'],
    ['王芳', '志愿服务'],
  ] as const) {
    await plan.type(name)
    await plan.press('Enter')
    await expect.poll(() => table.focused()).toBe(`${next} owners`)
  }
  await expect.poll(() => table.group('李明').titles()).toEqual(['春节送温暖', '慰问女职工'])
  await expect.poll(() => table.group('李明').sum.textContent()).toBe('10,000元')
})

test('leaving a cell saves it, and the time cell takes a month or a frequency', async () => {
  const { table, editor } = await mountTable()
  await table.row('春游').edit('time')
  await table.editor.button('5月').click()
  await expect.poll(() => table.group('5月').titles()).toEqual(['春游'])
  await table.row('志愿服务').set('time', '每月')
  await expect.poll(() => table.row('志愿服务').cell('time').textContent()).toBe('每月 共12次')
  await table.row('发展新会员').edit('target')
  await table.input.fill('45')
  await table.total.click()
  await expect.poll(() => editor.content()).toContain('发展新会员（目标：45人；')
})

test('[soak] a bare figure replaces the whole sum, whatever scale the text had', async () => {
  const { table, editor } = await mountTable(
    '2027年工作计划\n一、工作目标\n1、印发手册（目标：1万册；经费：3万元）',
  )
  await table.row('手册').set('budget', '5000')
  await table.row('手册').set('target', '8000')
  await expect.poll(() => editor.lines()).toContain('印发手册（目标：8000册；经费：5000元）')
})

test('[soak] a new row takes the month, the owner or the section of its group', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  await table.add('添加到10月', '重阳登高')
  await expect.poll(() => table.group('10月').titles()).toEqual(['重阳登高'])
  await expect.poll(() => table.focused()).toBe('重阳登高 title')
  await table.groupBy('owner')
  await table.add('添加到李明', '整理档案')
  await expect.poll(() => editor.lines()).toContain('整理档案（负责人：李明）')
  await table.groupBy('section')
  await table.add('添加到一、工作目标', '建成书屋1间')
  await expect.poll(() => table.group('一、工作目标').titles()).toEqual(['发展新会员', '建成书屋1间'])
})

test('[soak] an empty plan says so, and its first row starts a schedule', async () => {
  const { table, editor } = await mountTable('2027年工作计划')
  await table.text('还没有目标和工作').waitFor()
  await table.startRow('添加到3月')
  await table.input.press('Escape')
  await table.grid.waitFor({ state: 'detached' })
  await table.add('添加到3月', '春游')
  await expect.poll(() => editor.lines()).toEqual(['2027年工作计划', '月度安排', '春游'])
})

test('“Tom” is shown beside “Tom Baker”, and one step joins or renames an owner', async () => {
  const { table, editor } = await mountTable(
    'Union work plan 2027\nSchedule\nMarch:\n1. Quiz (Owner: Tom Baker)\n2. Fair (Owner: Tom and Anne)\n3. Tom’s talk (Owner: Tom)',
    { language: 'en' },
  )
  await table.groupBy('owner')
  await table.button('Join “Tom Baker”').click()
  await expect.poll(() => table.group('Tom Baker').titles()).toEqual(['Quiz', 'Fair', 'Tom’s talk'])
  await table.group('Anne').button('Rename…').click()
  await table.popover.field('Rename “Anne” to').fill('Anne Wright')
  await table.popover.button('Apply').click()
  await expect
    .poll(async () => (await editor.lines()).slice(-2))
    .toEqual(['Fair (Owner: Tom Baker and Anne Wright)', 'Tom’s talk (Owner: Tom Baker)'])
})

test('a row shows its doubt and leads to its words, and the table comes back as it was left', async () => {
  const plan = await mountTable('2027年工作计划\n一、月度安排\n三月份：\n1、春游\n2、羽毛球赛，报名费50元')
  const { table, editor } = plan
  await table.groupBy('section')
  await table.row('羽毛球赛').button('50元计入吗？').waitFor()
  await table.row('羽毛球赛').goButton.click()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.type('春季')
  await table.openTab()
  await expect.poll(() => table.focused()).toBe('春季羽毛球赛，报名费50元 go')
  await expect.poll(() => table.groupNames()).toEqual(['一、月度安排'])
})

test('a plan that is left before the text is shown raises no error', async () => {
  const plan = await mountTable()
  const frames = await plan.page.evaluateHandle(() => {
    const held: FrameRequestCallback[] = []
    const request = window.requestAnimationFrame.bind(window)
    window.requestAnimationFrame = (callback) => held.push(callback)
    return {
      release() {
        window.requestAnimationFrame = request
        return held.map((callback) => callback(performance.now())).length
      },
    }
  })
  await plan.table.row('春游').goButton.click()
  await plan.remount()
  expect(await frames.evaluate((held) => held.release())).toBeGreaterThan(0)
})

test('on a phone it is a list, whose cells open within the screen', async () => {
  const { table, editor, page } = await mountTable(TABLE_PLAN, PHONE)
  await table.row('春游').cell('owners').tap()
  await expect.poll(() => isReachable(table.editor.button('保存'))).toBe(true)
  expect((await boxOf(table.editor.root)).right).toBeLessThanOrEqual(390)
  expect(await violations(table.root)).toEqual([])
  await table.editor.button('李明').tap()
  await expect.poll(() => editor.lines()).toContain('春游（负责人：李明）')
  await table.row('志愿服务').checkbox.tap()
  await expect.poll(() => isReachable(table.bar.button('取消'))).toBe(true)
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth)).toBe(390)
})

test('[soak] on a phone, every tapped row of a long list is selected, however tall the rows are', async () => {
  const items = Array.from(
    { length: 70 },
    (_, at) => `${at + 1}、走访第${at + 1}车间${'，听取意见'.repeat(at % 7)}`,
  )
  const { table } = await mountTable(`2027年工作计划\n一、月度安排\n三月份：\n${items.join('\n')}`, PHONE)
  for (let at = 1; at <= 8; at++) await table.row(`第${at}车间`).checkbox.click()
  await table.bar.text('已选8项').waitFor()
})

test('[soak] retyping a cell confirms a doubted sum, and moves an item to the day that its sentence has', async () => {
  const plan = await mountTable(
    '2027年工作计划\n一、月度安排\n三月份：\n1、义卖，预计收入900元\n2、组织全体职工4月17日去植树',
  )
  const { table, editor } = plan
  for (const [row, column, words] of [
    ['义卖', 'budget', '900元'],
    ['植树', 'time', '4月17日'],
  ] as const) {
    await table.row(row).edit(column)
    await plan.press('ControlOrMeta+a')
    await plan.page.keyboard.insertText(words)
    await plan.press('Enter')
  }
  await expect.poll(() => table.group('4月').titles()).toHaveLength(1)
  await expect.poll(() => editor.lines()).toContain('义卖，预计收入900元（经费：900元）')
})

test('[soak] the title of an item with several lines is edited in its cell, and its other lines stay', async () => {
  const plan = await mountTable(
    '一、活动安排\n1、一分会:\n活动时间:10月9日\n活动地点:东湖\n2、二分会:\n活动时间:10月11日\n活动地点:西山',
  )
  await plan.table.row('一分会').set('title', '机关分会')
  await expect.poll(() => plan.table.group('10月').titles()).toEqual(['机关分会', '二分会'])
  expect((await plan.editor.lines()).join()).toMatch(/机关分会:\s*活动时间:10月9日\s*活动地点:东湖/u)
})

test('[R18] renaming a scheme’s item says that the title changes, and is refused if it loses the row', async () => {
  const plan = await mountTable('秋游方案\n一、活动时间：10月16日\n二、活动地点：西湖')
  const { table } = plan
  await table.row('秋游').edit('title')
  await table.input.fill('工会工作')
  await table.editor.text('标题会一起改').waitFor()
  await plan.press('Enter')
  await table.editor.text('所以没有保存').waitFor()
  expect((await plan.editor.lines()).join()).toContain('秋游方案')
})
