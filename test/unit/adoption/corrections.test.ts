import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { hasSubmitted } from '#shared/plugins/federation/categories.ts'
import { isAmendment, withVersions } from '../../../client/features/plans/arrange.ts'
import { sign } from '../../../server/features/adoption/signing.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { loadProgress } from '../../../server/plugins/year/progress/loadProgress.ts'
import { generatePrivateKey, publicKeyOf, signText } from '../../../server/store/adoption/ed25519.ts'
import { writeBackup } from '../../../server/store/backup/backup.ts'
import { compareWithCurrent } from '../../../server/store/backup/undone.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { type BundleContent, writeBundle } from '#shared/documents/bundle/format.ts'
import { reportVerdict } from '#shared/documents/bundle/report.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { listMaterials } from '#shared/documents/papers/materials.ts'
import { reportDocx } from '#shared/documents/verify/report.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { EventId, PlanId } from '#shared/plan/ids.ts'
import { STRUCTURE_PART } from '#shared/reading/inputs/docx/structure.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { adopt, correct, identify, openBallot, post, UNANIMOUS } from '../../harness/adoption.ts'
import { bundleOf } from '../../harness/bundle.ts'
import { importDoc, zipEntry } from '../../harness/exporting.ts'
import { plainText } from '../../harness/plainText.ts'
import { reported, workKeys, YEAR_PLAN } from '../../harness/progress.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { newId, TestApp } from '../../harness/testApp.ts'
import { archiveOf, importInto } from '../archive/archive.ts'
import { submitted } from '../../plugins/federation/unit/submitted.ts'
import { committee } from './committee.ts'

const FAILS = { yes: 2, no: 3 }
const YEAR_MS = 366 * 86_400_000
const LINE = '2026年1月8日更正：同意票原记“5”，更正为“2”；反对票原记“0”，更正为“3”。原因：登记时写错了'

test('[V9] files and papers carry the correction; the Word file verifies, and an import drops it', async () => {
  const { app, chair, plan } = await committee()
  const ballot = await adopt(chair, plan)
  const download = async (request: object): Promise<Uint8Array> => {
    const { path } = (await chair.send('POST', `/plans/${plan}/downloads`, request)).as(DownloadLink)
    return (await app.hono.request(path, {}, {})).bytes()
  }
  const paper = async (kind: string) =>
    zipEntry(await download({ materials: { kind, today: '2026-01-08' } }), 'word/document.xml').replace(
      /<[^>]+>/gu,
      '',
    )
  await correct(chair, ballot, { date: '2026-01-07' })
  expect(await paper('resolution')).toMatch(/于2026年1月7日.*会议日期原记“2026年1月8日”/u)
  await correct(chair, ballot, FAILS)
  for (const text of [LINE, '原“通过”无效', '未获通过']) expect(await paper('minutes')).toContain(text)
  const kinds = listMaterials(await readRecordState(app.store, plan), { role: 'chair' }, false).map(
    ({ kind }) => kind,
  )
  expect(kinds).not.toContain('resolution')

  const word = await download({ format: 'docx' })
  const verdict = verifyDocx(word, TextDecoder, checkCodeOf(ballot.fingerprint))
  expect(verdict).toMatchObject({ answer: 'same', added: expect.arrayContaining([LINE]) })
  expect(reportDocx(verdict, 'en').answer).toContain('the adoption is void')
  for (const format of ['md', 'html', 'csv']) {
    const bytes = await download({ format })
    expect(Buffer.from(bytes).toString(), format).toContain('通过无效')
  }
  const plain = unzipSync(word, { filter: ({ name }) => name !== STRUCTURE_PART })
  for (const file of [word, zipSync(plain), await download({ format: 'md' })])
    expect(plainText(renderDocument(importDoc(file)))).toMatch(/^(?!.*(?:更正|无效)).*兴趣小组/su)
})

test('[V12] verify catches a forged or dropped correction, also after a change of servers', async () => {
  const { app, chair, plan } = await committee()
  const ballot = await adopt(chair, plan)
  const [before, backup] = [await bundleOf(app, plan), join(tempFolder(), 'backup.sqlite')]
  await writeBackup(app.folder, backup)
  await correct(chair, ballot, FAILS)
  expect(compareWithCurrent(backup, databaseFile(app.folder)).undone).toMatchObject([
    { kind: 'correction', isVoid: 1 },
  ])
  const bundle = await bundleOf(app, plan)
  const { key } = bundle.seal
  const check = async (content: BundleContent, secret?: string) => {
    const issued = secret ? { ...content, issuer: publicKeyOf(secret) } : content
    const file = await writeBundle(issued, (text) =>
      secret ? signText(secret, text) : sign(app.store, text),
    )
    return verifyBundle(Buffer.from(file), { key })
  }
  expect(reportVerdict(await check(bundle), 'zh-Hans')).toEqual(
    expect.arrayContaining([LINE, expect.stringContaining('原“通过”无效')]),
  )
  const corrections = bundle.seal.corrections?.map((one) => ({ ...one, isVoid: false }))
  for (const change of [
    { events: before.events },
    { seal: before.seal },
    { seal: { ...bundle.seal, corrections } },
    { header: { ...bundle.header, version: 1 } },
  ])
    expect(await check({ ...bundle, ...change })).toMatchObject({ fault: 'correction' })

  const target = new TestApp()
  await importInto(target.folder, await archiveOf(app.folder, (await chair.me()).committee.id))
  const moved = await bundleOf(target, plan)
  expect(await check(moved, generatePrivateKey())).toMatchObject({ ok: true })
  const dropped = { ...moved, events: before.events, seal: { ...moved.seal, corrections: undefined } }
  expect(await check(dropped, generatePrivateKey())).toMatchObject({ fault: 'signature' })

  const { round, fingerprint } = ballot
  const body = {
    kind: 'meeting-corrected',
    round,
    fingerprint,
    on: '2026-01-08',
    reason: '无',
    changes: { yes: 5, no: 0 },
  } as const
  const forged = { id: EventId.parse(newId()), author: (await identify(chair)).id, at: app.clock, body }
  await app.store.journal.append(planScope(plan), forged)
  await expect(bundleOf(app, plan)).rejects.toThrow('correction')
  expect(await app.store.verify()).toMatchObject({ corruption: { table: 'frozen_texts' } })
})

test('[V9] a failed meeting can be corrected, but not into an adoption', async () => {
  const { chair, plan, rounds, stage, expectRefusal } = await committee()
  const ballot = await adopt(chair, plan, { tally: { ...UNANIMOUS, ...FAILS } })
  await expectRefusal('record-again', () => correct(chair, ballot, { yes: 5, no: 0 }))
  await correct(chair, ballot, { eligible: 20 })
  expect([await stage(), (await rounds())[0]?.status]).toEqual(['draft', 'no-quorum'])
})

test('[V9] a federation sees a void document as missing', async () => {
  const { app, school, plan, detail, overview } = await submitted()
  await overview()
  const { round, fingerprint } = (await app.store.frozenTexts.sealOf(plan)) ?? expect.fail()
  await correct(school, { plan, round, fingerprint }, FAILS)
  expect((await detail()).adoption).toMatchObject({ isVoid: true })
  expect((await overview()).committees.map((one) => hasSubmitted(one, 'scheme'))).toEqual([false])
  expect((await school.send('PUT', `/plans/${plan}/submission`, { year: 2026 })).said).toBe('403 not-allowed')
})

test('[V9] a corrected date moves a plan that names no year, and its reports stay', async () => {
  const { app, chair } = await committee()
  const plan = await chair.plan(YEAR_PLAN.replace('2026年', ''))
  const ballot = await adopt(chair, plan, { tally: { ...UNANIMOUS, date: '2016-01-08' } })
  const { baseline } = (await loadProgress(app.store, plan)) ?? expect.fail()
  await post(
    chair,
    plan,
    reported({ date: '2026-01-08', work: workKeys(baseline, '健步走')[0], status: 'done' }),
  )
  await correct(chair, ballot, { date: '2026-01-08' })
  expect(await loadProgress(app.store, plan)).toMatchObject({ counts: { done: 1 } })
  const { body } = await chair.send(
    'GET',
    `/plans/${plan}/baseline?known=${plan}&from=${baseline.span.first}`,
  )
  expect(body).toMatchObject({ span: { first: expect.stringMatching(/^2026/u) } })
})

test('Home keeps an original beside its void amendment, and calls a new draft no amendment', () => {
  const [one, two] = [PlanId.parse(newId()), PlanId.parse(newId())]
  const first = { id: one, title: '计划', stage: 'adopted' } as const
  const second = { ...first, id: two, amends: one }
  expect(withVersions([first, { ...second, isVoid: true }])).toHaveLength(2)
  expect(isAmendment(second, [first])).toBe(true)
  expect(isAmendment(second, [{ ...first, isVoid: true }])).toBe(false)
})

test('[V11] every kind of date has limits, and a stored date is not judged again', async () => {
  const { app, chair, voters, expectRefusal } = await committee()
  const plan = await chair.plan(YEAR_PLAN)
  const refuse = async (...bodies: PlanEventBody[]) => {
    for (const body of bodies) await expectRefusal('date-invalid', () => post(chair, plan, body))
  }
  const far = app.clock + 2 * YEAR_MS
  await refuse(
    { kind: 'meeting-planned', details: { date: '2062-01-08' } },
    { kind: 'consultation-opened', deadline: { date: '2028-01-10', closesAt: far } },
    { kind: 'consultation-opened', deadline: { date: '0226-01-09', closesAt: app.clock + 1000 } },
  )
  for (const times of [{ closesAt: far }, { opensAt: far }, { opensAt: 0 }])
    await expectRefusal('date-invalid', () => openBallot(chair, plan, voters, times))
  await adopt(chair, plan)
  const [work = ''] = workKeys((await loadProgress(app.store, plan))?.baseline ?? expect.fail(), '健步走')
  const span = { first: '2026-03-01', last: '2062-03-31' }
  await refuse(
    reported({ date: '0226-03-08', spent: 1 }),
    reported({ work, status: 'postponed', note: '下雨', until: span.last }),
    { kind: 'work-ticked', done: [{ work, date: span.last }] },
    { kind: 'row-retimed', row: work, span },
    { kind: 'row-added', title: '读书会', section: null, span, unplanned: true },
  )

  const old = { id: EventId.parse(newId()), author: (await identify(chair)).id, at: app.clock }
  await app.store.journal.append(planScope(plan), { ...old, body: reported({ date: span.last, spent: 1 }) })
  await post(chair, plan, {
    kind: 'report-corrected',
    report: old.id,
    content: { date: span.last, spent: 2 },
  })
  await refuse({ kind: 'report-corrected', report: old.id, content: { date: '2063-03-31', spent: 2 } })
  expect(await loadProgress(app.store, plan)).toMatchObject({ budget: { spent: 2 } })

  const { district } = await submitted()
  const deadline = { year: 2026, category: 'plan', date: '2062-01-31' }
  expect((await district.send('PUT', '/federation/deadlines', deadline)).said).toBe('400 date-invalid')
})
