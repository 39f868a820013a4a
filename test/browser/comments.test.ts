import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, delegate, open } = await fullStack()

test('[J6][L5] a comment made offline survives a reload and arrives once, under its author', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const author = await open(delegate, plan)
  const { comments } = author
  const thread = comments.thread('断网时写的')
  await author.goOffline()
  await comments.add('教工书画展', '断网时写的')
  await thread.pending.waitFor()
  await author.restartOffline()
  await comments.open()
  await thread.pending.waitFor()

  await author.goOnline()
  const colleague = await open(member, plan)
  await colleague.comments.open()
  await colleague.comments.thread('断网时写的').shows('王代表')
  await thread.pending.waitFor({ state: 'detached' })
  await author.reload()
  await comments.open()
  await thread.root.waitFor()
  await expect.poll(() => comments.threads.count()).toBe(1)
  await expect.poll(() => colleague.comments.threads.count()).toBe(1)
  expect(await (await member.request('GET', `/plans/${plan}/events`)).json()).toHaveLength(1)
})
