import { expect, test } from 'vitest'
import { listNewer } from '../../../client/sync/plans/afterRestore.ts'
import { recoveryFile } from '../../../client/sync/holdings/recoveryFile.ts'
import { copyCurrentPlans } from '../../../client/sync/plans/backgroundCopy.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { listThreads } from '#shared/record/threads.ts'
import { LoginMade } from '#shared/wire/api.ts'
import { post } from '../../harness/adoption.ts'
import { SyncDevice } from '../../harness/syncDevices.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'
import { freshDevice, type, words } from '../sync/device.ts'
import { recoveredFrom } from './firstRun.ts'

const deviceOf = async (visitor: Visitor): Promise<SyncDevice> =>
  new SyncDevice(await visitor.me(), visitor.cookie)

test('[O9][J13] a device whose file was not recovered brings its later work, and nothing erased', async () => {
  freshDevice()
  const old = new TestApp()
  const { chair, member, delegate } = await old.committee()
  const plan = await chair.plan('正文')
  const [desk, phone, stale] = [await deviceOf(chair), await deviceOf(member), await deviceOf(delegate)]
  const [erasedEarly, erasedLate] = [
    await delegate.comment(plan, '电话号码'),
    await member.comment(plan, '家庭住址'),
  ]
  await stale.open(old, plan)
  await post(chair, plan, { kind: 'erase', event: erasedEarly })
  desk.connect(old)
  await copyCurrentPlans(desk.me, new AbortController().signal)
  const bytes = await (await recoveryFile(desk.me)).bytes()
  await post(member, plan, { kind: 'erase', event: erasedLate })
  await member.comment(plan, '后来的意见')
  await phone.open(old, plan)
  await phone.openOffline(plan, ({ doc }) => type(doc, '续写'))

  const { app, chair: back } = await recoveredFrom([{ name: '王敏', bytes }])
  const text = (): Promise<string> => app.store.texts.read(plan, undefined, words)
  const record = async (): Promise<string> => JSON.stringify(await app.store.journal.all(planScope(plan)))
  expect([await text(), (await record()).match(/电话号码|家庭住址|后来的意见/gu)]).toEqual([
    '正文',
    ['家庭住址'],
  ])
  // A recovery loses most sharing.
  await back.send('PATCH', '/access', { users: [stale.me.user.id], allPlans: true })
  for (const { me } of [phone, stale]) {
    const made = await back.send('POST', `/members/${me.user.id}/logins`, { endOthers: false })
    const visitor = new Visitor(app)
    await visitor.send('POST', '/login', { token: made.as(LoginMade).link.split('#')[1] })
    const device = await deviceOf(visitor)
    await device.visit(app)
    await device.open(app, plan)
    expect(await listNewer(me.user.id)).toEqual([])
  }
  expect(await text()).toBe('正文续写')
  const threads = listThreads((await readRecordState(app.store, plan)).threads)
  expect(threads.flatMap(({ text }) => text ?? [])).toEqual(['后来的意见'])
  expect(await record()).not.toMatch(/电话号码|家庭住址/u)
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})
