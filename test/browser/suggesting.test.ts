import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, delegate, open } = await fullStack()

test('a delegate types on a phone, offline and across a restart, and a member accepts all she submits', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const author = await open(delegate, plan, PHONE)
  const { suggesting } = author
  await author.restartOffline()
  await author.click('建议模式')
  await author.replace('经费', '3000', '5000')
  await author.editor.selectAfter('新会员入会')
  await author.type('', '青年教师读书会')
  await suggesting.removed('3000').waitFor()
  await suggesting.added.filter({ hasText: '读书会' }).waitFor()

  const colleague = await open(member, plan)
  await colleague.replace('教工', '羽毛球', '乒乓球')
  await author.restartOffline()
  await suggesting.keptNote.root.waitFor()
  await expect.poll(() => author.editor.content()).not.toContain('读书会')
  await suggesting.keptNote.click('继续修改')
  await suggesting.removed('3000').waitFor()
  // What she types in a second tab is submitted too.
  const second = await (await author.newTab()).goto(`/plan/${plan}`)
  await second.suggesting.keptNote.click('继续修改')
  await second.replace('春季', '趣味', '田径')
  await second.suggesting.click('退出')
  await second.suggesting.keptNote.root.waitFor()
  await second.page.close()
  await suggesting.submit(3)
  await author.comments.thread('田径').shows('王代表')
  await author.comments.thread('读书会').pending.waitFor()
  await author.goOnline()

  const { comments, editor } = colleague
  await comments.open()
  await comments.shows('王代表提交了 3 条')
  await comments.thread('读书会').shows('列入9月')
  await comments.click('全部采纳')
  await comments.shows('已采纳 3 条')
  await expect
    .poll(() => editor.content())
    .toMatch(/新会员入会¶.*青年教师读书会.*教工乒乓球比赛，经费5000元/u)
  await expect
    .poll(async () => (await editor.monthlyItems()).find(({ text }) => text.includes('读书会'))?.months)
    .toBe('9')
  await expect.poll(() => suggesting.keptNote.root.count()).toBe(0)
})
