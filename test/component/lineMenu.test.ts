/** Saying what a line is, and how the text shows what was read. */
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { mount, PHONE } from './harness/mount.ts'
import { mountTable, rowsOf, storedPlan } from './harness/table.ts'

const TEXT = [
  '云岭中学工会2027年工作计划',
  '一、工作目标',
  '1、发展新会员30人。',
  '二、文体活动',
  '四月份：',
  '1、组织春游',
  '2、带好雨具',
  '三、其他工作',
  '多听职工意见，办好食堂。',
  '整理会员档案',
  '粉刷活动室',
  '四、建好教工书吧',
  '感谢各位老师的支持。',
].join('\n')
const READ = ['goal 发展新会员30人', '4 组织春游', '4 带好雨具']
const TABLE = '时间\t活动名称\t负责人\t经费\n5月\t书展\t王芳\t300元\n6月\t义卖\t李明\t500元'

test('[R13] a line becomes plain text, a task or a goal in one undo step, and its words stay', async () => {
  const plan = await mount(TEXT)
  const { answers, editor } = plan
  const before = await editor.lines()
  await expect.poll(() => plan.chips.rows()).toEqual(['发展新会员30人。', '组织春游', '带好雨具'])
  await answers.openLine('带好雨具')
  expect(await answers.options()).toEqual(['目标', '工作 ✓', '普通文字'])
  expect(await violations(answers.root)).toEqual([])
  await answers.choose('普通文字')
  await plan.chips.offer.and(plan.button('这一行算作：普通文字')).waitFor()
  await answers.setLine('整理会员档案', '工作')
  await answers.setLine('粉刷活动室', '目标')
  await rowsOf(plan).toEqual(['goal 发展新会员30人', 'goal 粉刷活动室', '4 组织春游', ' 整理会员档案'])
  await expect
    .poll(() => plan.chips.rows())
    .toEqual(['发展新会员30人。', '组织春游', '整理会员档案', '粉刷活动室'])
  expect(await editor.lines()).toEqual(before)

  await editor.selectAfter('粉刷')
  await plan.pressTimes('ControlOrMeta+z', 3)
  await rowsOf(plan).toEqual(READ)
})

test('[R13] a selection is some words of a paragraph, or whole lines', async () => {
  const plan = await mount(TEXT)
  const { answers, editor } = plan
  await editor.selectAfter('，', '办好食堂')
  await answers.openSelection()
  await answers.choose('工作', '选中的文字是')
  await editor.selectBetween('会员档案', '粉刷活动室', 2)
  await answers.openSelection()
  await answers.choose('工作', '这2段是')
  await rowsOf(plan).toEqual([...READ, ' 办好食堂', ' 整理会员档案', ' 粉刷活动室'])
  await editor.selectAfter('，', '办好食堂')
  await answers.openSelection()
  expect(await answers.options()).toContain('工作 ✓')
  await answers.choose('普通文字')
  await rowsOf(plan).toEqual([...READ, ' 整理会员档案', ' 粉刷活动室'])
  await plan.pressTimes('ControlOrMeta+z', 2)
  await rowsOf(plan).toEqual([...READ, ' 办好食堂'])
})

test('a heading answers for itself, or for its whole section', async () => {
  const plan = await mount(TEXT)
  const { answers } = plan
  await answers.openLine('建好教工书吧')
  await answers.choose('工作', '这一段是')
  await answers.openLine('文体活动')
  await answers.choose('普通文字', '本节各段都是')
  await answers.openLine('其他工作')
  await answers.choose('工作', '本节各段都是')
  await rowsOf(plan).toEqual([
    'goal 发展新会员30人',
    ' 多听职工意见，办好食堂',
    ' 整理会员档案',
    ' 粉刷活动室',
    ' 建好教工书吧',
  ])
  expect(await plan.chips.rows()).toContain('建好教工书吧')
})

test('a row of a table in the text answers from any of its cells, and comes back with its budget', async () => {
  const plan = await mount('2027年工作计划\n一、活动安排\n安排如下：')
  const { answers, editor } = plan
  await editor.clickEnd('安排如下')
  await editor.paste({ text: TABLE })
  await plan.table.showText()
  await expect.poll(() => plan.chips.rows()).toEqual(['5月书展王芳300元', '6月义卖李明500元'])
  await answers.openSum('300元')
  expect(await answers.options()).toContain('支出 300元 ✓')
  await answers.close()
  await answers.setLine('王芳', '普通文字')
  await rowsOf(plan).toEqual(['6 义卖'])
  expect([await plan.chips.rows(), await answers.undecided()]).toEqual([['6月义卖李明500元'], []])
  await answers.setLine('5月', '工作')
  await expect
    .poll(async () => (await storedPlan(plan)).monthly[0])
    .toMatchObject({ title: '书展', months: [5], owners: ['王芳'], amount: { value: 300 } })
  await answers.setLine('李明', '只是经费')
  await rowsOf(plan).toEqual(['5 书展', 'cost 义卖 500'])
})

test('the keyboard reaches the menu and returns to the text', async () => {
  const plan = await mount(TEXT)
  const { answers, editor } = plan
  await editor.selectAfter('带好')
  await plan.press('Alt+Shift+Enter')
  await answers.close()
  await expect.poll(() => editor.lineWithCursor()).toBe('带好|雨具')
  await plan.press('Alt+Shift+Enter')
  // The menu takes the focus a frame later, and the text has its words too.
  await expect.poll(() => plan.focusedText()).toMatch(/^这一段是目标/u)
  await plan.pressTimes('ArrowDown', 3)
  await expect.poll(() => plan.focusedText()).toBe('普通文字')
  await plan.press('Enter')
  await rowsOf(plan).toEqual(READ.slice(0, 2))
  await expect.poll(() => editor.lineWithCursor()).toBe('带好|雨具')
})

test('on a phone, the last chip of the cursor’s line opens the menu on the screen', async () => {
  const plan = await mount(TEXT, PHONE)
  const { answers, editor } = plan
  await editor.block('带好雨具').tap()
  await editor.cursorSettled()
  await plan.chips.chip('带好雨具', '⋯').tap()
  const option = await answers.option('普通文字').boundingBox()
  expect(option?.height).toBeGreaterThanOrEqual(44)
  await answers.option('普通文字').tap()
  await rowsOf(plan).toEqual(READ.slice(0, 2))
})

test('a line that a colleague rewords while the menu is open is not answered', async () => {
  const plan = await mount(TEXT)
  const colleague = await plan.openAs('member')
  await plan.answers.openLine('带好雨具')
  await colleague.editor.selectAfter('', '带好雨具')
  await colleague.type('举办棋赛')
  await plan.editor.block('举办棋赛').waitFor()
  await plan.answers.option('普通文字').click()
  await plan.answers.alert().getByText('刚被改过').waitFor()
  await plan.answers.close()
  await rowsOf(plan).toContain('4 举办棋赛')
})

test('in 建议模式 the menu says why it has no answers, and a reader has no menu', async () => {
  const plan = await mount(TEXT)
  const reader = await plan.openAs('reader')
  await reader.editor.block('带好雨具').click()
  await expect.poll(() => reader.chips.rows()).toContain('带好雨具')
  await reader.chips.chip('带好雨具', '工作').click()
  expect(await reader.answers.root.count()).toBe(0)
  await plan.suggesting.start()
  await plan.editor.block('带好雨具').click()
  await plan.chips.chip('带好雨具', '⋯').click()
  await plan.answers.text('建议只能改动文字').waitFor()
  expect(await plan.answers.options()).toEqual([])
})

test('the table has the same menu for a row, and for the ticked rows in one undo step', async () => {
  const plan = await mountTable()
  const { table, answers } = plan
  await table.row('志愿服务').menuButton.click()
  await expect.poll(() => answers.options()).toEqual(['目标', '工作 ✓', '普通文字'])
  await answers.choose('目标')
  await expect.poll(() => table.row('志愿服务').root.getAttribute('data-kind')).toBe('goal')
  const costs = () => expect.poll(() => table.root.locator('[data-kind=cost]').count())
  for (const [answer, count] of [
    ['只是经费', 2],
    ['普通文字', 0],
  ] as const) {
    for (const title of ['春节送温暖', '慰问女职工']) await table.row(title).checkbox.click()
    await table.bar.click('目标、工作或文字…')
    await answers.choose(answer)
    await rowsOf(plan).not.toContain('2 春节送温暖')
    await costs().toBe(count)
    await plan.press('ControlOrMeta+z')
    await rowsOf(plan).toEqual(expect.arrayContaining(['2 春节送温暖', '3 慰问女职工']))
    await costs().toBe(0)
  }
})

test('one step makes plain text of the details that were read as tasks', async () => {
  const plan = await mount(
    'Choir 2027\nMarch\nSpring concert March 13\n-Church reserved\n-Black and white dress\nRehearsal March 27',
    { language: 'en' },
  )
  await rowsOf(plan).toHaveLength(4)
  await plan.editor.selectBetween('Church', 'Black', 5)
  await plan.answers.openSelection()
  await plan.answers.choose('Plain text')
  await rowsOf(plan).toEqual([
    expect.stringContaining('Spring concert'),
    expect.stringContaining('Rehearsal'),
  ])
})

test('a paragraph style makes a heading of each short line that was read as a paragraph', async () => {
  const plan = await mount(
    [
      'Plans for 2027',
      'Cricket pavilion',
      'The veranda is due to be painted in April 2027.',
      'Mending of the boundary fence',
      'A builder has been asked to look at it.',
      'The Club Newsletter',
      'A new editor is being sought.',
    ].join('\n\n'),
  )
  const headings = () =>
    expect.poll(async () => (await storedPlan(plan)).sections.map(({ heading }) => heading))
  await headings().not.toContain('Mending of the boundary fence')
  for (const line of ['Cricket pavilion', 'Mending of the boundary fence']) {
    await plan.editor.selectAfter(line)
    await plan.toolbar.setBlockStyle('一级标题')
  }
  await headings().toEqual(['Cricket pavilion', 'Mending of the boundary fence', 'The Club Newsletter'])
})
