/** Each row's chips beside its line. */
import type { Editor } from '@tiptap/core'
import { expect, test } from 'vitest'
import { cell, docOfNodes, headerRow, item, node, row } from '../fixtures/formattedPlan.ts'
import { violations } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { rowsOf, storedPlan } from './harness/table.ts'

const TEXT = [
  '云岭小学工会2027年工作计划',
  '一、工作目标',
  '1、6月底前组织文体活动不少于6次。',
  '二、每月安排',
  '三月份：',
  '1、插花活动（时间：3月8日；负责人：李敏、王芳；经费：2000元）',
  '2、趣味运动会',
  '3、走访职工，经费500元',
  '四月份：',
  '1、慰问王芳',
  '2、端午节慰问，人均200元',
  '三、经费',
  '全年预算9万元。',
  '办公用品：1500元',
  '四、措施',
  '建成职工书屋2个。建成户外驿站3个。',
  '感谢各位老师的支持。',
].join('\n')

const heading = (level: number, text: string) => node('heading', { level }, text)
const chipsOf = (plan: MountedPlan, text: string) => expect.poll(() => plan.chips.of(text))

test('each row and sum has its chips, a month has its subtotal, and none of them is text', async () => {
  const plan = await mount(TEXT)
  const { chips, editor, page } = plan
  await chipsOf(plan, '文体活动').toEqual(['≥6次 | 6月底前'])
  await chipsOf(plan, '插花').toEqual(['3月8日 | 李敏 +1 | 2,000元'])
  await chipsOf(plan, '趣味').toEqual(['工作'])
  await chipsOf(plan, '全年预算').toEqual(['总预算 | 90,000元'])
  await chipsOf(plan, '办公用品').toEqual(['1,500元'])
  await chipsOf(plan, '书屋').toEqual(['2个', '3个'])
  expect(await chips.subtotals()).toEqual(['2,500元', ''])
  await editor.selectAfter('趣味')
  await chipsOf(plan, '趣味').toEqual(['工作 | ＋ 日期 | ＋ 负责人 | ＋ 经费'])
  expect(await violations(page)).toEqual([])

  await plan.press('ControlOrMeta+a')
  for (const text of [editor.selectedText(), editor.root.textContent(), editor.root.ariaSnapshot()])
    expect(await text).not.toContain('2,000')
  await page.emulateMedia({ media: 'print' })
  expect(await editor.find('.row-chip').filter({ visible: true }).count()).toBe(0)
})

test.each([1440, 1024, 800])(
  '[variant %$] at %i px, chips stand beside a list’s line and below a paragraph of several rows, on the sheet',
  async (width) => {
    const { chips, editor, page } = await mount(TEXT, { width })
    await editor.selectAfter('插花')
    const [chip, sheet] = [await boxOf(chips.chip('插花', '⋯')), await boxOf(page.locator('.sheet'))]
    const words = await boxOf(editor.readings('3月'))
    expect((await boxOf(chips.chip('插花', '3月8日'))).x).toBeGreaterThanOrEqual(words.right)
    expect(chip.right).toBeLessThanOrEqual(sheet.right)
    expect((await boxOf(chips.chip('书屋', '2个'))).y).toBeGreaterThan(
      (await boxOf(editor.readings('3个'))).bottom,
    )
  },
)

test('a month’s subtotal leaves out a line that is dated in another month', async () => {
  const plan = await mount(TEXT.replace('2、趣味运动会', '2、5月14日举办棋赛，经费800元'))
  await chipsOf(plan, '棋赛').toEqual([expect.stringContaining('800元')])
  expect(await plan.chips.subtotals()).toEqual(['2,500元', ''])
})

test('a long plan has chips only near the screen, and they follow an edit and a jump', async () => {
  const tasks = Array.from({ length: 400 }, (_, at) => `${at + 1}、走访第${at + 1}分会，经费${at + 100}元`)
  const plan = await mount(['云岭小学工会2027年工作计划', '一、每月安排', '三月份：', ...tasks].join('\n'))
  await chipsOf(plan, '第1分会').toEqual(['100元'])
  await chipsOf(plan, '第400分会').toEqual([])
  await plan.chips.set('第2分会', '101元', '900')
  await plan.chips.chip('第2分会', '900元').waitFor()
  await plan.press('ControlOrMeta+End')
  await chipsOf(plan, '第399分会').toEqual(['498元'])
  await chipsOf(plan, '第1分会').toEqual([])
})

test('no line of a list moves when its chips arrive', async () => {
  const plan = await mount(TEXT)
  const { chips, editor } = plan
  await editor.clickEnd('趣味运动会')
  await chipsOf(plan, '趣味').toHaveLength(1)
  // In one task, so that no pause can come between the words and the look at the lines.
  const tops = (words: string): Promise<number[]> =>
    editor.root.evaluate((root: HTMLElement & { editor: Editor }, typed) => {
      if (typed) root.editor.view.dispatch(root.editor.state.tr.insertText(typed))
      return [...root.children].map((line) => line.getBoundingClientRect().top)
    }, words)
  const before = await tops('，3月20日在操场举行，由李敏负责，经费800元')
  await chips.chip('趣味', '800元').waitFor()
  expect(await tops('')).toEqual(before)
})

test.each([
  ['a desk', {}],
  ['a phone', PHONE],
])('[variant %$] on %s, a chip is edited in its place, offline too', async (_name, device) => {
  const plan = await mount(TEXT, device)
  const { chips, editor } = plan
  await plan.tab.setOffline(true)
  await chips.set('文体活动', '≥6次', '不少于8次')
  await chips.set('趣味', '＋ 经费', '800')
  await chips.set('办公用品', '1,500元', '1600')
  await chips.open('趣味', '＋ 负责人')
  await chips.button('王芳').click()
  await chipsOf(plan, '趣味').toEqual([expect.stringContaining('王芳 | 800元')])
  await expect.poll(() => chips.subtotals()).toEqual(['3,300元', ''])
  expect(await editor.lines()).toEqual(
    expect.arrayContaining([
      '6月底前组织文体活动不少于8次。',
      '办公用品：1600元',
      '趣味运动会（负责人：王芳；经费：800元）',
    ]),
  )
})

test('the keyboard reaches a chip through the line menu, and returns to its place in the text', async () => {
  const plan = await mount(TEXT)
  const { answers, chips, editor } = plan
  await answers.openLine('走访')
  await expect.poll(() => plan.focusedText()).toMatch(/^这一段是/u)
  await plan.pressTimes('ArrowDown', 7)
  await expect.poll(() => plan.focusedText()).toBe('经费：500元')
  await plan.press('Enter')
  await chips.root.locator('input:focus').waitFor()
  expect(await violations(chips.root)).toEqual([])
  await plan.type('650', '')
  await expect.poll(() => editor.lineWithCursor()).toBe('走访|职工，经费650元')
  await plan.press('ControlOrMeta+z')
  await chips.chip('走访', '500元').waitFor()
})

test('a click on another chip saves the open one, and Escape does not', async () => {
  const plan = await mount(TEXT)
  const { chips } = plan
  await chips.open('走访', '500元')
  await chips.input.fill('700')
  await chips.chip('文体活动', '≥6次').click()
  await chips.chip('走访', '700元').waitFor()
  await chips.input.fill('9')
  await plan.press('Escape')
  await chips.root.waitFor({ state: 'detached' })
  await chips.chip('文体活动', '≥6次').waitFor()
})

test('[R14] two clicks make a sum income, a cost again, or another amount', async () => {
  const plan = await mount(TEXT)
  const { answers, chips } = plan
  await chips.open('走访', '500元')
  await chips.button('收入').click()
  await expect.poll(async () => (await storedPlan(plan)).income?.[0]?.amount.value).toBe(500)
  await chips.open('走访', '+500元')
  await answers.choose('支出 500元')
  await chips.chip('走访', '500元').waitFor()

  for (const [line, words] of [
    ['端午节', '200元/人？'],
    ['全年预算', '90,000元'],
  ] as const) {
    await chips.open(line, words)
    await answers.item('另填金额').click()
    await answers.total.fill('4000')
    await plan.press('Enter')
    await chips.chip(line, '4,000元').waitFor()
  }
})

test('[R17] a name that is only offered is dashed, and one click makes it the owner', async () => {
  const plan = await mount(TEXT)
  await plan.chips.chip('慰问王芳', '王芳？').click()
  await plan.chips.chip('慰问王芳', '王芳').waitFor()
  await expect
    .poll(async () => (await storedPlan(plan)).monthly.find(({ title }) => title === '慰问王芳')?.owners)
    .toEqual(['王芳'])
})

test('[R13] two clicks change a row’s kind, also among several, or make a row of the cursor’s line', async () => {
  const plan = await mount(TEXT)
  const { answers, chips, editor } = plan
  await chips.open('趣味', '⋯')
  await answers.choose('目标')
  await chips.line('书屋').hover()
  await chips.chip('书屋', '⋯').last().click()
  await answers.choose('普通文字')
  await chipsOf(plan, '书屋').toEqual([expect.stringMatching(/^2个/u)])
  await editor.selectAfter('感谢')
  await chips.offer.hover()
  await plan.button('＋ 工作').click()
  await rowsOf(plan).toEqual(expect.arrayContaining(['goal 趣味运动会', ' 感谢各位老师的支持']))
  await expect.poll(() => chips.offer.count()).toBe(0)
})

test('⋯ shows in the line that the mouse was moved onto, and in the cursor’s', async () => {
  const { chips, editor, page } = await mount(TEXT)
  const isShown = (text: string): Promise<boolean> =>
    chips.chip(text, '⋯').evaluate((chip) => getComputedStyle(chip, '::after').visibility === 'visible')
  await editor.selectAfter('趣味')
  await chips.line('走访').hover()
  await expect.poll(() => Promise.all(['走访', '趣味', '慰问王芳'].map(isShown))).toEqual([true, true, false])
  await page.mouse.move(0, 0)
  await expect.poll(() => isShown('走访')).toBe(false)
})

test('[R13] on a phone, a tap on a plain line and a tap on a kind make it a row', async () => {
  const plan = await mount(TEXT, PHONE)
  await chipsOf(plan, '走访').not.toEqual([])
  await plan.editor.block('感谢').tap()
  await plan.button('＋ 工作').tap()
  await rowsOf(plan).toContain(' 感谢各位老师的支持')
})

test('in 建议模式, a chip’s new value becomes a suggestion', async () => {
  const plan = await mount(TEXT)
  await plan.suggesting.start()
  await plan.chips.set('走访', '500元', '900')
  await plan.suggesting.submit(1)
  await plan.chips.chip('走访', '500元').waitFor()
  await plan.comments.click('采纳')
  await plan.chips.chip('走访', '900元').waitFor()
})

test('a reader sees the values, and is asked nothing', async () => {
  const plan = await mount(TEXT, { role: 'delegate' })
  await plan.chips.chip('插花', '2,000元').click()
  expect([await plan.chips.root.count(), await plan.chips.dashed()]).toEqual([0, []])
})

test('a label is folded unless it has the cursor, a match or a comment', async () => {
  const plan = await mount(TEXT)
  const { editor, findBar, comments } = plan
  const isShown = () => expect.poll(() => editor.readings('3月').isVisible())
  await isShown().toBe(false)
  await editor.selectAfter('插花')
  await isShown().toBe(true)
  await editor.selectAfter('感谢')
  await isShown().toBe(false)
  await plan.press('ControlOrMeta+f')
  await findBar.root.getByRole('textbox').or(findBar.root.getByRole('searchbox')).first().fill('李敏')
  await isShown().toBe(true)
  await plan.press('Escape')
  await comments.add('李敏', '她有空吗')
  await comments.thread('有空').root.waitFor()
  await editor.selectAfter('感谢')
  await expect.poll(() => editor.find('[data-cursor]').textContent()).toContain('感谢')
  await isShown().toBe(true)
})

test('a bulleted line has its chips, and a table’s row has its kind and its open sums', async () => {
  const plan = await mount(
    docOfNodes([
      heading(0, '2027年工作计划'),
      heading(1, '经费'),
      node('bulletList', {}, item('报刊：600元')),
      heading(1, '活动安排'),
      node(
        'table',
        {},
        headerRow('时间', '活动名称', '经费'),
        ...[
          ['5月', '书展', '300元'],
          ['6月', '义卖', '人均20元'],
        ].map((texts) => row(...texts.map((text) => cell(text)))),
      ),
    ]),
  )
  const { answers, chips, editor } = plan
  await chips.set('报刊', '600元', '650')
  await editor.find('li', '报刊：650元').waitFor()
  await expect.poll(() => chips.dashed()).toEqual(['20元/人？'])
  await chips.chip('300元', '工作').click()
  await answers.choose('普通文字')
  await rowsOf(plan).not.toContain('5 书展')
  await chips.offer.waitFor()
})

test('[R19] words that she made a task stay one when she retypes their end with an input method', async () => {
  const plan = await mount('2027年工作计划\n一、主要措施\n多想办法，今年新建兴趣小组3个，让大家都有去处。')
  const { editor, answers, page } = plan
  await editor.selectAfter('多想办法，', '今年新建兴趣小组3个')
  await answers.openAtCursor()
  await answers.choose('工作')
  await editor.selectAfter('兴趣小组', '3个')
  for (const [letters, word] of [
    ['si', '四'],
    ['zhi', '支'],
  ] as const) {
    for (let count = 1; count <= letters.length; count++) await editor.compose(letters.slice(0, count))
    await page.keyboard.insertText(word)
  }
  await expect.poll(() => editor.find('[data-read-as]').allTextContents()).toEqual(['今年新建兴趣小组四支'])
  expect(await editor.content()).toContain('多想办法，今年新建兴趣小组四支，让大家都有去处。')
})

test('on a phone, a sum’s menu is a sheet at the bottom of the screen', async () => {
  const { answers, chips } = await mount(TEXT, PHONE)
  await chips.line('端午节').locator('.chip-asks').click()
  await answers.root.waitFor()
  const { x, y, width, height } = await boxOf(answers.root)
  expect([x, width, Math.round(y + height)]).toEqual([0, PHONE.width, PHONE.height])
})

test('the chips below a paragraph stand in columns, however wide its sums are', async () => {
  const { chips } = await mount(TEXT.replace('驿站3个。', '驿站3个，经费12000000元。'))
  const [first, second] = [chips.chip('书屋', '2个'), chips.chip('书屋', '3个')]
  await chips.chip('书屋', '12,000,000元').waitFor()
  expect((await boxOf(first)).x).toBe((await boxOf(second)).x)
})

test('a member’s chip has as much of her name as the line has', async () => {
  await backend().app.join(await backend().user('chair'), 'member', 'Marguerite Oyelaran')
  const plan = await mount('Choir plan 2027\nMay\n- Concert', { language: 'en' })
  await plan.editor.clickEnd('Concert')
  await plan.type('', 'Picnic, Marguerite, £40', '')
  await chipsOf(plan, 'Picnic').toEqual(['Marguerite | £40'])
  expect(await plan.chips.chip('Picnic', 'Marguerite').getAttribute('title')).toContain('Oyelaran')
})
