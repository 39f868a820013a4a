import { expect, test } from 'vitest'
import { createConflict } from '#shared/text/merge/merging/conflict.ts'
import { InboxItem } from '#shared/wire/routes/inbox.ts'
import { adopt, identify, openBallot, post, UNANIMOUS, vote } from '../../harness/adoption.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const inboxOf = async (person: Visitor) => (await person.send('GET', '/inbox')).as(InboxItem.array())
const due = (...people: Visitor[]): Promise<string[]> =>
  Promise.all(people.map(async (person) => (await inboxOf(person)).map(({ task }) => task.kind).join()))

test('a reply and a mention wait until the person answers', async () => {
  const { chair, member, delegate, reader, plan } = await new TestApp().committee()
  const thread = await delegate.comment(plan, '经费不够')
  await post(chair, plan, {
    kind: 'reply',
    thread,
    text: '@李文 请核对',
    mentions: [(await identify(member)).id],
  })
  expect(await due(chair, member, delegate, reader)).toEqual(['', 'mention', 'reply', ''])
  expect(await inboxOf(member)).toMatchObject([
    { plan, authorName: '王敏', task: { thread, text: '@李文 请核对' } },
  ])
  await post(member, plan, { kind: 'reply', thread, text: '好' })
  expect(await due(chair, member)).toEqual(['reply', ''])
})

test('an answer waits for the author of the comment until they reply', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const thread = await delegate.comment(plan, '经费不够')
  const threads = [thread, await chair.comment(plan, '再议')]
  await post(chair, plan, { kind: 'comments-answered', threads, decision: 'rejected', text: '预算已定' })
  expect(await due(chair, member)).toEqual(['', ''])
  expect(await inboxOf(delegate)).toMatchObject([
    { authorName: '王敏', task: { kind: 'answer', thread, decision: 'rejected', text: '经费不够' } },
  ])
  app.clock += 1
  await post(delegate, plan, { kind: 'reply', thread, text: '明白' })
  expect(await due(delegate)).toEqual([''])
})

test('a conflict waits for its author and the chair until it is decided', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const conflict = createConflict({ kind: 'text', base: '6', ours: '7', theirs: '8' })
  const { id } = await post(member, plan, { kind: 'conflict-opened', conflict, theirsBy: [] })
  expect(await due(chair, member, await app.join(chair, 'member', '孙丽'))).toEqual([
    'conflicts',
    'conflicts',
    '',
  ])
  await post(chair, plan, { kind: 'conflict-decided', event: id, choice: 'theirs' })
  expect(await due(chair, member)).toEqual(['', ''])
})

test('a vote is due from the end of the notice until it is cast or the deadline passes', async () => {
  const app = new TestApp()
  const { chair, member, reader, plan } = await app.committee()
  const ballot = await openBallot(chair, plan, [member, reader], {
    opensAt: app.clock + 1000,
    closesAt: app.clock + 2000,
  })
  expect(await due(chair, member, reader)).toEqual(['', '', ''])
  app.clock += 1000
  await vote(member, ballot, 'yes')
  expect(await due(chair, member, reader)).toEqual(['', '', 'vote'])
  app.clock += 1000
  expect(await due(chair, member, reader)).toEqual(['close-round', '', ''])
})

test('a tally waits for the tellers who have not confirmed it', async () => {
  const { chair, member, reader, plan } = await new TestApp().committee()
  const tellers = [await identify(member), await identify(reader)]
  const { round, fingerprint } = await openBallot(chair, plan, [], {
    method: 'meeting',
    eligible: 5,
    tellers,
  })
  expect(await due(member, reader)).toEqual(['', ''])
  const { id } = await post(chair, plan, { kind: 'tally-entered', round, fingerprint, tally: UNANIMOUS })
  await post(member, plan, { kind: 'tally-confirmed', round, fingerprint, entry: id })
  expect(await due(chair, member, reader)).toEqual(['', '', 'confirm-tally'])
})

test('an objection to an adopted plan waits for the chair until it is answered', async () => {
  const app = new TestApp()
  const { chair, member, reader, plan } = await app.committee()
  await adopt(chair, plan)
  await post(chair, plan, { kind: 'published', closesAt: app.clock + 86_400_000, utcOffset: 480 })
  const { id } = await post(reader, plan, { kind: 'objection', text: '经费有误' })
  expect(await due(chair, member)).toEqual(['objections', ''])
  await post(chair, plan, { kind: 'objection-answered', objection: id, text: '已核对' })
  expect(await due(chair)).toEqual([''])
})

test('a consultation waits until it is read or its deadline passes', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const deadline = { date: '2026-01-08', closesAt: app.clock + 1000 }
  await post(chair, plan, { kind: 'consultation-opened', deadline })
  await post(member, plan, { kind: 'consultation-read' })
  expect(await due(chair, member, delegate)).toEqual(['', '', 'consultation'])
  app.clock = deadline.closesAt
  expect(await due(delegate)).toEqual([''])
})
