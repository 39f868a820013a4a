import { expect, test } from 'vitest'
import { cell, docOfNodes, item, node, paragraph, row } from '../fixtures/formattedPlan.ts'
import { mount, mountEmpty } from './harness/mount.ts'

const PLAN = '一、月程安排\n五月份：\n1.举办趣味运动会，奖品800元。\n2.走访老职工。\n六月份：\n慰问一线。'
const items = async ({ editor }: Awaited<ReturnType<typeof mount>>): Promise<string[]> =>
  (await editor.monthlyItems()).map(({ months, text }) => `${months} ${text}`)

const wordList = (...lines: [marker: string, text: string][]): { html: string; text: string } => ({
  html: lines
    .map(
      ([marker, text]) =>
        `<p class=MsoListParagraph style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>${marker}<span>&nbsp;&nbsp;</span></span><![endif]>${text}</p>`,
    )
    .join(''),
  text: lines.map((line) => `${line.join('\t')}\r\n`).join(''),
})

test('pasted list paragraphs become items of the month at the cursor, without their own numbers', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  const [first, second, june] = await items(plan)
  for (const pasted of [
    wordList(['3.', '清点器材。'], ['4.', '招募志愿者20名。']),
    wordList(['·', '清点器材。'], ['·', '招募志愿者20名。']),
    { text: '（1）清点器材。\n（2）招募志愿者20名。\n' },
    { text: '清点器材。\n招募志愿者20名。', html: '<ol><li>清点器材。</li><li>招募志愿者20名。</li></ol>' },
  ]) {
    await editor.clickEnd('走访老职工')
    await plan.press('Enter')
    await editor.paste(pasted)
    await expect.poll(() => items(plan)).toEqual([first, second, '5 清点器材。', '5 招募志愿者20名。', june])
    await plan.pressTimes('ControlOrMeta+z', 2)
    await expect.poll(() => items(plan)).toEqual([first, second, june])
  }
})

test('a paste inside an item leaves it whole, under one month heading', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  for (const pasted of [
    { text: '950\r\n', html: '<table><tr><td class=xl65 align=right>950</td></tr></table>' },
    { text: '\n950\r\n' },
    { text: '950', html: '<h3>950</h3>' },
  ]) {
    await editor.selectAfter('举办趣味运动会，奖品', '800')
    await editor.paste(pasted)
    await expect.poll(() => editor.lines()).toContain('举办趣味运动会，奖品950元。')
    await plan.press('ControlOrMeta+z')
  }
  await editor.selectAfter('举办趣味')
  await editor.paste({
    text: '跳绳\t拔河\n12\t30',
    html: '<table><tr><td>跳绳<td>拔河<tr><td>12<td>30</table>',
  })
  await expect
    .poll(() => editor.lines())
    .toEqual(['月程安排', '举办趣味运动会，奖品800元。', '走访老职工。', '跳绳拔河1230', '慰问一线。'])
  await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['五月份：', '六月份：'])
})

test('Tab in the last cell goes on in a new row, and merged cells say the same name once', async () => {
  const plan = await mountEmpty()
  await plan.editor.paste({
    text: '',
    html: '<table><tr><td>事项<td>谁办<tr><td>体检<td>赵敏<tr><td>春游<td>赵敏</table>',
  })
  await plan.press('Tab')
  await plan.type('团拜')
  await expect
    .poll(() => plan.editor.listing())
    .toBe('row 事项 | 谁办\nrow 体检 | 赵敏\nrow 春游 | 赵敏\nrow 团拜 | ')
  const names = plan.editor.find('td', '赵敏')
  await names.first().click()
  await names.last().click({ modifiers: ['Shift'] })
  await plan.click('合并单元格')
  await expect.poll(() => plan.editor.find('td[rowspan="2"]').innerText()).toBe('赵敏')
})

test.each([
  ['its words', ['Shift+End'], ['5 ', '5 走访老职工。']],
  ['its whole line', ['Shift+ArrowDown'], ['5 走访老职工。']],
])(
  '[variant %$] an item cut by %s and pasted after another month’s last is that month’s next',
  async (_how, keys, may) => {
    const plan = await mount(PLAN)
    const { editor } = plan
    await editor.clickStart('举办趣味运动会')
    await plan.press(...keys)
    const cut = await editor.copy('ControlOrMeta+x')
    await editor.selectAfter('慰问一线。')
    await plan.press('Enter')
    await editor.paste(cut)
    await expect.poll(() => items(plan)).toEqual([...may, '6 慰问一线。', '6 举办趣味运动会，奖品800元。'])
    await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['五月份：', '六月份：'])
  },
)

test('[T4] a line keeps its id when it is cut and pasted after a reload, or dragged to another month, and a copy gets another', async () => {
  const plan = await mount(PLAN)
  const { editor, page } = plan
  const idsOf = (words: string): Promise<unknown[]> =>
    editor.block(words).evaluateAll((blocks) => blocks.map((block) => block.getAttribute('data-id')))
  const [id] = await idsOf('走访老职工')
  expect(id).toBeTypeOf('string')
  await editor.selectAfter('', '走访老职工。')
  const cut = await editor.copy('ControlOrMeta+x')
  await plan.ready()
  await plan.remount()
  await plan.ready()
  await editor.clickEnd('慰问一线')
  await plan.press('Enter')
  await editor.paste(cut)
  await expect.poll(() => idsOf('走访老职工')).toEqual([id])

  await editor.selectAfter('', '走访老职工。')
  const { x, y } = await page.evaluate(
    () => getSelection()?.getRangeAt(0).getBoundingClientRect().toJSON() as DOMRect,
  )
  await page.mouse.move(x + 20, y + 8)
  await page.mouse.down()
  await page.mouse.move(x + 30, y, { steps: 3 })
  await editor.items().nth(1).hover()
  await page.mouse.up()
  await expect.poll(async () => (await items(plan))[1]).toBe('5 走访老职工。')
  expect(await idsOf('走访老职工')).toEqual([id])

  await editor.selectAfter('', '走访老职工。')
  const copied = await editor.copy()
  await plan.press('Backspace')
  await editor.clickEnd('慰问一线')
  await plan.press('Enter')
  await editor.paste(copied)
  await expect.poll(async () => (await items(plan))[3]).toBe('6 走访老职工。')
  expect(await idsOf('走访老职工')).not.toEqual([id])
})

test('[soak] an item cut with the line end before it joins the month where it is pasted', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  await editor.selectBetween('走访老职工。', '慰问一线。', 5)
  await editor.narrowSelection(6, 7)
  const cut = await editor.copy('ControlOrMeta+x')
  await editor.selectAfter('800元。')
  await editor.paste(cut)
  await expect
    .poll(() => items(plan))
    .toEqual(['5 举办趣味运动会，奖品800元。', '5 慰问一线。', '5 走访老职工。'])
})

test('[soak] items pasted at the start of a month’s first item come under its heading', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  const [first, second] = await items(plan)
  await editor.selectBetween('举办趣味', '慰问一线')
  const copied = await editor.copy()
  await editor.clickStart('慰问一线')
  await editor.paste(copied)
  await expect
    .poll(() => items(plan))
    .toEqual([first, second, '6 举办趣味运动会，奖品800元。', '6 走访老职工。', '6 慰问一线。'])
  await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['五月份：', '六月份：'])
})

test('[soak] a line and its table pasted into a paragraph or a list leave the text behind the cursor below the table', async () => {
  const table = node('table', {}, row(cell('项目'), cell('金额')), row(cell('春游'), cell('800')))
  const list = node('bulletList', {}, item('专款专用。'))
  const plan = await mount(
    docOfNodes([paragraph('经费如下：'), table, paragraph('未尽事宜另行通知。'), list]),
  )
  const { editor } = plan
  await editor.selectBetween('经费如下', '800', 3)
  const copied = await editor.copy()
  const rows = '项目|金额|春游|800|'
  // A cell's text ends with a bar, any other block's with ¶.
  const text = async (): Promise<string> =>
    (await editor.xml())
      .replaceAll('</paragraph></tablecell>', '|')
      .replaceAll('</paragraph>', '¶')
      .replace(/<[^>]*>/gu, '')
  for (const [target, offset, result] of [
    ['未尽事宜', 0, `${rows}经费如下：¶${rows}未尽事宜另行通知。¶`],
    ['未尽事宜', 4, `未尽事宜¶经费如下：¶${rows}另行通知。¶`],
    ['专款专用', 0, `通知。¶经费如下：¶${rows}专款专用。¶`],
  ] as const) {
    await editor.selectAfter('', target)
    await editor.narrowSelection(offset, 0)
    await editor.paste(copied)
    await expect.poll(text).toContain(result)
    await plan.press('ControlOrMeta+z')
  }
})
