/** 逐条确认: the walkthrough of uncertain readings. */
import { expect, test } from 'vitest'
import { DOUBTFUL } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { boxOf, hasFocus } from '../pages/controls.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'

const focus = (plan: MountedPlan) => expect.poll(() => plan.focusedText())
const highlight = (plan: MountedPlan) => expect.poll(() => plan.walkthrough.highlighted())

test('[R5] questions are answered and undone by keyboard, and skipped ones are not asked again', async () => {
  const plan = await mount(DOUBTFUL)
  const { editor, check, table, walkthrough, monthPicker } = plan
  await table.openPanel()
  await table.row('春游').checkbox.click()
  await table.setSelected('month', '未定月份')
  await check.open()
  await check.button('逐条确认 4 处').waitFor()
  await plan.press('Alt+q')

  // A range that lost its dash: the repaired reading is the default.
  await walkthrough.step(1, 4).waitFor()
  await walkthrough.text('数字可能少了一个连接号：6000-10000？').first().waitFor()
  await highlight(plan).toBe('筹集慰问金600010000元')
  await focus(plan).toBe('6000-10000')
  expect(await violations(plan.page)).toEqual([])
  await plan.press('Enter')
  await editor.readings('6000–1万元').waitFor()

  // A figure that may be a range: the range is the second choice.
  await walkthrough.step(2, 4).waitFor()
  await focus(plan).toBe('35')
  await plan.press('ArrowDown', 'Enter')
  await editor.block('完成调研3—5项').waitFor()
  await walkthrough.step(3, 4).waitFor()
  await plan.press('ControlOrMeta+z')
  await walkthrough.step(2, 4).waitFor()
  await focus(plan).toBe('35')
  await plan.press('Enter')

  // A goal in prose is skipped.
  await walkthrough.text('这段话里找到').waitFor()
  await highlight(plan).toContain('今年要举办技能培训班4期')
  await plan.press('Escape')

  // An item without a month gets one.
  await walkthrough.text('这项工作在哪个月？').waitFor()
  await plan.press('Enter')
  await monthPicker.pick('4月')
  await walkthrough.end.waitFor()
  await walkthrough.text('1 处已跳过').waitFor()
  expect(await violations(check.root)).toEqual([])
  await focus(plan).toBe('完成')
  await plan.press('Enter')

  await plan.ready()
  await plan.remount()
  await check.open()
  await check.button('查看跳过的 1 处').click()
  await walkthrough.step(1, 1).waitFor()
  await expect
    .poll(() => walkthrough.root.locator('.walk-choice, .walk-others button').allInnerTexts())
    .toEqual(['对', '不对', '更正…', '跳过'])
  await plan.press('Enter')
  await walkthrough.end.waitFor()
})

test('[R6] arrow keys revisit skipped and answered questions without losing the focus', async () => {
  const plan = await mount(DOUBTFUL)
  const { walkthrough } = plan
  await plan.check.startWalkthrough(3)
  await focus(plan).toBe('6000-10000')
  await plan.press('ArrowLeft')
  await focus(plan).toBe('6000-10000')
  await plan.press('Enter')
  await focus(plan).toBe('35')
  await plan.press('Escape')
  await walkthrough.step(3, 3).waitFor()

  // A skipped question is asked as before.
  await plan.press('ArrowLeft')
  await walkthrough.step(2, 3).waitFor()
  await focus(plan).toBe('35')
  await highlight(plan).toBe('完成调研35项')

  // An answered one can be changed, but a stray Enter only moves on.
  await plan.press('ArrowLeft')
  await walkthrough.text('这一处已经处理过，不对可以再改。').waitFor()
  await walkthrough.step(1, 3).waitFor()
  await focus(plan).toBe('下一处')
  await expect.poll(() => walkthrough.button('上一处').count()).toBe(0)
  expect(await violations(walkthrough.root)).toEqual([])
  await walkthrough.button('600010000', { exact: true }).click()
  await plan.editor.readings('60001万元').waitFor()
  await focus(plan).toBe('35')

  await plan.press('ArrowRight')
  await walkthrough.step(3, 3).waitFor()
  await focus(plan).toBe('对')
  await plan.press('Enter')
  await walkthrough.text('1 处已跳过').waitFor()
  await focus(plan).toBe('完成')
  await plan.press('ArrowLeft')
  await walkthrough.step(3, 3).waitFor()
  await focus(plan).toBe('对')
  await walkthrough.button('上一处').click()
  await focus(plan).toBe('35')
  await plan.press('Enter')
  await focus(plan).toBe('对')
  await plan.press('ArrowRight')
  await walkthrough.end.waitFor()
  await focus(plan).toBe('完成')
  await expect.poll(() => plan.check.text('已跳过').count()).toBe(0)
})

test('[R4][R6] Alt+Q starts the walkthrough or returns to it, and a correction made with E moves on', async () => {
  const plan = await mount(DOUBTFUL)
  await plan.editor.clickEnd('春游')
  await plan.press('Alt+q')
  await plan.walkthrough.step(1, 3).waitFor()
  await focus(plan).toBe('6000-10000')
  await plan.press('e')
  await plan.correction.saveValue('6000')
  await focus(plan).toBe('35')
  await plan.editor.clickEnd('春游')
  await plan.press('Alt+q')
  await focus(plan).toBe('35')
  await plan.walkthrough.step(2, 3).waitFor()

  // Switching panels ends it, and switching back does not restart it.
  await plan.table.openPanel()
  await plan.table.grid.waitFor()
  await plan.check.open()
  await plan.check.button('逐条确认 2 处').waitFor()
})

test.each([
  ['a wide screen', false],
  ['a phone', true],
])('[R6] on %s the paste note starts the walkthrough', async (_name, isPhone) => {
  const plan = await mount('', isPhone ? PHONE : {})
  const { editor, pasteNote, walkthrough } = plan
  await editor.root.click()
  await editor.paste({ text: DOUBTFUL })
  await pasteNote.text('识别到').waitFor()
  expect(await violations(pasteNote.root)).toEqual([])
  await pasteNote.button('逐条确认').click()
  await (isPhone ? walkthrough.sheet : plan.check.root).getByText('第 1 处，共 3 处').waitFor()
  // The note would cover the highlighted text.
  await pasteNote.root.waitFor({ state: 'hidden' })
  await focus(plan).toBe('6000-10000')
  await highlight(plan).toBe('筹集慰问金600010000元')
  await plan.press('Enter')
  await editor.readings('6000–1万元').waitFor()
  await focus(plan).toBe('35')
})

test('on a phone the walkthrough is a sheet with large buttons, below the highlighted text', async () => {
  const plan = await mount(DOUBTFUL, PHONE)
  const { editor, walkthrough, correction } = plan
  const expectLargeButtons = async (): Promise<void> => {
    for (const button of await walkthrough.sheet.getByRole('button').all())
      await expect.poll(async () => (await boxOf(button)).height).toBeGreaterThanOrEqual(44)
  }
  await plan.check.open()
  await plan.check.button('逐条确认 3 处').click()
  await walkthrough.step(1, 3).waitFor()
  await highlight(plan).toBe('筹集慰问金600010000元')
  for (const chip of await editor.readings().all())
    await expect.poll(async () => (await boxOf(chip)).right).toBeLessThanOrEqual(390)
  await expect
    .poll(async () => (await boxOf(editor.goals().first())).bottom)
    .toBeLessThanOrEqual((await boxOf(walkthrough.sheet)).y)
  await expectLargeButtons()
  expect(await violations(plan.page)).toEqual([])

  await walkthrough.button('更正…').tap()
  await correction.cancelButton.tap()
  await walkthrough.sheet.locator('button:focus').waitFor()
  await walkthrough.button('更正…').tap()
  await correction.input('figure').fill('6000')
  await correction.saveButton.tap()
  await walkthrough.step(2, 3).waitFor()
  await focus(plan).toBe('35')
  await expect.poll(() => hasFocus(walkthrough.sheet)).toBe(true)

  await walkthrough.button('上一处').click()
  await walkthrough.step(1, 3).waitFor()
  await expectLargeButtons()
  for (const name of ['下一处', '跳过', /^对$/u]) await walkthrough.button(name).click()
  await walkthrough.end.waitFor()
  await walkthrough.button('完成').click()
  await walkthrough.sheet.waitFor({ state: 'hidden' })
})

test.each([
  ['zh-Hant', '逐條確認 3 處', '第 1 處，共 3 處', '結束確認'],
  ['en', 'Check 3 places one by one', '1 of 3', 'Exit review'],
] as const)(
  'the walkthrough works in %s and dark mode, and exiting focuses its start button',
  async (language, start, progress, exit) => {
    const plan = await mount(DOUBTFUL, { language, dark: true })
    await plan.check.open()
    await plan.check.button(start).click()
    await plan.walkthrough.text(progress).waitFor()
    expect(await violations(plan.page)).toEqual([])
    await plan.walkthrough.button(exit).click()
    await focus(plan).toBe(start)
    await highlight(plan).toBe('')
  },
)

test('[R5] a placeholder year offers the plan’s years, and the answer replaces it in the text', async () => {
  const plan = await mount(
    '2025—2026学年第一学期工作计划\n一、主要工作\n继续抓好20xx年的教师培训工作，每季召开一次委员会会议。\n二、月程安排\n九月份：\n1、开学典礼\n~年1月：\n1、总结',
  )
  const { editor, walkthrough } = plan
  await plan.check.startWalkthrough()
  await walkthrough.text('这里的年份没写清楚。是哪一年？').waitFor()
  await highlight(plan).toBe('20xx年')
  await focus(plan).toBe('2025')
  await expect.poll(() => walkthrough.button('更正').count()).toBe(0)
  // The task in the same paragraph is a separate question.
  await expect.poll(() => walkthrough.preview.count()).toBe(0)
  expect(await violations(walkthrough.root)).toEqual([])
  await plan.press('ArrowDown', 'Enter')
  await expect.poll(() => editor.content()).toContain('继续抓好2026年的教师培训工作')
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).toContain('继续抓好20xx年的教师培训工作')
})

test('a goal found in a list is confirmed by keyboard', async () => {
  const plan = await mount('2026年工作计划')
  const { editor, walkthrough } = plan
  await editor.clickEnd('2026年工作计划')
  await plan.type('', '- 甲', '全年举办培训班4期', '乙')
  await plan.check.startWalkthrough()
  await walkthrough.text('这段话里找到').waitFor()
  await focus(plan).toBe('对')
  await expect.poll(() => walkthrough.preview.innerText()).toMatch(/举办培训班\s*4期/u)
  await plan.press('Enter')
  // The start button is gone, so the focus moves to the panel's summary.
  await focus(plan).toBe('完成')
  await plan.press('Enter')
  await focus(plan).toContain('没有发现')
})

test('[R5] a month heading that may start with a list number is resolved by one answer', async () => {
  const plan = await mount(
    '2026年工作计划\n一、指导思想\n围绕中心。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、劳动竞赛',
  )
  const { editor, walkthrough } = plan
  await editor.questionChips('是3、4月，还是4月？').waitFor()
  await plan.check.startWalkthrough(1)
  await walkthrough.text('这项工作在哪几个月？').waitFor()
  await highlight(plan).toBe('春游')
  await focus(plan).toBe('3月、4月')
  expect(await violations(plan.page)).toEqual([])
  await plan.press('ArrowDown')
  await focus(plan).toBe('4月')
  await plan.press('Enter')
  await walkthrough.end.waitFor()
  const months = () => expect.poll(async () => (await editor.monthlyItems())[0]?.months)
  await months().toBe('4')
  await expect.poll(() => editor.questionChips().count()).toBe(0)
  await plan.press('ArrowLeft')
  await walkthrough.button('3月、4月').click()
  await months().toMatch(/3.4/u)
})

test('[R6] a confirmed reading does not count as skipped, and Enter skips a question without choices', async () => {
  const plan = await mount(
    '工作计划\n一、工作\n每周公布检查的结果，并向老师汇报。每月进行一次总评，表扬先进。\n201x年的旧账。\n200x年的新账。',
  )
  const { walkthrough } = plan
  await plan.press('Alt+q')
  await walkthrough.text('这一段里找到几项工作').waitFor()
  await focus(plan).toBe('对')
  await plan.press('Enter')
  for (const step of [2, 3]) {
    await walkthrough.step(step, 3).waitFor()
    await focus(plan).toBe('跳过')
    await plan.press('Enter')
  }
  await walkthrough.text('2 处已跳过，不再问。').waitFor()
})

test('[R6] 不对 removes a reading for everybody, and can be undone or taken back', async () => {
  const plan = await mount(
    '工作计划\n一、工作\n每周公布检查的结果，并向老师汇报。每月进行一次总评，表扬先进。',
  )
  const colleague = await plan.openAs('member')
  const { walkthrough } = plan
  await colleague.table.openPanel()
  const items = () => expect.poll(() => colleague.table.rows.count())
  await items().toBe(2)
  await plan.press('Alt+q')
  await walkthrough.button(/^去掉.*总评/u).click()
  await items().toBe(1)
  await plan.press('ControlOrMeta+z')
  await items().toBe(2)
  await walkthrough.button('不对').click()
  await items().toBe(0)
  await walkthrough.button('上一处').click()
  await walkthrough.button('对', { exact: true }).click()
  await items().toBe(2)
  await walkthrough.end.waitFor()
})

test('Enter confirms a task in prose as previewed and leaves its paragraph unchanged', async () => {
  const plan = await mount(
    '2026年工作计划\n一、措施\n每学期召开一次职工座谈会，广泛听取一线职工对食堂和班车的意见，把大家关心的事情办好办实，让职工安心工作。',
  )
  const { walkthrough, table } = plan
  const paragraphHtml = () => plan.editor.block('职工座谈会').evaluate((element) => element.outerHTML)
  const before = await paragraphHtml()
  await plan.press('Alt+q')
  const preview = await walkthrough.previewedTasks.last().innerText()
  await focus(plan).toBe('对')
  await plan.press('Enter')
  await walkthrough.button('完成').click()
  await table.openPanel()
  await table.text(preview, { exact: true }).first().waitFor()
  await expect.poll(() => table.root.textContent()).not.toContain('安心工作')
  await expect.poll(() => paragraphHtml()).toBe(before)
})

test('a field that is entered from a question about prose answers it', async () => {
  const plan = await mount('2026年工作计划\n一、措施\n每学期召开一次职工座谈会。')
  await plan.check.startWalkthrough(1)
  await plan.walkthrough.button('更正…').click()
  await plan.correction.correct('owners', '王芳')
  await plan.walkthrough.end.waitFor()
  await plan.editor.block('负责人：王芳').waitFor()
})

test('[R5][R9] two uncertain figures in one block are resolved in turn, by key and by form', async () => {
  const plan = await mount(
    '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项，编印简报46期。',
  )
  const { editor, correction } = plan
  await plan.check.startWalkthrough(3)
  await focus(plan).toBe('6000-10000')
  await plan.press('Enter')
  await focus(plan).toBe('35')
  await plan.press('ArrowDown', 'Enter')
  await editor.readings('3–5项').waitFor()
  await focus(plan).toBe('46')
  await plan.press('e')
  await correction.saveButton.waitFor()
  await expect.poll(() => correction.input('figure').inputValue()).toBe('46期')
  await correction.saveValue('6')
  await editor.readings('6期').waitFor()
  await editor.readings('3–5项').waitFor()
  await plan.walkthrough.end.waitFor()
})

test('the focus follows a corrected item to its new month, and a corrected last question to the end', async () => {
  const plan = await mount(`${DOUBTFUL}\n3、每周检查食堂`)
  const { table, correction, walkthrough } = plan
  await table.openPanel()
  await table.row('检查食堂').openFields()
  await correction.setMonth('3月', false)
  await correction.setMonth('5月', true)
  await correction.save()
  await table.group('5月').text('检查食堂').waitFor()
  await expect.poll(() => hasFocus(table.row('检查食堂').root)).toBe(true)

  await plan.check.startWalkthrough(3)
  for (const step of [1, 2]) {
    await walkthrough.step(step, 3).waitFor()
    await plan.press('Escape')
  }
  await focus(plan).toBe('对')
  await plan.press('Enter')
  await walkthrough.end.waitFor()
  await walkthrough.button('再问一遍').click()
  await focus(plan).toBe('6000-10000')
  await plan.press('Escape')
  await focus(plan).toBe('35')
  await plan.press('e')
  await correction.saveValue('30')
  await walkthrough.end.waitFor()
  await focus(plan).toBe('完成')
})
