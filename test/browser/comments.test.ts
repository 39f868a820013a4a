import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { newId } from '../harness/testApp.ts'
import { countClicks, hasFocus } from '../pages/controls.ts'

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

test('a comment on a section takes two clicks, for a member at a desk and a delegate on a phone, offline too', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const closesAt = Date.now() + 86_400_000
  const deadline = { date: new Date(closesAt).toISOString().slice(0, 10), closesAt }
  const opening = { id: newId(), body: { kind: 'consultation-opened', deadline } }
  expect((await chair.request('POST', `/plans/${plan}/events`, opening)).status).toBe(201)
  const [desk, phone] = [await open(member, plan), await open(delegate, plan, PHONE)]
  const comment = async (device: Device, heading: string, text: string): Promise<void> => {
    const { comments, page } = device
    const press = device === phone ? 'tap' : 'click'
    const clicks = await countClicks(page)
    await device.button(`对“${heading}”提意见`)[press]()
    await expect.poll(() => hasFocus(comments.draft)).toBe(true)
    await page.keyboard.insertText(text)
    await comments.button('发表')[press]()
    await comments.thread(text).root.waitFor()
    expect(await clicks()).toBe(2)
  }
  await comment(phone, '二、工作目标', '代表在线')
  await desk.comments.thread('代表在线').root.waitFor()
  await comment(desk, '二、工作目标', '委员在线')
  await expect.poll(() => phone.comments.sectionButton('二、工作目标').innerText()).toBe('2')

  for (const device of [desk, phone]) await device.restartOffline()
  await comment(desk, '二、工作目标', '委员离线')
  await comment(phone, '一、指导思想', '代表离线')
  for (const device of [desk, phone]) await device.goOnline()
  for (const { comments } of [desk, phone]) await comments.open()
  for (const { comments } of [desk, phone])
    await expect
      .poll(() => comments.listing())
      .toEqual(['一、指导思想', '代表离线', '二、工作目标', '代表在线', '委员在线', '委员离线'])
})
