import { expect, test, vi } from 'vitest'
import { sign } from '../../../server/features/adoption/signing.ts'
import { planScope, sha256 } from '../../../server/store/record/journal.ts'
import { writeBundle } from '#shared/documents/bundle/format.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { roundResult } from '#shared/record/adoption/rounds.ts'
import { knownEvents, RawEvent } from '#shared/record/events.ts'
import { firstBroken } from '#shared/record/journal.ts'
import { nextStep } from '#shared/record/nextStep.ts'
import { replay } from '#shared/record/reduce.ts'
import { listThreads } from '#shared/record/threads.ts'
import { audienceOfThread } from '#shared/record/visibility.ts'
import { InvitePeek } from '#shared/wire/api.ts'
import { adopt, closeBallot, identify, openBallot, post, vote } from '../../harness/adoption.ts'
import { bundleOf } from '../../harness/bundle.ts'
import { reported } from '../../harness/progress.ts'
import { PHOTO } from '../../harness/scheme.ts'
import { ANCHOR, newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { unpack } from '../audiences/unpack.ts'
import { listen } from '../committees/listen.ts'
import { consult, guestOf, linkOf, until } from '../people/guests.ts'
import { Device } from './device.ts'

const SECRET = '私房话'

const internal = async (author: Visitor, plan: PlanId, text: string, more = {}): Promise<EventId> =>
  (await post(author, plan, { kind: 'comment', anchor: ANCHOR, text, internal: true, ...more })).id

async function recordOf(visitor: Visitor, plan: PlanId) {
  const events = (await visitor.send('GET', `/plans/${plan}/events`)).as(RawEvent.array())
  expect(await firstBroken(`plan:${plan}`, events, sha256)).toBeNull()
  return replay(knownEvents(events))
}

const textsFor = async (visitor: Visitor, plan: PlanId): Promise<(string | null)[]> =>
  listThreads((await recordOf(visitor, plan)).threads).map(({ text }) => text)

test('[J11][J12] internal comments neither hold up a vote nor count, and a guest gets the result alone', async () => {
  const app = new TestApp()
  const { chair, member, delegate, reader, plan } = await app.committee()
  await internal(member, plan, SECRET)
  const guest = await guestOf(chair, plan)
  const erased = await internal(member, plan, SECRET)
  await post(chair, plan, { kind: 'reply', thread: erased, text: SECRET })
  await post(member, plan, { kind: 'erase', event: erased })
  const threads = [await guest.comment(plan, '大家看的意见')]
  await post(chair, plan, { kind: 'comments-answered', decision: 'rejected', threads, text: '经费不足' })
  const ballot = await openBallot(chair, plan, [chair, member, delegate, reader])
  const asGuest = { user: (await identify(guest)).id, role: 'delegate' } as const
  expect(nextStep(await recordOf(guest, plan), asGuest, app.clock).status).toEqual({ kind: 'others-voting' })
  for (const voter of [chair, member, reader]) await vote(voter, ballot, 'yes')
  await vote(delegate, ballot, 'no')
  await closeBallot(chair, ballot)

  expect(JSON.stringify((await delegate.send('GET', `/plans/${plan}/events`)).body)).not.toContain(SECRET)
  const materials = { kind: 'minutes', today: '2026-01-08' }
  const { path } = (await member.send('POST', `/plans/${plan}/downloads`, { materials })).as(DownloadLink)
  const minutes = await (await fetch((await listen(app)) + path)).bytes()
  expect(Buffer.concat(unpack(minutes)).toString()).toContain('共收到意见1条')
  const [round] = (await recordOf(guest, plan)).rounds
  expect(round && roundResult(round)).toMatchObject({ outcome: 'adopted', yes: 3, no: 1, present: 4 })
  expect((await bundleOf(app, plan)).events.some(({ withheld }) => withheld)).toBe(true)
})

test('[J11] only writers act on an internal thread, and only its author opens it, before the vote', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const [thread, kept] = [await internal(member, plan, '一'), await internal(member, plan, '二')]
  const guest = await guestOf(chair, plan)
  const comment = { kind: 'comment', anchor: ANCHOR, text: '三', internal: true } as const
  expect((await delegate.event(plan, comment)).said).toBe('403 not-allowed')
  expect((await delegate.event(plan, { kind: 'reply', thread, text: '好' })).said).toBe('404 not-found')
  expect((await chair.event(plan, { kind: 'thread-opened', thread })).said).toBe('403 not-allowed')
  await post(member, plan, { kind: 'thread-opened', thread })
  expect([await textsFor(delegate, plan), await textsFor(guest, plan)]).toEqual([['一'], ['一']])
  await expect(adopt(chair, plan)).rejects.toThrow('comments-unanswered')
  await post(chair, plan, { kind: 'resolve', thread })
  await adopt(chair, plan)
  await expect(post(member, plan, { kind: 'thread-opened', thread: kept })).rejects.toThrow('plan-frozen')

  await chair.send('PATCH', `/members/${(await identify(member)).id}`, { role: 'delegate' })
  expect((await member.event(plan, comment, kept)).body).toMatchObject({ body: null, withheld: 'writers' })
})

test('[J11] a thread without the field keeps its audience, but guests get none from before a consultation', async () => {
  const app = new TestApp()
  const { chair, delegate, plan } = await app.committee()
  const thread = await chair.comment(plan, '之前')
  const guest = await guestOf(chair, plan)
  await chair.comment(plan, '之中')
  expect((await guest.event(plan, { kind: 'reply', thread, text: '好' })).said).toBe('404 not-found')
  await post(chair, plan, { kind: 'stage', stage: 'draft' })
  await chair.comment(plan, '之后')
  await guest.comment(plan, '自己的')
  expect(await textsFor(guest, plan)).toEqual(['之中', '之后', '自己的'])
  await post(chair, plan, until('2026-01-12'))
  expect(await textsFor(guest, plan)).toEqual(['之中', '自己的'])
  expect(await textsFor(delegate, plan)).toEqual(['之前', '之中', '之后', '自己的'])
})

test('[J9] a reader’s device has a report without its file’s name until that is shared, and forgets an erased note', async () => {
  const { chair, member, reader, plan } = await new TestApp().committee()
  await adopt(chair, plan)
  await chair.app.store.files.add(plan, PHOTO)
  const files = [Attachment.parse({ ...PHOTO, name: '合影.png' })]
  const { id } = await post(member, plan, reported({ spent: 500, note: SECRET, files }))
  const tab = await new Device(reader).open(plan)
  const shows = (...expected: unknown[]) =>
    vi.waitFor(() => {
      const report = tab.journal.state.get().progress.reports.get(id)
      expect([report?.spent, report?.note, report?.files?.[0]?.name]).toEqual(expected)
    }, 5_000)
  await shows(500, SECRET, '')
  await post(member, plan, { kind: 'content-erased', item: id, fields: ['content.note'], files: [] })
  tab.notify()
  await shows(500, undefined, '')
  await post(member, plan, { kind: 'files-shared', reports: [id], audience: 'everyone' })
  tab.notify()
  await shows(500, undefined, '合影.png')
  expect(tab.journal.chain.get()).toBe('whole')
})

test('[J11] a device gets what was withheld once a thread is opened or its user’s role changes', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const thread = await internal(member, plan, '一')
  await post(chair, plan, { kind: 'reply', thread, text: '好' })
  await internal(member, plan, '二')
  await chair.comment(plan, '早')
  const guest = await guestOf(chair, plan)
  await chair.comment(plan, '三')
  const device = new Device(guest)
  let tab = await device.open(plan)
  const shows = (texts: string) => vi.waitFor(() => expect(tab.threadTexts().join()).toBe(texts), 5_000)
  const become = async (role: string) =>
    chair.send('PATCH', `/members/${(await identify(guest)).id}`, { role })
  await shows('三')
  await post(member, plan, { kind: 'thread-opened', thread })
  tab.notify()
  await shows('一 > 好,三')

  await tab.journal.close()
  await become('delegate')
  tab = await device.open(plan)
  await shows('一 > 好,早,三')
  for (const [role, texts] of [
    ['member', '一 > 好,二,早,三'],
    ['reader', '一 > 好,早,三'],
  ] as const) {
    await become(role)
    tab.access.set({ role })
    await shows(texts)
  }
  expect(tab.journal.chain.get()).toBe('whole')

  await tab.journal.close()
  device.sent.length = 0
  tab = await device.open(plan)
  await chair.comment(plan, '四')
  tab.notify()
  await shows('一 > 好,早,三,四')
  expect(device.sent.filter((request) => request.endsWith('after=0'))).toEqual([])
})

test('[V8] a bundle may withhold a body only from version 3, and a stand-in counts for nothing', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const opened = await chair.plan()
  const thread = await internal(chair, opened, '一')
  await post(chair, opened, { kind: 'thread-opened', thread })
  await post(chair, opened, { kind: 'resolve', thread })
  await adopt(chair, opened)
  expect((await bundleOf(app, opened)).events.filter(({ withheld }) => withheld)).toEqual([])

  await internal(chair, plan, SECRET)
  await adopt(chair, plan)
  const bundle = await bundleOf(app, plan)
  const check = async (changes: Partial<typeof bundle>) =>
    verifyBundle(Buffer.from(await writeBundle({ ...bundle, ...changes }, (text) => sign(app.store, text))))
  expect(await check({ header: { ...bundle.header, version: 2 } })).toMatchObject({
    fault: 'altered',
    line: 3,
  })
  const hidden = { body: null, salt: null, withheld: 'members' } as const
  const events = bundle.events.map((event) => ({ ...event, ...hidden, standIn: event.body }))
  expect(await check({ events })).toMatchObject({ fault: 'not-adopted' })
})

test('[H10] a consultation’s link lets a signed-in reader comment on that plan, and names nobody', async () => {
  const app = new TestApp()
  const { chair, reader, plan } = await app.committee()
  await chair.send('POST', '/roster', { names: ['杨老师'] })
  const other = await chair.plan()
  await consult(chair, other)
  const token = await consult(chair, plan)
  expect((await new Visitor(app).send('POST', '/invites/peek', { token })).as(InvitePeek).roster).toEqual([])
  const comment = (to: PlanId) => reader.event(to, { kind: 'comment', anchor: ANCHOR, text: '好' }, newId())
  expect((await comment(plan)).said).toBe('403 not-allowed')
  expect((await reader.event(plan, { kind: 'consultation-joined' })).said).toBe('403 not-allowed')
  await reader.send('POST', '/join', { token: await linkOf(chair, plan) })
  expect([(await comment(plan)).said, (await comment(other)).said]).toEqual(['201', '403 not-allowed'])
  expect((await reader.send('GET', `/plans/${plan}/standing`)).body).toMatchObject({ next: 'comment' })
  expect((await reader.me()).role).toBe('reader')
  app.clock += 3 * 86_400_000
  expect((await comment(plan)).said).toMatch('consultation-closed')
})

test('[J11] a comment that names its audience keeps it, at whatever stage it arrives and after an erasure', async () => {
  const { chair, member, delegate, plan } = await new TestApp().committee()
  await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '请来宾也看', guests: true })
  const guest = await guestOf(chair, plan)
  const { id } = await post(delegate, plan, { kind: 'comment', anchor: ANCHOR, text: SECRET, guests: false })
  await post(chair, plan, { kind: 'reply', thread: id, text: SECRET })
  await delegate.comment(plan, '按阶段')
  expect(await textsFor(guest, plan)).toEqual(['请来宾也看', '按阶段'])

  await post(delegate, plan, { kind: 'erase', event: id })
  const stored = await chair.app.store.journal.all(planScope(plan))
  expect(audienceOfThread(replay(knownEvents(stored)), id)).toBe('members')
  expect(await textsFor(guest, plan)).toEqual(['请来宾也看', '按阶段'])
})

test('[J11] a reply or an edit that was written for an internal thread is refused once that is open', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const thread = await internal(member, plan, '意见')
  const reply = { kind: 'reply', thread, text: SECRET, internal: true } as const
  const { id } = await post(chair, plan, reply)
  await post(member, plan, { kind: 'thread-opened', thread })
  for (const body of [reply, { kind: 'comment-edited', event: id, text: SECRET, internal: true }]) {
    const answer = await chair.send('POST', `/plans/${plan}/events`, { id: newId(), body })
    expect(answer.said).toBe('409 thread-opened')
  }
})

test('[J11] words that an author edited out of a comment or reply reach only the writers, also once it is opened', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const thread = await internal(member, plan, `${SECRET}：先写的`)
  for (const text of [`${SECRET}：再写的`, '可以公开的意见'])
    await post(member, plan, { kind: 'comment-edited', event: thread, text })
  await post(member, plan, { kind: 'thread-opened', thread })
  const reply = await post(chair, plan, { kind: 'reply', thread, text: SECRET })
  await post(chair, plan, { kind: 'comment-edited', event: reply.id, text: '可以公开的回复' })
  await post(chair, plan, { kind: 'resolve', thread })
  await adopt(chair, plan)

  expect(JSON.stringify((await chair.send('GET', `/plans/${plan}/events`)).body)).toContain(SECRET)
  expect(JSON.stringify((await delegate.send('GET', `/plans/${plan}/events`)).body)).not.toContain(SECRET)
  expect(listThreads((await recordOf(delegate, plan)).threads)).toMatchObject([
    { text: '可以公开的意见', anchor: { quote: ANCHOR.quote }, replies: [{ text: '可以公开的回复' }] },
  ])
  expect(JSON.stringify(await bundleOf(app, plan))).not.toContain(SECRET)
})
