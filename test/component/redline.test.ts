import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { mount, PHONE } from './harness/mount.ts'
import { asChair, storedText } from './harness/setup.ts'

const PLAN =
  '2027年工作计划\n一、月度安排\n三月份：\n1.举办讲座（经费：8,000元）\n2.走访困难职工\n四月份：\n1.组织健步走\n2.开展读书会'

test('suggestions show whole figures, mark a moved item, and name the entry and its field', async () => {
  const plan = await mount(PLAN)
  const { comments, editor, suggesting } = plan
  // Its label unfolds with the cursor in the line.
  await editor.clickStart('举办讲座')
  await comments.suggest('8', '7')
  await comments.suggested('7,000元').waitFor()
  await comments.thread('讲座').shows('举办讲座，经费：8000元 → 7000元')
  await expect.poll(() => comments.thread('讲座').changes.allInnerTexts()).toEqual(['8,000元', '7,000元'])

  const id = await editor.block('组织健步走').getAttribute('data-id')
  await suggesting.start()
  await editor.selectAfter('', '组织健步走')
  const words = await editor.copy('ControlOrMeta+x')
  await editor.clickEnd('走访困难职工')
  await plan.press('Enter')
  await editor.paste(words)
  await suggesting.submit(1)
  const move = comments.thread('健步走')
  await move.shows('组织健步走，月份：4月 → 3月')
  await comments.marks.filter({ hasText: '组织健步走' }).waitFor()
  await comments.suggested(' 4月 → 3月').waitFor()
  await expectAccessible(comments)
  await move.decide('采纳')
  await expect
    .poll(async () => (await editor.lines()).slice(-3))
    .toEqual(['走访困难职工', '组织健步走', '开展读书会'])
  expect(await editor.block('组织健步走').getAttribute('data-id')).toBe(id)
})

test('a conflict over an owner names the item and the field, and both owners can be kept', async () => {
  const chair = await mount(PLAN)
  const member = await chair.openAs('member', PHONE)
  await member.tab.setOffline(true)
  await member.append('走访困难职工', '（负责人：王芳）')
  await chair.append('走访困难职工', '（负责人：李红）')
  await expect.poll(() => storedText(chair.id)).toContain('李红）')
  await member.tab.setOffline(false)
  await member.conflicts.summary('需要确认').click()
  const card = member.conflicts.card('走访困难职工，负责人')
  await expect.poll(() => card.inserted.allInnerTexts()).toEqual(['李红', '王芳'])
  await expect.poll(() => card.labels.allInnerTexts()).not.toContain('原文')
  await card.click('都保留')
  await expect.poll(() => chair.editor.lines()).toContain('走访困难职工（负责人：李红、王芳）')
})

test('after a month’s heading is changed, the comparison has both months for each item', async () => {
  const plan = await mount(PLAN)
  const { editor, history } = plan
  await asChair('POST', `/plans/${plan.id}/versions`, { kind: 'named', name: '初稿' })
  await editor.pointInHeading('四月份', 1)
  await plan.press('Backspace')
  await plan.type('五')
  await plan.press('Enter')
  await history.open()
  await history.version('初稿').click()
  await history.changes.shows('组织健步走，月份：4月 → 5月')
  await history.changes.shows('开展读书会，月份：4月 → 5月')
  await expect.poll(() => history.changes.text('格式有变').count()).toBe(0)
})
