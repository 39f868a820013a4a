import { expect, test } from 'vitest'
import { imageFile } from '../harness/images.ts'
import { mount } from './harness/mount.ts'

const LINES = ['2027年计划', '办好职工食堂，慰问一线职工。']

test('[T8] a resized image stays selected if a key follows at once on the click that brings the focus back', async () => {
  const plan = await mount(LINES.join('\n'))
  const { editor, imageTools, page } = plan
  await editor.transferImage('drop', imageFile('png'))
  await editor.images().click()
  await imageTools.size.fill('30')
  expect(await editor.hasFocus()).toBe(false)
  // The key comes in the press's own task, as on a busy page, which runs waiting keys before its timers.
  await editor.root.evaluate((root) => {
    const key = new KeyboardEvent('keydown', { key: 'Control', keyCode: 17, ctrlKey: true, bubbles: true })
    addEventListener('mousedown', () => root.dispatchEvent(key), { once: true })
  })
  await editor.images().hover()
  await page.mouse.down()
  await plan.press('Backspace')
  await page.mouse.up()
  expect(await editor.lines()).toEqual(LINES)
})

test('[T8] a drag that brings the focus back selects words, also among those that were selected before', async () => {
  const plan = await mount(LINES.join('\n'))
  const { editor, findBar, page } = plan
  await editor.clickEnd('食堂')
  await plan.press('ControlOrMeta+f')
  await findBar.query.fill('无')
  await editor.selectAfter('办好', '职工食堂')
  const words = await page.evaluate(() => getSelection()?.getRangeAt(0).getBoundingClientRect().toJSON())
  await editor.selectAfter('', '办好职工食堂，慰问一线职工')
  await findBar.query.click()
  await page.mouse.move(words.left, words.top + 8)
  await page.mouse.down()
  await page.mouse.move(words.right, words.top + 8, { steps: 4 })
  await page.mouse.up()
  expect(await editor.selectedText()).toBe('职工食堂')
  expect(await editor.lines()).toEqual(LINES)
})

test('[T8] a moved line keeps the cursor if its key comes between a redraw and selectionchange', async () => {
  const { editor } = await mount('2027年计划\n一、月度安排\n六月份：\n- 开放参观日\n- 安装雨水桶\n- 检查工具')
  await editor.clickEnd('雨水桶')
  await editor.cursorSettled()
  await editor.block('雨水桶').evaluate((line) => {
    // The same place in other terms, as a comment's redrawn highlight leaves it.
    getSelection()?.collapse(line, line.childNodes.length)
    const key = { key: 'ArrowUp', keyCode: 38, altKey: true, bubbles: true, cancelable: true }
    line.dispatchEvent(new KeyboardEvent('keydown', key))
  })
  expect(await editor.orderOf(['参观日', '雨水桶'])).toEqual(['雨水桶', '参观日'])
  expect(await editor.textAtCursor()).toContain('雨水桶')
})
