import { expect, test } from 'vitest'
import { committeeScope } from '../../../server/store/record/journal.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { adopt, closeBallot, identify, openBallot, vote } from '../../harness/adoption.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const rename = async (by: Visitor, path: string, name: string) =>
  (await by.send('PUT', `${path}/name`, { name })).said

async function download(user: Visitor, plan: PlanId, kind: string): Promise<Uint8Array> {
  const link = await user.send('POST', `/plans/${plan}/downloads`, {
    materials: { kind, today: '2026-01-08' },
  })
  return (await user.app.hono.request(link.as(DownloadLink).path, {}, {})).bytes()
}

test('only the chair renames a person, to a name that nobody has, and anonymising erases both names', async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const { user, committee } = await member.me()
  const path = `/members/${user.id}`
  expect(await rename(member, path, '李雯')).toBe('403 not-allowed')
  expect(await rename(chair, path, ' 陈静 ')).toBe('409 name-taken')
  expect(await rename(chair, path, '\u200b')).toBe('400 malformed')
  expect(await rename(chair, path, '李雯')).toBe('200')
  expect((await identify(member)).name).toBe('李雯')
  expect((await chair.send('GET', '/erasures')).body).toMatchObject({ people: [], renamed: [user.id] })
  expect(await app.store.verify()).toMatchObject({ plans: 1 })

  await chair.send('DELETE', path)
  expect(await rename(chair, path, '李文')).toBe('404 not-found')
  await chair.send('POST', `${path}/anonymise`)
  expect(JSON.stringify(await app.store.journal.all(committeeScope(committee.id)))).not.toMatch(/李[文雯]/u)
  expect(await app.store.verify()).toMatchObject({ plans: 1 })
})

test('the papers of an ended round keep the old names, and later ones get the new', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const ballot = await openBallot(chair, plan, [chair, member])
  for (const voter of [chair, member]) await vote(voter, ballot, 'yes')
  await closeBallot(chair, ballot)
  const minutesOf = async (id: PlanId) => zipEntry(await download(chair, id, 'minutes'), 'word/document.xml')
  const before = await minutesOf(plan)
  expect(before).toMatch(/青杨路小学.*李文/su)

  app.clock += 1_000
  expect(await rename(member, '/committee', '青阳路小学工会')).toBe('403 not-allowed')
  await rename(chair, '/committee', '青阳路小学工会')
  await rename(chair, `/members/${(await identify(member)).id}`, '李雯')
  expect((await member.me()).committee.name).toBe('青阳路小学工会')
  expect(await minutesOf(plan)).toBe(before)
  expect(Buffer.from(await download(chair, plan, 'bundle')).toString()).toContain(
    '"committee":"青杨路小学工会"',
  )

  const next = await chair.plan()
  await adopt(chair, next)
  expect(await minutesOf(next)).toContain('青阳路小学')
})

test('the member list gives former names, also the founder’s, and none of a person who was erased', async () => {
  const { chair, member } = await new TestApp().committee()
  const [own, other] = [`/members/${(await chair.me()).user.id}`, `/members/${(await member.me()).user.id}`]
  const formerNames = async () =>
    (await chair.send('GET', '/members'))
      .as(memberApi.list.response)
      .flatMap((row) => (row.formerNames ? [[row.name, ...row.formerNames]] : []))
      .sort((a, b) => b.length - a.length)
  expect(await formerNames()).toEqual([])
  await rename(chair, own, '陈婧')
  for (const name of ['李雯', '李纹', '李雯']) await rename(chair, other, name)
  expect(await formerNames()).toEqual([
    ['李雯', '李文', '李纹'],
    ['陈婧', '王敏'],
  ])
  await chair.send('DELETE', other)
  await chair.send('POST', `${other}/anonymise`)
  expect(await formerNames()).toEqual([['陈婧', '王敏']])
})
