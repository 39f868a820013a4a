import { expect, test } from 'vitest'
import { docOfFile } from '../fixtures/formattedPlan.ts'
import { violations } from '../harness/axe.ts'
import { correctable, correctIn, type FixFields } from '../harness/correcting.ts'
import { boxOf, hasFocus, isReachable } from '../pages/controls.ts'
import { backend, mount, type MountedPlan, mountPath, PHONE } from './harness/mount.ts'

const withGoal = (goal: string): string => `2026年工作计划\n一、工作目标\n1、${goal}`

/** A goal block with a stored correction for each of its goals. */
function mountCorrected(goal: string, ...corrections: FixFields[]): Promise<MountedPlan> {
  const doc = docOfFile(withGoal(goal))
  for (const [at, fields] of corrections.entries()) correctIn(doc, correctable(doc)[0], fields, at)
  return mount(doc)
}

/** Waits for chips that have these values. */
async function expectReadings({ chips }: MountedPlan, ...values: string[]): Promise<void> {
  for (const value of values)
    await expect
      .poll(() => chips.values())
      .toContainEqual(expect.stringMatching(new RegExp(`^${value}`, 'u')))
}

const chipsLike = async ({ chips }: MountedPlan, pattern: RegExp): Promise<string[]> =>
  (await chips.values()).filter((words) => pattern.test(words))

/** Replaces the text before the cursor. */
async function retype(plan: MountedPlan, before: string, after: string): Promise<void> {
  await plan.pressTimes('Backspace', before.length)
  await plan.type(after)
}

test('[R9] the check lists a correction whose text was rewritten, and writes it into the words or removes it', async () => {
  const plan = await mountCorrected('6月底前由王芳负责慰问职工12人次。', { value: 15 })
  const { editor, check } = plan
  const finding = check.text('原来的更正已不适用：目标值 15人次')
  await expectReadings(plan, '15人次')
  await editor.clickEnd('慰问职工')
  await retype(plan, '12人次。', '18人次。')
  await expectReadings(plan, '18人次')
  await check.open()
  await check.quote('18人次。').waitFor()
  await finding.waitFor()
  expect(await violations(plan.page)).toEqual([])
  await check.button(/^再次采用/u).click()
  await editor.block('6月底前由王芳负责慰问职工15人次。').waitFor()
  await check.text('已改好').waitFor()
  await check.text('已改好').waitFor({ state: 'detached' })
  await expect.poll(() => hasFocus(check.emptyState)).toBe(true)
  await plan.press('ControlOrMeta+z')
  await expectReadings(plan, '18人次')

  await editor.clickEnd('慰问职工')
  await retype(plan, '18人次。', '。')
  // Until the panel has caught up, its button applies to the earlier text.
  await check.quote('慰问职工。').waitFor()
  await finding.waitFor()
  await check.button(/^再次采用/u).click()
  // The correction restores the unit too.
  await expectReadings(plan, '15人次')
  await finding.waitFor({ state: 'hidden' })
  await plan.press('ControlOrMeta+z')
  await check.button(/^去掉/u).click()
  await expect.poll(() => check.text('原来的更正已不适用').count()).toBe(0)
})

test('[R9][T5] online and offline values merge beside a stored correction, and undo reverts only one’s own', async () => {
  const id = await backend().createPlan(withGoal('6月底前由王芳负责举办讲座4场，参加人数达到120人次。'))
  const legacy = await backend().connect(id, 'chair')
  correctable(legacy.doc)[0]?.setAttribute('fixOwners', '{"owners":["李红"],"was":{"owners":["王芳"]}}')
  await legacy.until(() => legacy.acked === legacy.sent)
  const a = await (await mountPath(`/plan/${id}`)).ready()
  const b = await a.openAs('member')
  await b.tab.setOffline(true)
  await b.status('offline').waitFor()
  await a.correctValue('4场', '5')
  await expectReadings(a, '5场')
  await b.correctValue('120人次', '150')
  await expectReadings(b, '150人次')
  await b.openFields('6月')
  await b.correction.correct('deadline', '9月')
  await expectReadings(b, '9月')
  await b.tab.setOffline(false)
  for (const plan of [a, b]) await expectReadings(plan, '5场', '150人次', '9月', '李红')
  await b.editor.root.focus()
  await b.press('ControlOrMeta+z')
  for (const plan of [a, b]) await expectReadings(plan, '6月', '5场', '李红')
})

test('[soak][R9] a correction stays with its goal when another goal is typed before it', async () => {
  const plan = await mountCorrected('慰问职工12人次。', { value: 15 })
  await expectReadings(plan, '15人次')
  await plan.editor.clickEnd('慰问职工')
  await plan.press('Home')
  await plan.type('新建职工小家3个，')
  await plan.table.openPanel()
  await plan.table.row('新建职工小家').root.waitFor()
  const row = plan.table.row('慰问职工')
  await row.text('15人次').waitFor()
  await row.text('已更正').waitFor()
  await row.openFields()
  await plan.correction.text('自动识别：12人次').waitFor()
})

test('[soak][R9] each figure’s correction survives edits around it', async () => {
  const plan = await mountCorrected(
    '6月底前举办技能培训4期，参训人数达到120人次。',
    { value: 5 },
    { value: 150 },
  )
  const { editor, check } = plan
  await expectReadings(plan, '5期', '150人次')

  await editor.clickEnd('举办技能培训')
  await retype(plan, '。', '，编印简报4期。')
  await expect.poll(() => chipsLike(plan, /^\d+[期人]/u)).toEqual(['5期', '150人次', '4期'])
  await retype(plan, '20人次，编印简报4期。', '30人次。')
  await expectReadings(plan, '130人次')
  await check.open()
  await check.quote('130人次。').waitFor()
  await check.text('原来的更正已不适用：目标值 150人次').waitFor()
  expect(await violations(check.root)).toEqual([])
  await check.button(/^再次采用/u).click()
  await expectReadings(plan, '150人次')
  await expect.poll(() => chipsLike(plan, /^\d+期/u)).toEqual(['5期'])
})

test('[R4] the block menu sets a field by keyboard and returns the focus to the text', async () => {
  const plan = await mount(withGoal('慰问职工12人次。'))
  const { editor, correction, blockMenu } = plan
  await editor.clickEnd('慰问职工')
  await plan.press('Alt+Enter')
  await blockMenu.chooseWithKeys(/^填写或更正…$/u)
  await expect.poll(() => hasFocus(correction.root)).toBe(true)
  await correction.input('figure').fill('15')
  await plan.press('Enter')
  await expectReadings(plan, '15人次')
  await expect.poll(() => editor.hasFocus()).toBe(true)

  // With two goals in the block, the menu has an item for each.
  await editor.clickEnd('慰问职工')
  await retype(plan, '。', '，编印简报4期。')
  await expectReadings(plan, '4期')
  await plan.press('Alt+Enter')
  await blockMenu.item('填写：慰问职工 15人次…').waitFor()
  await blockMenu.chooseWithKeys(/^填写：编印简报 4期/u)
  await correction.input('figure').fill('6')
  await plan.press('Enter')
  await expectReadings(plan, '6期', '15人次')

  await editor.clickEnd('工作目标')
  await plan.press('Alt+Enter')
  await blockMenu.item('上移').first().waitFor()
  await expect.poll(() => blockMenu.item('填写或更正…').count()).toBe(0)
})

test('[soak][R4] a new value replaces a stored correction, and so does the automatic reading', async () => {
  const plan = await mountCorrected('慰问职工不少于12人次，编印简报4期。', { value: 15 }, { value: 6 })
  const { editor, correction } = plan
  await editor.selectAfter('慰问')
  await plan.openFieldsAtCursor()
  await correction.text('自动识别：不少于12人次').waitFor()
  expect(await violations(correction.root)).toEqual([])
  await correction.button('目标值恢复自动识别').click()
  await correction.save()
  await expectReadings(plan, '≥12人次', '6期')

  await plan.chips.set('编印简报', '6期', '8')
  await editor.block('慰问职工不少于12人次，编印简报8期。').waitFor()
  await expect.poll(() => editor.readingLabels()).toEqual(['≥12人次', '8期'])
})

test('[T9] on a phone, closing a chip’s editor leaves the text unfocused, so the keyboard stays closed', async () => {
  const doc = docOfFile(withGoal('慰问职工12人次。'))
  correctIn(doc, correctable(doc)[0], { value: 15 })
  const plan = await mount(doc, PHONE)
  const { editor, chips } = plan
  await chips.chip('慰问职工', '15人次').tap()
  await chips.input.waitFor()
  expect(await violations(plan.page)).toEqual([])
  await chips.button('取消').tap()
  await chips.root.waitFor({ state: 'detached' })
  expect(await editor.hasFocus()).toBe(false)

  // A new value is written in the sentence.
  await chips.chip('慰问职工', '15人次').tap()
  await chips.input.fill('18')
  await chips.button('保存').tap()
  await chips.root.waitFor({ state: 'detached' })
  await expect.poll(() => editor.readingLabels()).toEqual(['18人次'])
  await expect.poll(() => editor.hasFocus()).toBe(false)
})

test.each([
  [390, 700],
  [1024, 500],
])('[soak] a long form keeps its buttons in view at %i × %i', async (width, height) => {
  const plan = await mount('2026年工作计划\n一、月程安排\n三月份：\n1、双周五下午打太极拳', {
    width,
    height,
    touch: true,
  })
  const { editor, correction } = plan
  await editor.readings('双周五下午').tap()
  await plan.openFieldsAtCursor()
  await expect.poll(() => isReachable(correction.saveButton)).toBe(true)
  // No field shows below the buttons.
  const [actions, form] = [await boxOf(correction.actions), await boxOf(correction.root)]
  expect(Math.abs(actions.bottom - form.bottom)).toBeLessThan(2)
  // A focused field is not covered by them.
  await correction.input('amount').focus()
  await expect.poll(() => isReachable(correction.saveButton)).toBe(true)
  await expect
    .poll(async () => (await boxOf(correction.input('amount'))).bottom)
    .toBeLessThanOrEqual((await boxOf(correction.saveButton)).y)
})

test.each([
  ['click', {}],
  ['tap', PHONE],
] as const)(
  'a %s on marked words places the cursor, and the line menu opens the form',
  async (how, device) => {
    const plan = await mount(withGoal('慰问职工不少于12人次，由王芳负责。'), device)
    const { editor, correction } = plan
    await expect.poll(() => editor.markedWords().allInnerTexts()).toEqual(['不少于12人次', '王芳'])
    const { width } = await boxOf(editor.readings('≥12人次'))
    await editor.readings('≥12人次')[how]({ position: { x: width / 2, y: 10 } })
    await editor.cursorSettled()
    expect(await correction.root.count()).toBe(0)
    await plan.type('3')
    await expectReadings(plan, '≥312人次')
    await plan.openFieldsAtCursor()
    await expect.poll(() => correction.input('figure').inputValue()).toBe('不少于312人次')
  },
)

test('[soak] of two goals in one clause, the line menu opens the one whose figure has the cursor', async () => {
  const plan = await mount(withGoal('举办讲座4场120人次。'))
  await plan.openFields('120人次')
  await expect.poll(() => plan.correction.input('figure').inputValue()).toBe('120人次')
})

test('the form stays on the sheet, also where it fits neither above nor below its line', async () => {
  const plan = await mount(withGoal('6月底前由王芳负责慰问职工不少于12人次。'), { width: 1600, height: 600 })
  await plan.openFields('≥12人次')
  await expect.poll(() => isReachable(plan.correction.saveButton)).toBe(true)
  const [form, line] = [await boxOf(plan.correction.root), await boxOf(plan.editor.goals())]
  expect(form.x).toBeGreaterThan(line.x)
  expect(form.right).toBeLessThanOrEqual(line.right + 1)
})

test('text typed as soon as a chip’s editor gives the focus back goes to the end of its block', async () => {
  const { editor, chips } = await mountCorrected('慰问困难教职工不少于12人次，年底前完成。', {
    value: 15,
  })
  await chips.open('慰问困难', '≥15人次')
  await chips.root.locator('input:focus').waitFor()
  await editor.root.evaluate((root: HTMLElement) => {
    root.focus()
    document.execCommand('insertText', false, '：每季度三人')
  })
  await expect.poll(() => editor.lines()).toContain('慰问困难教职工不少于12人次，年底前完成。：每季度三人')
})
