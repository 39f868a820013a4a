import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { UNUSED_FILE_MS, UnusedFiles } from '../../server/features/erasure/unusedFiles.ts'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { writeBackup, writePostgresBackup } from '../../server/store/backup/backup.ts'
import { planScope, sha256 } from '../../server/store/record/journal.ts'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import { readRecordState } from '../../server/store/record/recordState.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { knownEvents } from '#shared/record/events.ts'
import { firstInvalidEvent } from '#shared/record/journal.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { replay } from '#shared/record/reduce.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { PlanCreated, type PlanRow } from '#shared/wire/api.ts'
import { erasureApi } from '#shared/wire/routes/erasure.ts'
import {
  adopt,
  closeBallot,
  correct as correctMeeting,
  identify,
  openBallot,
  post,
  UNANIMOUS,
  vote,
} from '../harness/adoption.ts'
import { describeEngines } from '../harness/engines.ts'
import { testId } from '../harness/ids.ts'
import { imageNode } from '../harness/images.ts'
import { PHOTO } from '../harness/scheme.ts'
import { eventId, reported, YEAR_PLAN } from '../harness/progress.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { firstOf, newId, TestApp, type Visitor } from '../harness/testApp.ts'
import { archiveOf, importInto } from '../unit/archive/archive.ts'
import { addCommittee } from '../unit/committees/tenant.ts'

const SECRET = '肺癌晚期'
const NOTE = 'content.note'

const fetchAs = async ({ app, cookie }: Visitor, path: string, init: RequestInit = {}): Promise<Response> =>
  app.hono.request(`/api/plans/${path}`, { headers: { origin: app.url, cookie }, ...init }, {})

/** Long enough to fill overflow pages. */
const pdf = (words: string) => Buffer.from(`%PDF-1.4\n${words.repeat(2_000)}\n%%EOF\n`)

async function attach(user: Visitor, plan: PlanId, words: string): Promise<Attachment> {
  const response = await fetchAs(user, `${plan}/files`, { method: 'POST', body: pdf(words) })
  return Attachment.parse({ ...(await response.json()), name: `${words}.pdf` })
}

async function createIllustrated(user: Visitor, summary?: SummaryRef): Promise<PlanRow> {
  const { front, blocks } = readSource('工会工作总结', testId)
  const doc = new Y.Doc()
  writeBlocks(doc, { ...front, ...(summary && { summary }) }, blocks, [imageNode(PHOTO)])
  const first = Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
  const { plan } = (await user.send('POST', '/plans', { id: newId(), first })).as(PlanCreated)
  await user.app.store.files.add(plan.id, PHOTO)
  return plan
}

const report = async (user: Visitor, plan: PlanId, content: Partial<ReportContent>): Promise<EventId> =>
  (await post(user, plan, reported({ spent: 500, ...content }))).id

const correct = (user: Visitor, plan: PlanId, id: EventId, content: Partial<ReportContent>) =>
  post(user, plan, {
    kind: 'report-corrected',
    report: id,
    content: { date: '2026-03-08', spent: 600, ...content },
  })

const erase = (user: Visitor, plan: PlanId, item: string, fields: string[], ...files: Attachment[]) =>
  post(user, plan, { kind: 'content-erased', item, fields, files: files.map(({ hash }) => hash) })

const statusOf = async (user: Visitor, plan: PlanId, { hash }: Attachment): Promise<number> =>
  (await fetchAs(user, `${plan}/files/${hash}`)).status

const anonymise = async (by: Visitor, id: string) => (await by.send('POST', `/members/${id}/anonymise`)).said

const bundleOf = async (user: Visitor, plan: PlanId): Promise<Buffer> =>
  Buffer.from(await (await fetchAs(user, `${plan}/bundle`)).bytes())

async function verdictOf(user: Visitor, plan: PlanId): Promise<string> {
  const verdict = await verifyBundle(await bundleOf(user, plan))
  return verdict.ok ? 'ok' : verdict.fault
}

const holds = (bytes: Buffer, words: string): boolean => {
  // Base64 has three forms of the same bytes.
  const encoded = [0, 1, 2].map((skip) => Buffer.from(words).subarray(skip).toString('base64').slice(0, -4))
  return [words, ...encoded].some((form) => bytes.includes(form))
}

describeEngines((databaseUrl) => {
  async function setUp() {
    const url = await databaseUrl()
    const app = new TestApp(undefined, undefined, url)
    const people = await app.committee()
    const plan = await people.chair.plan(YEAR_PLAN)
    const committee = (await people.chair.me()).committee.id
    const archive = () => archiveOf(url || app.folder, committee)
    /** The places whose raw bytes hold these words. */
    const placesWith = async (words: string): Promise<string[]> => {
      const folder = readdirSync(app.folder).map((name) => readFileSync(join(app.folder, name)))
      const backup = join(tempFolder(), 'backup.sqlite')
      await (url ? writePostgresBackup(url, backup) : writeBackup(app.folder, backup))
      const places = {
        folder: Buffer.concat(folder),
        backup: readFileSync(backup),
        archive: gunzipSync(await archive()),
        bundle: await bundleOf(people.chair, plan),
      }
      return Object.entries(places).flatMap(([name, bytes]) => (holds(bytes, words) ? name : []))
    }
    const everywhere = [...(url ? [] : ['folder']), 'backup', 'archive', 'bundle']
    return {
      ...people,
      app,
      plan,
      archive,
      placesWith,
      everywhere,
      state: () => readRecordState(app.store, plan),
    }
  }

  test("[J8] a meeting's contact is erased at any stage, and a correction's reason until a seal covers it", async () => {
    const { app, chair, member, plan, placesWith, state } = await setUp()
    for (const contact of [`李文 ${SECRET}`, `李文 ${SECRET} 转8`])
      await post(member, plan, { kind: 'meeting-planned', details: { contact, place: '二楼' } })
    const failed = await adopt(chair, plan, { tally: { ...UNANIMOUS, yes: 1, no: 4 } })
    const early = await correctMeeting(chair, failed, { yes: 2, no: 3 }, `计票人${SECRET}`)
    await erase(chair, plan, early.id, ['reason'])
    const signed = await correctMeeting(chair, await adopt(chair, plan), { yes: 4, no: 1 })
    await expect(erase(chair, plan, signed.id, ['reason'])).rejects.toThrow('not-found')
    await erase(member, plan, 'meeting contact', ['details.contact'])

    expect(await placesWith(SECRET)).toEqual([])
    const { meeting, rounds } = await state()
    expect([meeting, rounds[0]?.tally?.yes]).toEqual([{ place: '二楼', date: null }, 2])
    expect(await verdictOf(chair, plan)).toBe('ok')
    expect(await app.store.verify()).toMatchObject({ plans: 2 })

    const body = { ...signed.body, changes: { yes: 3, no: 2 } }
    const rewritten = { kind: 'remainder', events: [{ id: signed.id, body }] }
    await app.store.journal.append(planScope(plan), { ...signed, id: eventId(1), body: rewritten })
    expect(await verdictOf(chair, plan)).toBe('correction')
  })

  test('[J5] a comment is erased in the trash, and emptying the trash leaves no byte of the plan', async () => {
    const { app, chair, member, delegate, plan: kept, archive, placesWith } = await setUp()
    const plan = await member.plan(`看望${SECRET}职工的安排`)
    const comment = await delegate.comment(plan, '写错了的电话')
    await member.comment(plan, SECRET)
    await attach(member, plan, SECRET)
    await member.send('POST', `/plans/${plan}/versions`, { kind: 'named', name: SECRET })
    await app.store.texts.compact(plan, app.clock)
    expect((await chair.send('DELETE', `/trash/${plan}`)).said).toBe('404 not-found')
    await member.send('DELETE', `/plans/${plan}`)
    await chair.send('GET', '/trash')

    const erasable = (by: Visitor) => by.send('GET', `/trash/${plan}/erasable`)
    const eraseComment = (by: Visitor) => by.send('POST', `/trash/${plan}/erasures`, { item: comment })
    expect((await erasable(member)).body).toMatchObject([{ author: '李文', texts: [SECRET] }])
    expect((await eraseComment(member)).said).toBe('404 not-found')
    expect((await eraseComment(chair)).said).toBe('200')
    expect(await placesWith('写错了的电话')).toEqual([])
    expect((await delegate.send('GET', '/erasures')).body).toMatchObject({ plans: [{ plan }] })

    expect((await member.send('DELETE', `/trash/${plan}`)).said).toBe('403 not-allowed')
    expect((await chair.send('DELETE', `/trash/${plan}`)).said).toBe('200')
    expect(await placesWith(SECRET)).toEqual([])
    expect((await chair.send('GET', '/trash')).body).toEqual([])
    expect((await chair.send('POST', `/trash/${plan}/restore`)).said).toBe('404 not-found')
    expect((await member.send('POST', '/plans', { id: plan, first: firstOf('正文') })).said).toBe(
      '404 not-found',
    )
    expect((await chair.send('GET', `/plans/${kept}/plan`)).said).toBe('200')
    const imported = new TestApp()
    await importInto(imported.folder, await archive())
    for (const { store } of [app, imported]) expect(await store.verify()).toMatchObject({ plans: 3 })
  })

  test("[J5] a refused report's file is removed after two weeks, and no file that a report or text ever had", async () => {
    const { app, chair, member, plan, placesWith } = await setUp()
    await adopt(chair, plan)
    const [refused, replaced, late] = [
      await attach(member, plan, SECRET),
      await attach(member, plan, '发票'),
      await attach(member, plan, '合影'),
    ]
    await expect(report(member, plan, { work: 'other', files: [refused] })).rejects.toThrow('not-found')
    await correct(member, plan, await report(member, plan, { files: [replaced] }), {})
    const { id: illustrated } = await createIllustrated(member)

    const sweepAfter = (time: number) => new UnusedFiles(app.store).sweep(app.clock + time)
    await sweepAfter(0)
    await sweepAfter(UNUSED_FILE_MS - 1)
    expect(await statusOf(member, plan, refused)).toBe(200)
    await report(member, plan, { files: [late] })
    await sweepAfter(UNUSED_FILE_MS)
    expect(await app.store.files.hashesOf(plan)).toEqual(new Set([replaced.hash, late.hash]))
    expect(await app.store.files.hashesOf(illustrated)).toEqual(new Set([PHOTO.hash]))
    expect(await placesWith(SECRET)).toEqual([])
  })

  test('[J5] erasing a report’s note takes the sentence that repeats it', async () => {
    const { chair, member, plan, placesWith } = await setUp()
    await adopt(chair, plan)
    await erase(member, plan, await report(member, plan, { note: SECRET, sentence: `慰问，${SECRET}。` }), [
      NOTE,
    ])
    expect(await placesWith(SECRET)).toEqual([])
  })

  test('[J5] [J8] erasing a corrected, withdrawn report leaves no byte of its note or file, and still verifies', async () => {
    const { app, chair, member, reader, plan, archive, placesWith, everywhere, state } = await setUp()
    await adopt(chair, plan)
    const file = await attach(member, plan, `${SECRET}诊断书`)
    const id = await report(member, plan, { note: `看望同事，${SECRET}`, files: [file] })
    await correct(member, plan, id, { note: SECRET.repeat(400), files: [file] })
    await post(member, plan, { kind: 'report-withdrawn', report: id })
    expect(await placesWith(SECRET)).toEqual(everywhere)

    await expect(erase(reader, plan, id, [NOTE], file)).rejects.toThrow('not-allowed')
    await erase(member, plan, id, [NOTE], file)
    expect(await placesWith(SECRET)).toEqual([])
    await expect(erase(member, plan, id, [NOTE], file)).rejects.toThrow('closed')
    expect(await statusOf(chair, plan, file)).toBe(404)
    const { progress, erasures } = await state()
    expect(progress.reports.get(id)).toMatchObject({ spent: 600, withdrawn: true })
    const by = (await identify(member)).id
    expect(erasures.log).toMatchObject([
      { by, at: app.clock, of: 'progress-reported', parts: { hasText: true } },
    ])

    expect(await verdictOf(reader, plan)).toBe('ok')
    expect(await app.store.verify()).not.toHaveProperty('corruption')
    await importInto(tempFolder(), await archive())

    // A device that was offline cannot put the file back, but its author can attach it again.
    const upload = () => fetchAs(member, `${plan}/files`, { method: 'POST', body: pdf(`${SECRET}诊断书`) })
    expect((await upload()).status).toBe(409)
    await report(member, plan, { files: [file] })
    expect((await upload()).status).toBe(201)
  })

  test('[J8] the chair erases one part after another in a closed year, and the figures stay', async () => {
    const { app, chair, member, plan, placesWith, state } = await setUp()
    await adopt(chair, plan)
    const [wrong, right] = [await attach(member, plan, '身份证复印件'), await attach(member, plan, '签到表')]
    const adds = { title: '慰问住院职工', section: null, unplanned: true }
    const id = await report(member, plan, { adds, status: 'done', note: SECRET, files: [wrong, right] })
    await correct(chair, plan, id, {
      adds,
      status: 'cancelled',
      note: `${SECRET}，改期`,
      files: [wrong, right],
    })
    const other = await report(chair, plan, { note: '买了水果', files: [right] })
    await expect(erase(member, plan, other, [NOTE])).rejects.toThrow('not-allowed')
    const summary = await chair.plan()
    await app.store.plans.setSummary(summary, 'year-end', plan)
    await adopt(chair, summary)
    expect((await state()).stage).toBe('closed')
    const totals = async () => {
      const progress = await loadProgress(app.store, plan)
      return [
        progress?.counts,
        progress?.reports.map(({ status, spent, author, at }) => [status, spent, author, at]),
      ]
    }
    const before = await totals()

    await erase(chair, plan, id, [], wrong)
    expect((await state()).progress.reports.get(id)).toMatchObject({
      note: `${SECRET}，改期`,
      files: [right],
    })
    await erase(member, plan, id, [NOTE, 'content.adds.title', 'content.spent'], right)
    expect(await totals()).toEqual(before)
    for (const words of [SECRET, '身份证复印件', '慰问住院职工']) expect(await placesWith(words)).toEqual([])
    // The other report still has it.
    expect(await statusOf(chair, plan, right)).toBe(200)

    const events = await app.store.journal.all(planScope(plan))
    expect(replay(knownEvents(events)).progress).toEqual((await state()).progress)
    // The bundle withholds the report that names a private file.
    expect(await verdictOf(chair, plan)).toBe('ok')
    expect(await firstInvalidEvent(planScope(plan), events, sha256, true)).not.toBeNull()
  })

  test('[J8] [J10] the chair erases the comment and the name of a member who has left, but not her vote', async () => {
    const { app, chair, member, reader, plan, archive, placesWith, everywhere, state } = await setUp()
    const leaver = await app.join(chair, 'member', '欧阳雪梅')
    const voter = await identify(member)
    const user = (await identify(leaver)).id
    const event = await leaver.comment(plan, '我的号码是110101199001011234')
    await post(leaver, plan, { kind: 'comment-edited', event, text: '号码：110101199001011234' })
    await post(chair, plan, { kind: 'resolve', thread: event })
    const ballot = await openBallot(chair, plan, [chair, member])
    for (const one of [chair, member]) await vote(one, ballot, 'yes')
    const closing = await closeBallot(chair, ballot)
    expect(await anonymise(chair, user)).toBe('403 not-allowed')
    for (const id of [user, voter.id]) await chair.send('DELETE', `/members/${id}`)
    expect(await placesWith('欧阳雪梅')).toEqual(everywhere)

    await post(chair, plan, { kind: 'erase', event })
    await expect(post(chair, plan, { kind: 'erase', event: closing.id })).rejects.toThrow('not-allowed')
    await expect(erase(chair, plan, ballot.round, ['meeting'])).rejects.toThrow('not-found')
    expect(await anonymise(reader, user)).toBe('403 not-allowed')
    for (const id of [user, voter.id]) expect(await anonymise(chair, id)).toBe('200')
    expect(await anonymise(chair, user)).toBe('404 not-found')

    for (const words of ['110101199001011234', '欧阳雪梅']) expect(await placesWith(words)).toEqual([])
    const { rounds, erasures } = await state()
    expect(rounds[0]?.roster).toContainEqual(voter)
    expect(erasures.log).toMatchObject([{ by: (await identify(chair)).id, of: 'comment' }])
    const former = (await chair.send('GET', '/former-members')).as(erasureApi.former.response)
    expect(former).toEqual({ people: [], anonymised: [1, 2].map(() => ({ by: '王敏', at: app.clock })) })
    expect(await verdictOf(chair, plan)).toBe('ok')
    expect(await app.store.verify()).not.toHaveProperty('corruption')
    await importInto(tempFolder(), await archive())

    const notices = async (query = '') =>
      (await reader.send('GET', `/erasures${query}`)).as(erasureApi.notices.response)
    const { last, ...all } = await notices()
    expect(all).toEqual({ plans: [{ plan, files: [] }], people: [user, voter.id] })
    expect(await notices(`?after=${last}`)).toEqual({ last: null, plans: [], people: [] })
  })

  test('[C5] an erasure takes a photo from the plan’s summary, and nothing from another committee', async () => {
    const { app, chair, plan } = await setUp()
    const neighbour = await addCommittee(app, '邻校工会')
    const [theirs, summary] = [await neighbour.plan(), await chair.plan()]
    await adopt(chair, plan)
    await app.store.plans.setSummary(summary, 'year-end', plan)
    const file = await attach(chair, plan, '合影')
    await Promise.all([attach(chair, summary, '合影'), attach(neighbour, theirs, '合影')])
    const id = await report(chair, plan, { files: [file] })
    await expect(erase(neighbour, plan, id, [], file)).rejects.toThrow('not-found')
    await erase(chair, plan, id, [], file)
    expect([await statusOf(chair, summary, file), await statusOf(neighbour, theirs, file)]).toEqual([
      404, 200,
    ])
    expect((await neighbour.send('GET', '/erasures')).body).toEqual({ last: null, plans: [], people: [] })
  })

  test('[J9] a new report’s files are for the chair and members, until its author shares them', async () => {
    const { chair, member, delegate, reader, plan } = await setUp()
    await adopt(chair, plan)
    const [file, next] = [await attach(member, plan, '发票'), await attach(member, plan, '合影')]
    const id = await report(member, plan, { files: [file] })
    const readers = (one = file) =>
      Promise.all([chair, member, delegate, reader].map((user) => statusOf(user, plan, one)))
    const [narrow, wide] = [
      [200, 200, 403, 403],
      [200, 200, 200, 200],
    ]
    const share = (user: Visitor, audience: 'writers' | 'everyone') =>
      post(user, plan, { kind: 'files-shared', reports: [id], audience })
    expect(await readers()).toEqual(narrow)

    await expect(share(chair, 'everyone')).rejects.toThrow('not-allowed')
    await correct(chair, plan, id, { files: [file], audience: 'everyone' })
    expect(await readers()).toEqual(narrow)
    await share(member, 'everyone')
    await correct(chair, plan, id, { files: [file] })
    expect(await readers()).toEqual(wide)
    await share(chair, 'writers')
    expect(await readers()).toEqual(narrow)

    // Sharing the new file opens neither the one that it replaced, nor a withdrawn report's.
    await correct(member, plan, id, { files: [next], audience: 'everyone' })
    expect([await readers(), await readers(next)]).toEqual([narrow, wide])
    await post(member, plan, { kind: 'report-withdrawn', report: id })
    expect(await readers(next)).toEqual(narrow)
  })
})

test('[J5] an erasure during a backup leaves the write-ahead log when the backup ends', async () => {
  const app = new TestApp()
  const { delegate, plan } = await app.committee()
  const event = await delegate.comment(plan, SECRET)
  const backup = new DatabaseSync(databaseFile(app.folder))
  backup.exec('BEGIN; SELECT count(*) FROM journal')
  await post(delegate, plan, { kind: 'erase', event })
  const isOnDisk = () =>
    readdirSync(app.folder).some((name) => readFileSync(join(app.folder, name)).includes(SECRET))
  expect(isOnDisk()).toBe(true)
  backup.close()
  await expect.poll(isOnDisk).toBe(false)
})

test('[J9] a report from before audiences keeps its files open, until the chair narrows them', async () => {
  const app = new TestApp()
  const { chair, member, reader } = await app.committee()
  const plan = await chair.plan(YEAR_PLAN)
  await adopt(chair, plan)
  const file = await attach(member, plan, '合影')
  const { id } = await app.store.journal.append(planScope(plan), {
    id: eventId(1),
    author: (await identify(member)).id,
    at: app.clock,
    body: reported({ spent: 1, files: [file] }),
  })
  await correct(member, plan, id, { files: [file] })
  expect(await statusOf(reader, plan, file)).toBe(200)
  await post(chair, plan, { kind: 'files-shared', reports: [id], audience: 'writers' })
  expect(await statusOf(reader, plan, file)).toBe(403)
})

test('a summary whose photo was erased is refused for that reason', async () => {
  const chair = await new TestApp().chair()
  const plan = await chair.plan(YEAR_PLAN)
  await adopt(chair, plan)
  await chair.app.store.files.add(plan, PHOTO)
  const photo = Attachment.parse({ ...PHOTO, name: '合影.png' })
  const id = await report(chair, plan, { files: [photo] })
  const summary = await createIllustrated(chair, { kind: 'half-year', plan })
  await erase(chair, plan, id, [], photo)
  await expect(adopt(chair, summary.id)).rejects.toThrow('images-erased')
})
