import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { PlanId } from '#shared/plan/ids.ts'
import { ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { COSTLY_EVENTS, storeEvents } from '../harness/costlyEvents.ts'
import { importDoc } from '../harness/exporting.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, PHONE } from './harness/mount.ts'
import { asChair, storedText } from './harness/setup.ts'

const PLAN = `# 工会工作计划
## 一、职工关爱
走访困难职工12户。

办好职工书屋

| 项目 | 经费 |
|---|---|
| 文体活动 | 8000 |`

/** The import reads bullets as text, so the list is made afterwards. */
function planWithList(): Y.Doc {
  const doc = importDoc(PLAN)
  const tree = readTree(doc)
  const item = { list: '[{"type":"bulletList","attrs":{}}]', listItem: 'item' }
  const body = tree.body.map((node) =>
    ownText(node) === '办好职工书屋' ? { ...node, attrs: { ...node.attrs, ...item } } : node,
  )
  writeTree(doc, { ...tree, body })
  return doc
}

test('全部采纳 takes all of one author’s suggestions, whichever way they were made', async () => {
  const chair = await mount(importDoc(PLAN))
  const member = await chair.openAs('member')
  await member.suggesting.start()
  await member.replace('', '8000', '9000')
  await member.suggesting.submit(1)
  await commentOn(chair.id, '办好', '', '建好')
  await commentOn(chair.id, '走访', '', '慰问')
  await commentOn(chair.id, '关爱', '再写细一些')
  await chair.comments.open()
  await chair.shows('李老师提交了 3 条修改建议')
  await chair.click('全部采纳')
  await expect.poll(() => storedText(chair.id)).toMatch(/慰问困难.*建好职工.*9000/su)
})

test('a member’s changes in a list and a cell stay private, arrive as internal suggestions and are accepted singly', async () => {
  const plan = await mount(planWithList(), { role: 'member' })
  const { suggesting, comments, editor } = plan
  await suggesting.start()
  await editor.selectAfter('办好职工书屋')
  await plan.type('', '添置图书')
  await plan.replace('', '8000', '9000')
  await plan.replace('职工', '12', '20')
  await suggesting.removed('12').waitFor()
  await suggesting.click('撤销')
  await suggesting.removed('12').waitFor({ state: 'detached' })
  await suggesting.click('重做')
  await suggesting.added.filter({ hasText: '添置图书' }).waitFor()
  await expectAccessible(suggesting, { inBothSchemes: true })
  expect(await storedText(plan.id)).not.toMatch(/添置|9000/u)
  await suggesting.submit(3)
  await comments.threads.first().waitFor()

  await comments.thread('添置图书').decide('采纳')
  await expect.poll(() => storedText(plan.id)).toMatch(/12户.*书屋.*<listitem.*添置图书.*8000/su)
  const events = async () => JSON.stringify(await asChair('GET', `/plans/${plan.id}/events`))
  await expect.poll(async () => (await events()).match(/"internal":true/gu)).toHaveLength(3)
})

test('unsubmitted changes are named at sign-out, and outlast the start of a vote until they are discarded', async () => {
  const plan = await mount(importDoc(PLAN), { role: 'delegate', ...PHONE })
  const { suggesting, confirmation } = plan
  await suggesting.start()
  await plan.replace('职工', '12', '20')
  await plan.account.pick('退出登录')
  await confirmation.shows('有 1 份计划在建议模式里的修改还没有提交')
  await confirmation.escape()

  const voters = [await backend().user('chair'), await backend().user('delegate')] as const
  await openBallot(voters[0], PlanId.parse(plan.id), voters)
  await suggesting.shows('现在不接受建议')
  await plan.readOnlyText.waitFor()
  await plan.remount()
  await suggesting.keptNote.click('查看修改')
  await suggesting.click('查看修改')
  await suggesting.dialog.root.locator('ins', { hasText: '20' }).waitFor()
  await expect.poll(() => suggesting.dialog.button('提交').count()).toBe(0)
  await expectAccessible(suggesting.dialog)
  await suggesting.dialog.click('放弃修改')
  await confirmation.click('放弃修改')
  await suggesting.root.waitFor({ state: 'detached' })
  await plan.account.pick('退出登录')
  await confirmation.root.waitFor()
  await expect.poll(() => plan.text('还没有提交').count()).toBe(0)
})

test.each(['desk', 'android'] as const)(
  'a word composed where words were deleted leaves no letters: %s',
  async (keyboard) => {
    const source = '# 工会工作计划\n依靠基层\n\n服务会员，办好实事\n\n落实制度\n\n总结\n\n完'
    const plan = await mount(importDoc(source), { role: 'member', keyboard })
    const keys = new Keyboard(plan, keyboard)
    await plan.suggesting.start()
    for (const words of ['基层', '会员', '落实', '总结']) {
      await plan.editor.selectBetween(words, words, 2)
      await plan.editor.narrowSelection(2, 0)
      for (let count = 0; count < 2; count++) await keys.press('Backspace')
      await plan.suggesting.removed(words).waitFor()
      for (const letters of ['q', 'qu', 'qunzhong']) await keys.compose(letters)
      await keys.choose('群众')
    }
    await expect
      .poll(async () => (await plan.editor.xml()).replace(/(?:<[^>]*>)+/gu, ' '))
      .toContain('依靠群众 服务群众，办好实事 群众制度 群众 完')
  },
)

test('[soak] a phone stays at its place in the text when 建议模式 is switched on and off', async () => {
  const lines = Array.from({ length: 80 }, (_, index) => `走访第${index}车间的困难职工。`)
  const plan = await mount(importDoc(lines.join('\n\n')), { role: 'delegate', ...PHONE })
  const block = plan.editor.block('第50车间')
  const top = (): Promise<number> =>
    block.evaluate(
      (one) => one.getBoundingClientRect().top - (one.closest('main')?.getBoundingClientRect().top ?? NaN),
    )
  await block.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  const before = await top()
  await plan.suggesting.start()
  await expect.poll(top).toBeCloseTo(before, -1)
  await plan.suggesting.click('退出')
  await plan.suggesting.root.waitFor({ state: 'detached' })
  await expect.poll(top).toBeCloseTo(before, -1)
})

test('[soak] number signs after an item start a heading in the private copy', async () => {
  const plan = await mount('工会2027年工作计划\n三月份：\n1、春游', { role: 'member' })
  await plan.suggesting.start()
  await plan.editor.clickEnd('春游')
  await plan.type('', '## 经费')
  await expect.poll(() => plan.editor.find('h2').allInnerTexts()).toEqual(['经费'])
})

test('[soak] a suggestion over the author’s share is kept with the limit, and long ones are folded', async () => {
  const plan = await mount('工会2027年工作计划\n三月份：\n1、春游', { role: 'delegate' })
  const id = PlanId.parse(plan.id)
  const author = (await (await backend().user('delegate')).me()).user.id
  await storeEvents(backend().app.store, { plan: id, author }, COSTLY_EVENTS.prose(850_000), 6)
  // The page may have fetched the record already, and nothing else would tell it of these.
  backend().app.relay.broadcastEvent(id, 6)
  await plan.suggesting.start()
  await plan.editor.clickEnd('春游')
  await plan.type('', '和植树')
  await plan.suggesting.click('提交')
  await plan.suggesting.dialog.click('提交')
  await plan.comments.refused.text(/默认 4 MB/u).waitFor()
  await plan.comments.refused.text(/和植树/u).waitFor()
  await plan.comments.button('这条建议很长，点此查看').first().waitFor()
})
