/** What needs a browser: pasted signs and addresses, the period's form, and a page that the browser translates. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { choose } from '../pages/controls.ts'
import { mount } from './harness/mount.ts'
import { mountTable, storedPlan } from './harness/table.ts'

/** Does what Chrome's translator does: each text node that may be translated gives way to a `font`. */
const translate = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const texts: Node[] = []
    while (walker.nextNode()) texts.push(walker.currentNode)
    for (const [index, text] of texts.entries()) {
      const parent = text.parentElement
      if (!parent?.translate || parent.closest('font, style, script, textarea')) continue
      const font = Object.assign(document.createElement('font'), { textContent: text.textContent })
      if (index % 2 === 0) parent.replaceChild(font, text)
      else parent.insertBefore(font, text).nextSibling?.remove()
    }
  })

test('[T18] a pasted line keeps its signs, and its address ends before the words', async () => {
  const plan = await mount('2027年工作计划\n请留意')
  await plan.editor.clickEnd('请留意')
  const line = '午餐25元 * 40人 * 3次，__月__日，**待定** ~~另议~~ https://example.org/2026，月底截止。'
  await plan.editor.root.evaluate((root, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    root.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, line)
  await expect.poll(() => plan.editor.lines()).toEqual(['2027年工作计划', `请留意${line}`])
  const link = plan.editor.find('a')
  expect(await link.allTextContents()).toEqual(['https://example.org/2026'])
  await plan.editor.selectAfter('org/202', '6')
  const input = await plan.page.context().newCDPSession(plan.page)
  await input.send('Input.imeSetComposition', { text: '7', selectionStart: 1, selectionEnd: 1 })
  await input.send('Input.insertText', { text: '7' })
  await expect.poll(() => link.first().getAttribute('href')).toBe('https://example.org/2027')
  expect(await link.allTextContents()).toEqual(['https://example.org/2027'])
})

test('[R20] a writer changes the period above the table, and everybody sees it', async () => {
  const plan = await mountTable()
  const reader = await plan.openAs('reader')
  await reader.table.openTab()
  await plan.table.button('修改计划期间2027年1—12月').click()
  const form = plan.page.getByRole('dialog', { name: '计划期间' })
  await choose(form.getByLabel('开始月份'), '3月')
  await choose(form.getByLabel('结束月份'), '2月')
  await form.getByText('结束不能早于开始').waitFor()
  expect(await violations(form)).toEqual([])
  await choose(form.getByLabel('结束年份'), '2028')
  await form.getByRole('button', { name: '保存' }).click()
  await reader.table.root.getByText('2027年3月—2028年2月').waitFor()
  expect((await storedPlan(plan)).monthly[0]?.from).toBe('2028-02-01')
})

test('[T19] a translated page stays current, and the translator leaves the text alone', async () => {
  const plan = await mount(
    '2027年工作计划\n一、月度安排\n三月份：\n1、春游（经费：300元）\n2、读书会（经费：200元）',
  )
  await plan.table.openPanel()
  const total = expect.poll(() => plan.table.total.textContent())
  await total.toBe('已安排 500元 ')
  for (const [words, left] of [
    ['（经费：300元）', '已安排 200元 '],
    ['（经费：200元）', '还没有写经费 '],
  ] as const) {
    await translate(plan.page)
    expect([
      (await plan.table.total.locator('font').count()) > 0,
      await plan.editor.find('font').count(),
    ]).toEqual([true, 0])
    await plan.editor.selectAfter('', words)
    await plan.press('Backspace')
    await total.toBe(left)
  }
  await translate(plan.page)
  await plan.table.openTab()
  await plan.table.row('春游').root.waitFor()
})
