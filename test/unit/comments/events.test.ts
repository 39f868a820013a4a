import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { attentionFor } from '#shared/record/attention.ts'
import { StampedPlanEvent } from '#shared/record/events.ts'
import { firstInvalidEvent } from '#shared/record/journal.ts'
import { threadsOf } from '../../harness/record.ts'
import { TestApp } from '../../harness/testApp.ts'
import { anchorAt, docWith } from './text.ts'

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

async function setUp() {
  const people = await new TestApp().committee()
  const events = async () =>
    (await people.chair.send('GET', `/plans/${people.plan}/events`)).as(StampedPlanEvent.array())
  return { ...people, events }
}

test('[J5] only the author edits; erasing a comment erases its edits, and the chain verifies', async () => {
  const { chair, delegate, plan, events } = await setUp()
  const event = await delegate.comment(plan, '私事一')
  await chair.event(plan, { kind: 'reply', thread: event, text: '收到' })
  const edit = (text: string) => ({ kind: 'comment-edited', event, text }) as const
  expect((await chair.event(plan, edit('代改'))).said).toBe('403 not-allowed')
  await delegate.event(plan, edit('私事二'))
  const last = (await delegate.event(plan, edit('私事三'))).as(StampedPlanEvent)
  expect((await delegate.event(plan, { kind: 'erase', event: last.id })).said).toBe('403 not-allowed')
  await chair.event(plan, { kind: 'resolve', thread: event })
  expect((await delegate.event(plan, edit('私事四'))).said).toContain('closed')
  const before = await events()
  expect(threadsOf(before)).toMatchObject([{ text: '私事三', edited: { at: last.at } }])

  await delegate.event(plan, { kind: 'erase', event })
  const after = await events()
  expect(JSON.stringify(after)).not.toContain('私事')
  expect(await firstInvalidEvent(`plan:${plan}`, after, sha256)).toBeNull()
  expect(threadsOf([...before, ...after.slice(before.length)])).toEqual(threadsOf(after))
})

test('a delegate suggests, only writers accept, and the first acceptance counts', async () => {
  const { chair, member, delegate, plan, events } = await setUp()
  const comment = { kind: 'comment', anchor: anchorAt(docWith('新建20家'), '20家'), text: '' } as const
  for (const suggestion of [undefined, '20家', '25\n家'])
    expect((await delegate.event(plan, { ...comment, suggestion })).said).toBe('400 malformed')
  const { id } = (await delegate.event(plan, { ...comment, suggestion: '25家' })).as(StampedPlanEvent)
  const accept = { kind: 'suggestion-accepted', thread: id } as const
  expect((await delegate.event(plan, accept)).said).toBe('403 not-allowed')
  for (const writer of [member, chair]) expect((await writer.event(plan, accept)).status).toBe(201)
  expect(threadsOf(await events())).toMatchObject([
    { resolved: true, accepted: { author: (await member.me()).user.id } },
  ])
})

test('a mention or reply needs attention until the recipient replies', async () => {
  const { chair, member, delegate, plan, events } = await setUp()
  const users = await Promise.all([chair, member, delegate].map(async (one) => (await one.me()).user.id))
  const waiting = async () =>
    threadsOf(await events()).flatMap((one) => users.map((user) => attentionFor(one, user)?.kind))
  const thread = await delegate.comment(plan, '经费够吗？')
  await member.event(plan, { kind: 'reply', thread, text: '请主席定', mentions: users.slice(0, 1) })
  expect(await waiting()).toEqual(['mention', undefined, 'reply'])
  await chair.event(plan, { kind: 'reply', thread, text: '够' })
  expect(await waiting()).toEqual([undefined, 'reply', 'reply'])
})
