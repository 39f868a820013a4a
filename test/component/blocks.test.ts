/** Moving, converting and inserting blocks, and the outline. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { firstOf } from '../harness/testApp.ts'
import { boxOf } from '../pages/controls.ts'
import { mount } from './harness/mount.ts'

test('[T4] dragging an item under another month moves it there for everyone', async () => {
  const a = await mount(SCHOOL_YEAR)
  const b = await a.openAs('member')
  await a.editor.block('年终总结评优').scrollIntoViewIfNeeded()
  await a.handle.drag(a.editor.block('教工书画展'), 'below', a.editor.block('提案办理情况通报'))
  await a.page.mouse.up()
  const order = ['提案办理情况通报', '教工书画展', '教工羽毛球比赛']
  await expect.poll(() => b.editor.orderOf(order)).toEqual(order)
  await expect.poll(() => b.editor.block('教工书画展').getAttribute('data-number')).toBe('2、')
  await expect.poll(() => b.editor.monthHeadings('十月份').count()).toBe(0)
  await b.table.openPanel()
  await b.table.group('11月').text('教工书画展').waitFor()
  await a.press('ControlOrMeta+z')
  await b.editor.monthHeadings('十月份').waitFor()
})

test('[soak] dragging a heading moves its section, and Esc cancels a drag', async () => {
  const { page, editor, handle } = await mount(SCHOOL_YEAR)
  const drag = () => handle.drag(editor.block('丰富文体活动'), 'above', editor.block('健全民主管理'))
  const before = await editor.lines()
  await drag()
  await page.keyboard.press('Escape')
  await handle.dropIndicator.waitFor({ state: 'detached' })
  await page.mouse.up()
  await expect.poll(() => editor.lines()).toEqual(before)
  await drag()
  await page.mouse.up()
  const order = ['丰富文体活动', '双周五下午', '健全民主管理', '关心教职工生活']
  await expect.poll(() => editor.orderOf(order)).toEqual(order)
  await expect.poll(() => editor.block('丰富文体活动').getAttribute('data-number')).toBe('（一）')
})

test('[T9] the block menu is accessible and works by keyboard', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor, blockMenu } = plan
  await editor.clickEnd('由生活委员王某负责')
  await plan.type('。')
  await plan.press('Alt+Enter')
  await blockMenu.item('上移').first().waitFor()
  expect(await violations(blockMenu.root)).toEqual([])
  await blockMenu.chooseWithKeys(/^目标$/u)
  await editor.goals('由生活委员王某负责').waitFor()
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await plan.type('续')
  await editor.goals('续').waitFor()
})

test('the block menu acts on its own block after a colleague inserts blocks above it', async () => {
  const a = await mount(SCHOOL_YEAR)
  const b = await a.openAs('member')
  await a.handle.showAt(a.editor.block('丰富文体活动'))
  await a.handle.grip.click()
  await a.blockMenu.root.waitFor()
  await b.editor.clickEnd('指导思想')
  await b.type('新', '一段', '两段')
  await a.editor.block('两段').waitFor()
  await a.blockMenu.item('删除这一段').click()
  await expect.poll(() => b.editor.content()).not.toContain('丰富文体活动')
  const content = await b.editor.content()
  for (const kept of ['一段', '两段', '由生活委员王某负责', '双周五下午']) expect(content).toContain(kept)
})

test('the slash menu matches pinyin and turns the line into a goal', async () => {
  const plan = await mount(SCHOOL_YEAR)
  await plan.editor.clickEnd('坚持以教职工为本')
  await plan.type('', '/mb')
  await plan.insertMenu.option('目标').waitFor()
  await plan.press('Enter')
  await plan.correction.focusedInput.waitFor()
  await plan.type('新发展会员20名', '')
  await plan.editor.goals('新发展会员').getByText('20名', { exact: true }).waitFor()
})

test('[soak] the slash menu fits a laptop’s window wherever its line is, and keeps the chosen entry in view', async () => {
  const lines = Array.from({ length: 30 }, (_, at) => `We look after garden bed ${at}.`)
  // What a browser leaves of a 1366 × 768 screen.
  const plan = await mount(['Garden Club Plan 2027', ...lines].join('\n\n'), {
    language: 'en',
    width: 1366,
    height: 625,
  })
  const menu = plan.page.locator('.slash-menu')
  for (const at of [1, 3, 5, 29]) {
    await plan.editor.clickEnd(`bed ${at}.`)
    await plan.type(' /')
    await menu.waitFor()
    await plan.press('ArrowUp')
    for (const part of [menu, menu.getByRole('option', { selected: true })])
      await expect
        .poll(async () => {
          const { y, bottom } = await boxOf(part)
          return y >= 0 && bottom <= 625
        })
        .toBe(true)
    await expect.poll(() => menu.innerText()).not.toMatch(/pinyin/u)
    await plan.press('Escape')
  }
})

test('the plus button opens the insert menu on a new line below', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor, handle } = plan
  await handle.showAt(editor.block('实现安全生产零事故'))
  await handle.plus.click()
  await plan.insertMenu.option('目标').click()
  await plan.correction.focusedInput.waitFor()
  await plan.type('新建会员之家3个', '')
  await editor.goals('新建会员之家').getByText('3个', { exact: true }).waitFor()
  const order = ['实现安全生产零事故', '新建会员之家', '主要措施']
  await expect.poll(() => editor.orderOf(order)).toEqual(order)
})

test('[soak] the plus button leaves no slash behind after Esc, a click elsewhere or typing', async () => {
  const plan = await mount('一段\n二段')
  const { editor, handle } = plan
  const option = plan.insertMenu.option('目标')
  const openBelow = async (text: string): Promise<void> => {
    await handle.showAt(editor.block(text))
    await handle.plus.click()
    await option.waitFor()
  }
  await openBelow('二段')
  await plan.text('可用汉字、拼音或英文查找').waitFor()
  expect(await violations(plan.page)).toEqual([])
  await plan.press('Escape')
  await option.waitFor({ state: 'hidden' })
  await expect.poll(() => editor.lines()).toEqual(['一段', '二段', ''])
  await plan.type('三段')
  await expect.poll(() => option.count()).toBe(0)

  await openBelow('三段')
  await editor.block('一段').click()
  await option.waitFor({ state: 'hidden' })
  await expect.poll(() => editor.lines()).toEqual(['一段', '二段', '三段', ''])

  await openBelow('一段')
  await plan.type('直接写')
  await option.waitFor({ state: 'hidden' })
  await expect.poll(() => editor.lines()).toEqual(['一段', '直接写', '二段', '三段', ''])
})

test('[soak] the menu of an item moves its whole month to another month’s place', async () => {
  const plan = await mount(
    '2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n二、月度安排\n三月份：\n1.举办讲座。\n2.走访困难职工。\n四月份：\n1.组织健步走。',
  )
  const { editor, monthPicker } = plan
  const before = await editor.content()
  await editor.clickEnd('走访困难职工')
  await plan.press('Alt+Enter')
  await plan.blockMenu.item('整月移到…').click()
  await monthPicker.pick('5月')
  await expect.poll(() => editor.content()).toContain('组织健步走。¶举办讲座。¶走访困难职工。')
  await expect.poll(() => editor.monthHeadings().allInnerTexts()).toEqual(['四月份：', '五月份：'])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).toBe(before)
})

test('[soak] the outline follows scrolling, also past a heading without an id, and marks the first of several in view', async () => {
  const doc = new Y.Doc()
  const body = '正文一行\n'.repeat(40)
  Y.applyUpdate(doc, Buffer.from(firstOf(`一、甲\n二、丁\n${body}三、乙\n${body}四、丙\n${body}`), 'base64'))
  const heading = doc.getXmlFragment(BODY).get(42)
  if (heading instanceof Y.XmlElement) heading.removeAttribute('id')
  const { scroller, currentSection } = await mount(doc)
  await expect.poll(() => currentSection.innerText()).toContain('甲')
  await scroller.evaluate((main) => main.scrollTo(0, main.scrollHeight - 2 * main.clientHeight))
  await expect.poll(() => currentSection.innerText()).toContain('丙')
  await scroller.evaluate((main) => main.scrollTo(0, 400))
  await expect.poll(() => currentSection.innerText()).toContain('丁')
  await scroller.evaluate((main) => main.scrollTo(0, 0))
  await expect.poll(() => currentSection.innerText()).toContain('甲')
})
