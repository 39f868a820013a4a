import { expect, test } from 'vitest'
import { addCommittee, fullStack } from '../harness/fullStack.ts'
import { RawClient } from '../harness/rawClient.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, member, open } = await fullStack()

test('[soak] each tab, link and unsynced edit stays with its committee, offline too', async () => {
  const street = await addCommittee({ name: '街道工会', chair: '孙主席' })
  const schoolPlan = await chair.createPlan('学校工会2026年工作计划\n组织春游。')
  const streetPlan = await street.createPlan('街道2026年工作计划\n走访企业。')
  const outsider = new RawClient(street, schoolPlan, {})
  await expect.poll(() => outsider.closed).toBe(404)

  const first = await open(member, schoolPlan)
  const second = await first.newTab()
  await second.goto((await street.invite('member', streetPlan)).link)
  await second.entry.join('李老师')
  await second.editor.block('走访企业').waitFor()

  await first.account.pick('成员和设备')
  await first.shows('周主席')
  await first.reload()
  await first.shows('周主席')
  await first.goto(`/plan/${await street.createPlan('慰问职工。')}`)
  await first.editor.block('慰问职工').waitFor()
  await second.page.close()

  await first.cached(`/plan/${schoolPlan}`, `/?committee=${street.me.committee.id}`)
  await first.goOffline()
  await first.goto(`/plan/${schoolPlan}`)
  await first.append('组织春游', '另办秋游。')
  await first.sync.says(/1/u)
  await first.account.pick('街道工会')
  await first.home.committeeName('街道工会').waitFor()
  await first.home.list.shows('街道2026年工作计划')
  await expect.poll(() => first.home.list.root.innerText()).not.toContain('学校工会')
  expect(await textFor(chair, schoolPlan)).not.toContain('另办秋游')

  await first.goOnline()
  await first.hyperlink('有修改尚未同步').click()
  await expect.poll(() => textFor(chair, schoolPlan)).toContain('另办秋游')
})
