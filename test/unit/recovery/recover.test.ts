import { createWriteStream, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { loadFrozen } from '../../../server/features/adoption/frozenPlan.ts'
import { readRecoveryFile } from '../../../server/features/recovery/readRecoveryFile.ts'
import { recover } from '../../../server/cli/recover.ts'
import { append } from '../../../server/features/recovery/mergeRecords.ts'
import { createSample } from '../../../server/plugins/demo/sample/sample.ts'
import { exportArchive } from '../../../server/store/archive/exportArchive.ts'
import { importArchive } from '../../../server/store/archive/importArchive.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { loadProgress } from '../../../server/plugins/year/progress/loadProgress.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { PEN_BLANK } from '#shared/documents/papers/words.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { TokenMade } from '#shared/wire/routes/tokens.ts'
import { adopt, correct, openBallot, post, withdraw } from '../../harness/adoption.ts'
import { bundleOf } from '../../harness/bundle.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { base64Of, fileOf, type Held, holdings } from '../../harness/recovery.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { ANCHOR, newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { recoveredFrom, upload } from './firstRun.ts'

const device = async (person: Visitor): Promise<Held> =>
  holdings(person.app.store, await person.me(), (person.app.clock += 1))

const recovered = async (...devices: Held[]) =>
  recoveredFrom(await Promise.all(devices.map((held) => fileOf(held))))

const resaved = async (changed: Held) => Buffer.from((await fileOf(changed)).bytes).toString()

const recordOf = ({ store }: TestApp, plan: PlanId) => store.journal.all(planScope(plan))
const internal = (text: string) => ({ kind: 'comment', anchor: ANCHOR, text, internal: true }) as const

test('[O9] the longest record is taken, with withheld bodies from another device and every erasure', async () => {
  const old = new TestApp()
  const { chair, member, delegate, plan } = await old.committee()
  const erased = await member.comment(plan, '写错了的意见')
  await post(member, plan, internal('内部意见'))
  const stale = await device(member)
  await post(member, plan, { kind: 'erase', event: erased })
  const { app, chair: back, losses } = await recovered(stale, await device(delegate))
  expect(losses).toEqual([])
  expect(await recordOf(app, plan)).toEqual(await recordOf(old, plan))
  expect((await back.me()).user).toEqual((await chair.me()).user)
  expect((await back.send('GET', '/members')).body).toEqual((await chair.send('GET', '/members')).body)
  expect((await back.send('GET', '/recovery')).body).toMatchObject({ by: '王敏' })
})

test('[O9][H8] a program keeps its name as an author, and becomes no member', async () => {
  const old = new TestApp()
  const { chair, plan } = await old.committee()
  const { token, name } = (
    await chair.send('POST', `/plans/${plan}/tokens`, { name: '助手', role: 'member' })
  ).as(TokenMade)
  const held = await device(chair)
  old.clock += 10
  const headers = { authorization: `Bearer ${token}` }
  await chair.send(
    'POST',
    `/plans/${plan}/events`,
    { id: newId(), body: internal('程序的意见') },
    { headers },
  )
  const { author } = (await recordOf(old, plan))[0] ?? expect.fail('no comment')
  const later = await device(chair)
  later.header = { ...held.header, names: [...held.header.names, [author, name]] }
  const { chair: back } = await recovered(later)
  expect((await back.send('GET', '/members')).body).toEqual((await chair.send('GET', '/members')).body)
  expect((await back.send('GET', `/plans/${plan}/names`)).body).toContainEqual({
    id: author,
    name,
    program: true,
  })
})

test('a body that no device was given is reported, is no erasure, and does not stop a later bundle', async () => {
  const { member, delegate, plan } = await new TestApp().committee()
  await post(member, plan, internal('内部意见'))
  const { app, chair, losses } = await recovered(await device(delegate))
  expect(losses).toEqual(['withheld 1'])
  expect((await recordOf(app, plan)).map(({ body }) => body)).toEqual([null])
  await adopt(chair, plan)
  await bundleOf(app, plan)
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})

test('[O9] diverging records are reported and end where they agree; an erasure on one branch still holds', async () => {
  const old = new TestApp()
  const { chair, member, plan } = await old.committee()
  const erased = await member.comment(plan, '写错了的意见')
  const fork = await device(chair)
  const by = { author: fork.header.account.user.id, at: old.clock }
  append(planScope(plan), fork.plans[0]?.events ?? [], by, internal('另一种历史'))
  await post(member, plan, { kind: 'erase', event: erased })
  const { app, report } = await recovered(fork, await device(member))
  expect(report.losses).toMatchObject([{ kind: 'diverged', count: 1, files: ['王敏', '李文'] }])
  expect((await recordOf(app, plan)).map(({ body }) => body)).toMatchObject([null, { kind: 'erase' }])
})

test.each([true, false])(
  '[O9] an adoption is never signed again as the original (seal held: %s)',
  async (isHeld) => {
    const old = new TestApp()
    const { chair, member, plan } = await old.committee()
    await withdraw(chair, await openBallot(chair, plan, [chair, member]))
    const ballot = await adopt(chair, plan)
    await correct(chair, ballot, { meeting: '第四次会议' })
    const draft = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
    const held = await device(chair)
    if (!isHeld) held.plans = held.plans.map((one) => ({ ...one, seal: undefined, frozen: undefined }))
    const { app, chair: back, losses } = await recovered(held)
    const [before, after] = await Promise.all([old, app].map(({ store }) => store.frozenTexts.sealOf(plan)))
    expect(losses).toEqual(isHeld ? [] : ['seal 1'])
    expect(after).toMatchObject(
      isHeld
        ? { ...before, recovered: 'original' }
        : { fingerprint: ballot.fingerprint, recovered: 'substitute' },
    )
    expect((await back.send('GET', `/plans/${plan}/bundle`)).said).toBe('409 key-lost')

    // The committee goes on, and can change servers.
    await correct(back, ballot, { meeting: '第五次会议' })
    await adopt(back, draft)
    await bundleOf(app, draft)
    expect((await back.send('POST', `/plans/${draft}/amendment`)).status).toBe(201)
    const path = join(tempFolder(), 'archive')
    const request = { location: app.folder, committee: held.header.account.committee.id, exportedAt: 1 }
    await exportArchive(request, () => createWriteStream(path))
    expect(await importArchive(path, tempFolder(), 2)).toMatchObject({ plans: 3 })
  },
)

test('the minutes of an earlier vote whose text is lost have a blank for its title', async () => {
  const { chair, member } = await new TestApp().committee()
  const plan = await chair.plan('2026年工会工作计划\n一、工作目标\n1、全年新建兴趣小组6个。\n')
  const ballot = await openBallot(chair, plan, [chair, member])
  await withdraw(chair, ballot)
  const { app, chair: back } = await recovered(await device(chair))
  expect((await back.send('GET', `/plans/${plan}/frozen?round=${ballot.round}`)).said).toBe('404 not-found')
  const materials = { kind: 'minutes', round: ballot.round, today: '2026-01-08' }
  const { path } = (await back.send('POST', `/plans/${plan}/downloads`, { materials })).as(DownloadLink)
  const minutes = zipEntry(await (await app.hono.request(path, {}, {})).bytes(), 'word/document.xml')
  expect(minutes.replaceAll(/<[^>]+>/gu, '')).toContain(`《${PEN_BLANK}（草案）》`)
})

test('a closed year keeps its totals', async () => {
  const old = new TestApp()
  const { plan } = await createSample(old.deps, 'closed')
  const [committee] = await old.store.committees.list()
  const [user] = committee ? await old.store.members.list(committee.id) : []
  if (!committee || !user) throw new Error('the sample is empty')
  const { app, losses } = await recovered(await holdings(old.store, { user, committee, role: 'chair' }, 1))
  expect(losses).toEqual([])
  expect(await loadProgress(app.store, plan)).toEqual(await loadProgress(old.store, plan))
})

test('[V7] a device’s frozen copy keeps the code of a text that is now read differently', async () => {
  const { chair, plan } = await new TestApp().committee()
  const { fingerprint } = await adopt(chair, plan)
  const other = await chair.plan('一、工作目标\n1、全年新建兴趣小组9个。\n')
  const held = await device(chair)
  // Another text stands in for a corrected reader: neither gives the fingerprint again.
  const text = held.plans.find(({ id }) => id === other)?.text
  held.plans = held.plans.map((one) => ({ ...one, text }))
  const { app, losses } = await recovered(held)
  expect(losses).toEqual([])
  expect((await loadFrozen(app.store, plan))?.seal?.fingerprint).toBe(fingerprint)
})

test('a vote on a text that no device has is left out and reported', async () => {
  const { chair, plan } = await new TestApp().committee()
  await adopt(chair, plan)
  const other = await chair.plan('另一份计划')
  const held = await device(chair)
  const text = held.plans.find(({ id }) => id === other)?.text
  held.plans = held.plans.map((one) => ({ ...one, text, frozen: undefined }))
  const { app, losses } = await recovered(held)
  expect(losses).toEqual(['no-frozen-text 1'])
  expect((await app.store.plans.find(plan))?.stage).toBe('draft')
})

test('unsynced edits are merged into a draft, but not into an adopted text', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const adopted = await chair.plan()
  await adopt(chair, adopted)
  const held = await device(member)
  for (const one of held.plans) {
    const doc = new Y.Doc()
    Y.applyUpdate(doc, Buffer.from(one.text ?? '', 'base64'))
    const [text] = doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
    if (text instanceof Y.XmlText) text.insert(0, '离线')
    one.unsynced = base64Of(doc)
  }
  const { app, losses } = await recovered(await device(chair), held)
  const textOf = (id: PlanId) =>
    app.store.texts.read(id, undefined, (doc) => doc.getXmlFragment(BODY).toJSON())
  expect(await textOf(plan)).toContain('离线')
  expect(await textOf(adopted)).not.toContain('离线')
  expect(losses).toEqual(['frozen-edits 1'])
})

test('a stale device brings back neither a removed member nor a deleted draft', async () => {
  const { chair, member, reader, plan } = await new TestApp().committee()
  const stale = await device(member)
  await chair.send('DELETE', `/members/${(await reader.me()).user.id}`)
  await chair.send('DELETE', `/plans/${plan}`)
  const { app, report } = await recovered(stale, await device(chair))
  expect(report).toMatchObject({ members: 3, titles: [] })
  expect(await app.store.plans.listDeleted(stale.header.account.committee.id)).toMatchObject([{ id: plan }])
})

test('[O9] a bad file is refused by name and changes nothing', async () => {
  const { chair, plan } = await new TestApp().committee()
  await chair.comment(plan, '原来的意见')
  const held = await device(chair)
  const good = await fileOf(held)
  const text = Buffer.from(good.bytes).toString()
  const cases: [string, string][] = [
    ['damaged', text.replace('李文', '李武')],
    ['damaged', text.slice(0, -9)],
    ['damaged', text.replace(/[^\n]*\n$/u, '')],
    ['damaged', `${text.split('\n')[0]}\n`],
    ['damaged', text + text],
    ['damaged', await resaved(JSON.parse(JSON.stringify(held).replace('原来的意见', '改过的意见')))],
    ['damaged', await resaved({ ...held, plans: held.plans.map((one) => ({ ...one, text: '/////w==' })) })],
    ['newer', text.replace('"version":1', '"version":2')],
    ['not-recovery', ''],
    ['other-committee', await resaved(await device(await new TestApp().chair()))],
  ]
  const app = new TestApp()
  const token = await app.store.startLinks.create(app.clock)
  for (const [problem, content] of cases) {
    const files = [good, { name: '坏文件', bytes: Buffer.from(content) }]
    const response = await upload(app, token, files, held.header.account.user.id)
    expect(await response.json()).toEqual({ status: 'refused', file: '坏文件', problem })
  }
  expect(await (await upload(app, 'x'.repeat(22), [good])).json()).toEqual({ refusal: 'link-invalid' })
  expect(await app.store.committees.exist()).toBe(false)
  await app.chair()
  expect((await upload(app, token, [good], held.header.account.user.id)).status).toBe(404)
})

test('[O9] a file whose values would not fit in memory is refused before they are parsed', async () => {
  const text = Buffer.from((await fileOf(await device(await new TestApp().chair()))).bytes).toString()
  const withEmpties = (count: number) => ({
    name: '坏文件',
    bytes: Buffer.from(text.replace('"names":[', `"names":[${'{},'.repeat(count)}`)),
  })
  await expect(readRecoveryFile(withEmpties(100_000), { bytes: 2 ** 24 })).rejects.toMatchObject({
    problem: 'too-large',
  })
  await expect(readRecoveryFile(withEmpties(50_000), { bytes: 2 ** 24 })).rejects.toMatchObject({
    problem: 'damaged',
  })
})

test('gongni recover fills an empty folder once, and names a bad file', async () => {
  const { chair } = await new TestApp().committee()
  const { bytes } = await fileOf(await device(chair))
  const folder = tempFolder()
  const [good, bad, data] = [join(folder, 'good'), join(folder, 'cut'), join(folder, 'data')]
  writeFileSync(good, bytes)
  writeFileSync(bad, bytes.subarray(0, 500))
  expect(await runCommand(recover, good, bad, '--data', data)).toMatchObject({
    code: 1,
    err: expect.stringContaining(bad),
  })
  expect(existsSync(data)).toBe(false)
  expect(await runCommand(recover, good, '--data', data)).toMatchObject({
    code: 0,
    out: expect.stringContaining('/login#'),
  })
  expect((await runCommand(recover, good, '--data', data)).code).toBe(1)
})
