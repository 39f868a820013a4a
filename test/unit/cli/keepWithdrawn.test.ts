import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { listNewer } from '../../../client/sync/plans/afterRestore.ts'
import { restore } from '../../../server/cli/restore.ts'
import { Restorer } from '../../../server/features/recovery/restorer.ts'
import { writeBackup } from '../../../server/store/backup/backup.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { LoginMade } from '#shared/wire/api.ts'
import type { BackupCheck } from '#shared/wire/restore.ts'
import { adopt, post } from '../../harness/adoption.ts'
import { PDF } from '../../harness/images.ts'
import { reported, YEAR_PLAN } from '../../harness/progress.ts'
import { releasedFile } from '../../harness/released.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { SyncDevice } from '../../harness/syncDevices.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { submitted } from '../../plugins/federation/unit/submitted.ts'
import { freshDevice } from '../sync/device.ts'

beforeEach(() => freshDevice())

const on = (app: TestApp, { cookie }: Visitor): Visitor => Object.assign(new Visitor(app), { cookie })
const idOf = async (visitor: Visitor): Promise<UserId> => (await visitor.me()).user.id
const statusOf = async (app: TestApp, visitor: Visitor, path = '/me'): Promise<number> =>
  (await on(app, visitor).send('GET', path)).status
const storedIn = (app: TestApp): Buffer => Buffer.from(app.snapshot())

async function backUp(app: TestApp): Promise<string> {
  const file = join(tempFolder(), 'backup.sqlite')
  await writeBackup(app.folder, file)
  app.clock += 1_000
  return file
}

/** A data folder as the app's is now. */
function copyOf(app: TestApp): string {
  const data = tempFolder()
  writeFileSync(databaseFile(data), app.snapshot())
  return data
}

async function serve(data: string): Promise<TestApp> {
  const app = new TestApp(undefined, readFileSync(databaseFile(data)), '', newId())
  expect(await app.store.verify()).not.toHaveProperty('corruption')
  return app
}

async function restoreInto(data: string, ...files: string[]): Promise<TestApp> {
  for (const file of files) expect(await runCommand(restore, file, '--data', data)).toMatchObject({ code: 0 })
  return serve(data)
}

test('[O3] removed people, ended devices, lowered roles and unshared plans stay so, and links end', async () => {
  const app = new TestApp()
  const { chair, member, delegate, reader, plan } = await app.committee()
  const [left, phone] = [await app.join(chair, 'member', '孙离'), new Visitor(app)]
  const loginAt = async (path: string): Promise<{ token: string }> => ({
    token: new URL((await chair.send('POST', path, { endOthers: false })).as(LoginMade).link).hash.slice(1),
  })
  await phone.send('POST', '/login', await loginAt('/me/logins'))
  const [leftId, readers] = [await idOf(left), [await idOf(delegate), await idOf(reader)]]
  await chair.send('PATCH', '/access', { users: [readers[1]], allPlans: false })
  await chair.send('PATCH', `/plans/${plan}/audience`, { users: [readers[1]], shared: true })
  const [invitation, login] = [
    await app.invite(chair, 'member'),
    await loginAt(`/members/${readers[1]}/logins`),
  ]
  const seen = (server: TestApp): Promise<number[]> =>
    Promise.all([chair, left, phone, delegate, reader].map((one) => statusOf(server, one, `/plans/${plan}`)))
  expect(await seen(app)).toEqual([200, 200, 200, 200, 200])
  const file = await backUp(app)

  await chair.send('DELETE', `/members/${leftId}`)
  await chair.send('POST', `/members/${leftId}/anonymise`)
  await phone.send('POST', '/logout')
  await chair.send('PATCH', `/members/${await idOf(member)}`, { role: 'reader' })
  await chair.send('PATCH', '/access', { users: [readers[0]], allPlans: false })
  await chair.send('PATCH', `/plans/${plan}/audience`, { users: [readers[1]], shared: false })
  expect(await seen(app)).toEqual([200, 401, 401, 404, 404])

  const restored = await restoreInto(copyOf(app), file)
  expect(await seen(restored)).toEqual([200, 401, 401, 404, 404])
  expect((await on(restored, member).me()).role).toBe('reader')
  expect(storedIn(restored).includes('孙离')).toBe(false)
  const stranger = new Visitor(restored)
  await stranger.send('POST', '/join', { token: invitation.token, name: '路人' })
  await stranger.send('POST', '/login', login)
  expect(await statusOf(restored, stranger)).toBe(401)
})

test('[O3][J5] erasures, an emptied trash, a stopped public page and a reset calendar stay so', async () => {
  const app = new TestApp()
  const { chair, member, plan: draft } = await app.committee()
  const [plan, purged] = [await chair.plan(YEAR_PLAN), await chair.plan('误传的名册')]
  const [comment] = [await member.comment(draft, '电话号码'), await member.comment(draft, '留下的话')]
  await adopt(chair, plan)
  const { hash, type, bytes } = prepareFile(PDF)
  await app.store.files.add(plan, { hash, type, bytes })
  const files = [{ hash, type, size: bytes.length, name: '诊断书.pdf' }]
  const report = await post(member, plan, reported({ date: '2026-01-08', spent: 500, note: '病历', files }))
  await post(chair, plan, { kind: 'published', closesAt: app.clock + DAY_MS, utcOffset: 480 })
  const scope = { user: await idOf(chair), committee: (await chair.me()).committee.id, plan }
  const [reset, kept] = [
    await app.store.calendarFeeds.create(scope, app.clock),
    await app.store.calendarFeeds.create({ ...scope, plan: null }, app.clock),
  ]
  const file = await backUp(app)

  await post(chair, draft, { kind: 'erase', event: comment })
  await post(member, plan, {
    kind: 'content-erased',
    item: report.id,
    fields: ['content.note'],
    files: [hash],
  })
  await post(chair, plan, { kind: 'unpublished' })
  await chair.send('POST', `/plans/${plan}/calendar`)
  for (const path of [`/plans/${draft}`, `/plans/${purged}`, `/trash/${purged}`])
    await chair.send('DELETE', path)

  const restored = await restoreInto(copyOf(app), file)
  const { store } = restored
  const secrets = ['电话号码', '病历', '诊断书', '%PDF', '误传的名册', '留下的话']
  expect(secrets.filter((words) => storedIn(restored).includes(words))).toEqual(['留下的话'])
  const { publicity, progress } = await readRecordState(store, plan)
  expect([publicity.page, progress.reports.get(report.id)?.spent]).toEqual([null, 500])
  expect((await store.plans.listDeleted(scope.committee)).map(({ id }) => id)).toEqual([draft])
  expect(await store.calendarFeeds.find(reset)).toBeNull()
  expect(await store.calendarFeeds.find(kept)).not.toBeNull()
})

test('[O3][J13] a device that missed an erasure does not bring the words back, nor a purged plan', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const [writer, witness] = [
    new SyncDevice(await member.me(), member.cookie),
    new SyncDevice(await chair.me(), chair.cookie),
  ]
  const older = await member.comment(plan, '住址')
  const file = await backUp(app)
  const [newer] = [await member.comment(plan, '电话号码'), await member.comment(plan, '留下的话')]
  const purged = await chair.plan('误传的名册')
  for (const one of [plan, purged]) await writer.open(app, one)
  for (const event of [older, newer]) await post(chair, plan, { kind: 'erase', event })
  for (const path of [`/plans/${purged}`, `/trash/${purged}`]) await chair.send('DELETE', path)
  await witness.open(app, plan)

  const restored = await restoreInto(copyOf(app), file)
  for (const device of [writer, witness]) {
    await device.visit(restored)
    const record = JSON.stringify(await restored.store.journal.all(planScope(plan)))
    expect(record.match(/住址|电话号码|留下的话/gu)).toEqual(['留下的话'])
    const notices = await listNewer(device.me.user.id)
    expect(notices.filter(({ absence, events }) => absence === 'missing' || events.length > 0)).toEqual([])
  }
  expect((await on(restored, chair).send('GET', '/lost-events')).body).toEqual([])
})

test('[O3] a committee that left its federation stays out, without its robot and its deleted template', async () => {
  const { app, district, school, path } = await submitted()
  const { committee, user } = await school.me()
  const { robots, templates } = app.store
  const robot = {
    service: 'wecom',
    address: 'https://robot.invalid/',
    secret: '',
    lang: 'en',
    timeZone: 'UTC',
  } as const
  await robots.save(committee.id, robot, app.clock)
  const template = { committee: committee.id, name: '模板', createdBy: user.id, createdAt: app.clock }
  const { id } = await templates.add(template, '{}')
  const file = await backUp(app)
  await school.send('DELETE', '/affiliation')
  await Promise.all([robots.remove(committee.id), templates.remove(id)])

  const restored = await restoreInto(copyOf(app), file)
  const { store } = restored
  expect(await statusOf(restored, district, path)).toBe(404)
  expect([await store.robots.find(committee.id), await store.templates.list(committee.id)]).toEqual([
    null,
    [],
  ])
  expect(await store.federations.parentOf(committee.id)).toBeNull()
})

test('[O3] trying one backup after another forgets no removal, and older data takes nothing from a newer backup', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const [monday, mondaysData] = [await backUp(app), copyOf(app)]
  const [left, stays] = [await app.join(chair, 'member', '孙离'), await app.join(chair, 'member', '李文')]
  const tuesday = await backUp(app)
  await chair.send('DELETE', `/members/${await idOf(left)}`)

  const statuses = (server: TestApp): Promise<number[]> =>
    Promise.all([chair, left, stays].map((one) => statusOf(server, one)))
  expect(await statuses(await restoreInto(copyOf(app), monday, tuesday))).toEqual([200, 401, 200])
  expect(await statuses(await restoreInto(mondaysData, tuesday))).toEqual([200, 200, 200])
})

test('[O3] a removal in an earlier version’s data is repeated', async () => {
  const [data, file] = [tempFolder(), join(tempFolder(), 'backup.sqlite')]
  for (const path of [databaseFile(data), file]) writeFileSync(path, releasedFile('14b10f7', 'gongni.sqlite'))
  let user: unknown
  {
    using sqlite = new DatabaseSync(databaseFile(data))
    const removal =
      "UPDATE members SET removed_at = 1 WHERE role = 'member' AND removed_at IS NULL RETURNING user"
    user = sqlite.prepare(removal).get()?.['user']
    const event =
      "INSERT INTO journal SELECT 'committee:' || id, 9999, 'later', '', 1, ?, '', '', '' FROM committees"
    sqlite.prepare(event).run(JSON.stringify({ kind: 'removed', user }))
  }
  expect((await runCommand(restore, file, '--data', data)).out).not.toContain('读不全')
  const { db } = await serve(data)
  expect(db.all('SELECT user FROM members WHERE removed_at IS NOT NULL')).toContainEqual({ user })
})

test('[O3] damage in one table is reported, and hides no removal', async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const file = await backUp(app)
  await chair.send('DELETE', `/members/${await idOf(member)}`)
  const data = copyOf(app)
  {
    using sqlite = new DatabaseSync(databaseFile(data))
    sqlite.exec('ALTER TABLE templates DROP COLUMN shared')
  }
  expect((await runCommand(restore, file, '--data', data)).out).toContain('读不全')
  expect(await statusOf(await serve(data), member)).toBe(401)
})

test('[O3][H4] on the screen, the new chair is offered, and a removal after the check counts', async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const file = await backUp(app)
  const successor = await app.join(chair, 'member', '钱新')
  await chair.send('POST', `/members/${await idOf(successor)}/handover`)
  const data = copyOf(app)
  const restorer = new Restorer({
    data,
    copyFolder: () => data,
    isChosen: false,
    drives: [],
    now: () => app.clock,
    whileStopped: (work) => work(),
    onFault: (cause) => void app.faults.push(cause),
  })
  onTestFinished(() => restorer.discard())
  await restorer.list(file, true)
  let check: BackupCheck
  do check = await restorer.check({ file })
  while (check.state === 'checking')
  expect(check).toMatchObject({ state: 'ready', undone: [], chairs: [{ name: '钱新' }] })

  await successor.send('DELETE', `/members/${await idOf(member)}`)
  writeFileSync(databaseFile(data), app.snapshot())
  const { login } = await restorer.restore({
    file,
    chair: check.state === 'ready' ? check.chairs[0]?.id : undefined,
  })
  const restored = await serve(data)
  const back = new Visitor(restored)
  await back.send('POST', '/login', { token: login })
  expect([(await back.me()).role, (await on(restored, chair).me()).role]).toEqual(['chair', 'member'])
  expect([await statusOf(restored, member), app.faults]).toEqual([401, []])
})

test('[O3][C3] added work that the chair has unticked stays hidden from the federation', async () => {
  const { app, district, school, plan, path } = await submitted()
  const add = async (title: string): Promise<string> =>
    (await post(school, plan, { kind: 'row-added', title, section: null, span: null, unplanned: false })).id
  const [hidden, shown] = [await add('替某某垫付药费'), await add('组织合唱比赛')]
  const include = (...includedWork: string[]) =>
    school.send('PUT', `/plans/${plan}/submission`, { year: 2026, includedWork })
  await include(hidden, shown)
  const file = await backUp(app)
  await include(shown)
  const restored = await restoreInto(copyOf(app), file)
  const seen = JSON.stringify((await on(restored, district).send('GET', path)).body)
  expect([seen.includes('合唱比赛'), seen.includes('某某')]).toEqual([true, false])
})
