import type { Editor } from '@tiptap/core'
import { expect, test } from 'vitest'
import { mount } from './harness/mount.ts'

const SOURCE =
  '2026年工作计划\n一、工作目标\n1、新建兴趣小组6个。\n2、慰问职工20人。\n二、月度安排\n三月份：\n1、春游'

test('a key leaves numbers and marks in place, and the pause after it updates the mark and the panel', async () => {
  const plan = await mount(SOURCE)
  await plan.table.openPanel()
  const listing = await plan.editor.listing()
  await plan.editor.selectAfter('新建兴趣小组')
  // In one task, so that no pause can come between the key and the look at the marks.
  const afterKey = await plan.editor.root.evaluate((root: HTMLElement & { editor: Editor }) => {
    root.editor.view.dispatch(root.editor.state.tr.insertText('1'))
    return [...root.querySelectorAll('[data-number]:not(h1), .month-heading')].map((block) => [
      block.getAttribute('data-number') ?? block.textContent,
      block.querySelector('.reading')?.textContent ?? '',
    ])
  })
  expect(afterKey).toEqual([
    ['一、', ''],
    ['1、', '6个'],
    ['2、', '20人'],
    ['二、', ''],
    ['三月份：', ''],
    ['1、', ''],
  ])
  await plan.editor.readings('16个').waitFor()
  await plan.table.row('兴趣小组').text('16个', { exact: true }).waitFor()
  await expect.poll(() => plan.editor.listing()).toBe(listing.replace('小组6个', '小组16个'))
})

test('a closed panel ignores edits, and is current when it opens', async () => {
  const plan = await mount(SOURCE)
  await plan.table.openPanel()
  await plan.table.row('春游').root.waitFor()
  await plan.shell.closePanel()
  await plan.editor.selectAfter('新建兴趣小组')
  await plan.type('1')
  await plan.editor.readings('16个').waitFor()
  await expect.poll(() => plan.panel.root.textContent()).not.toContain('16个')
  await plan.table.openPanel()
  await plan.table.row('兴趣小组').text('16个', { exact: true }).waitFor()
})
