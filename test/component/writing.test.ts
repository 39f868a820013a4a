import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { mount, mountEmpty, mountNewPlan } from './harness/mount.ts'

test('[T12] renaming a plan in the header writes its title line', async () => {
  const a = await mount('一、工作安排')
  const b = await a.openAs('member')
  await a.title('未命名的计划').click()
  await a.titleField.waitFor()
  expect(await violations(a.header.root)).toEqual([])
  await a.titleField.fill('2027年工会工作计划')
  await a.titleField.press('Enter')
  await b.title('2027年工会工作计划').waitFor()
  await expect.poll(() => b.editor.lines()).toEqual(['2027年工会工作计划', '工作安排'])

  await b.title('2027年工会工作计划').click()
  await b.type('2028年工会工作计划')
  await b.press('Escape')
  await expect.poll(() => b.editor.titles()).toEqual(['2027年工会工作计划'])

  await b.title('2027年工会工作计划').click()
  await b.type('2028年计划')
  await b.editor.root.click()
  await expect.poll(() => a.editor.titles()).toEqual(['2028年计划'])
})

test('[T12] the menus move the title, and return the focus to the text', async () => {
  const plan = await mountEmpty()
  const { editor } = plan
  await plan.type('/bt')
  await plan.insertMenu.option('计划标题').click()
  await plan.type('计划', '新的计划')
  await expect.poll(() => editor.titles()).toEqual(['计划'])
  await plan.press('Alt+Enter')
  await plan.blockMenu.item('计划标题').click()
  await expect.poll(() => editor.titles()).toEqual(['新的计划'])
  await expect.poll(() => editor.hasFocus()).toBe(true)
})

test('[T8] a key pressed before selectionchange fires acts on the new selection', async () => {
  const { editor, blockMenu } = await mount('2027年计划\n一、总工作')
  await editor.clickEnd('总工作')
  await editor.root.evaluate((root) => {
    getSelection()?.collapse(root.querySelector('h1'), 0)
    const key = { key: 'Enter', code: 'Enter', keyCode: 13, altKey: true, bubbles: true, cancelable: true }
    root.dispatchEvent(new KeyboardEvent('keydown', key))
  })
  await blockMenu.item('正文').click()
  await expect.poll(() => editor.titles()).toEqual([])
  await expect.poll(() => editor.lines()).toEqual(['2027年计划', '总工作'])
})

test('[T8] a paste or a cut before selectionchange fires acts on the new selection', async () => {
  const { editor } = await mount('2027年计划\n办好食堂。\n慰问一线。')
  const sendAt = (type: string, from: number, to: number) =>
    editor.block('食堂').evaluate(
      (block, [name, start, end]) => {
        const text = document.createTreeWalker(block, NodeFilter.SHOW_TEXT).nextNode() ?? block
        getSelection()?.setBaseAndExtent(text, start, text, end)
        const clipboardData = new DataTransfer()
        clipboardData.setData('text/plain', '职工')
        block.dispatchEvent(new ClipboardEvent(name, { clipboardData, bubbles: true, cancelable: true }))
      },
      [type, from, to] as const,
    )
  await editor.clickEnd('慰问一线')
  await sendAt('paste', 2, 2)
  await expect.poll(() => editor.lines()).toEqual(['2027年计划', '办好职工食堂。', '慰问一线。'])
  await editor.clickEnd('慰问一线')
  await sendAt('cut', 0, 2)
  await expect.poll(() => editor.lines()).toEqual(['2027年计划', '职工食堂。', '慰问一线。'])
})

test('[P4] starting a month while a colleague types in the next line loses nothing', async () => {
  const a = await mount('前面\n后面')
  const b = await a.openAs('member')
  await a.editor.clickEnd('前面')
  await b.editor.clickEnd('后面')
  await b.type('有')
  await a.press('Enter')
  await Promise.all([
    a.type('三月份：', '庆祝三八妇女节', '植树'),
    b.page.keyboard.type('abcdefghijklmnopqrst', { delay: 15 }),
  ])
  for (const { editor } of [a, b])
    await expect
      .poll(() => editor.lines())
      .toEqual(['前面', '庆祝三八妇女节', '植树', '后面有abcdefghijklmnopqrst'])
  await expect.poll(() => b.editor.monthHeadings().allInnerTexts()).toEqual(['三月份：'])
})

test('a new plan opens with the cursor and a placeholder below its title', async () => {
  const plan = await mountNewPlan()
  const { editor } = plan
  await expect.poll(() => editor.hasFocus()).toBe(true)
  const firstLine = editor.find('> p').first()
  await expect
    .poll(() => firstLine.evaluate((line) => getComputedStyle(line, '::before').content))
    .toContain('从这里开始写')
  await plan.type('第一句')
  await expect.poll(async () => (await editor.lines()).at(-1)).toBe('第一句')
  await expect.poll(() => editor.titles()).toHaveLength(1)
})

test('[soak] the buttons for a goal and an item stay below an introduction until the plan has both', async () => {
  const plan = await mountNewPlan()
  const { editor, prompts, correction } = plan
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.type('今年继续办好工会。')
  for (const [button, words] of [
    ['添加目标', '新发展会员20名'],
    ['添加月度工作', '组织春游'],
  ] as const) {
    await prompts.button(button).click()
    await correction.focusedInput.waitFor()
    await plan.type(words, '')
    await editor.block(words).waitFor()
  }
  await prompts.root.waitFor({ state: 'detached' })
})

test('[soak] a click below the text puts the cursor at its end, without waiting for a frame', async () => {
  const plan = await mount('青杨路小学工会2026年工作计划')
  await plan.stub('window', 'requestAnimationFrame', () => 0)
  for (const text of ['写在下面', '，接着写']) {
    const { x, bottom } = await boxOf(plan.editor.root)
    await plan.page.mouse.click(x + 80, bottom + 20)
    await plan.type(text)
  }
  await expect.poll(() => plan.editor.lines()).toEqual(['青杨路小学工会2026年工作计划', '写在下面，接着写'])
  await expect.poll(() => plan.editor.titles()).toEqual(['青杨路小学工会2026年工作计划'])
})

test('[soak] reopening a plan with typed links logs no warning', async () => {
  const plan = await mount('一段')
  for (let count = 0; count < 2; count++) {
    await plan.editor.clickEnd('一段')
    await plan.type(' https://example.org ')
    await plan.editor.find('a').first().waitFor()
    await plan.header.button('返回首页').click()
    await plan.editor.root.waitFor({ state: 'detached' })
    await plan.page.goBack()
    await plan.ready()
  }
  expect(plan.tab.warnings).toEqual([])
})
