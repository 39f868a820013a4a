import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { runExportJob } from '../../../server/features/export/exportJob.ts'
import { loadPlan } from '../../../server/features/export/loadPlan.ts'
import { generatePrivateKey } from '../../../server/store/adoption/ed25519.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { Seal, sealText } from '#shared/record/adoption/seal.ts'
import { StampedPlanEvent } from '#shared/record/events.ts'
import { OPERATOR } from '#shared/record/visibility.ts'
import { BODY } from '#shared/text/schema.ts'
import { AdoptionInfo, FrozenCopy } from '#shared/wire/adoption.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, identify } from '../../harness/adoption.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { committee } from './committee.ts'

test('[V6] a reader gets the frozen text and an Ed25519 signature over the head of the record', async () => {
  const { chair, reader, plan } = await committee()
  const ballot = await adopt(chair, plan)
  const get = (path: string) => reader.send('GET', `/plans/${plan}/${path}`)
  expect(fingerprintOf((await get('frozen')).as(FrozenCopy).canonical)).toBe(ballot.fingerprint)
  const seal = Seal.parse((await get('adoption')).as(AdoptionInfo).seal)
  const head = (await get('events')).as(StampedPlanEvent.array()).at(-1)
  expect(seal).toMatchObject({ ...ballot, seq: head?.seq, head: head?.hash })
  const key = await crypto.subtle.importKey('raw', Buffer.from(seal.key, 'hex'), 'Ed25519', false, ['verify'])
  expect(
    await crypto.subtle.verify(
      'Ed25519',
      key,
      Buffer.from(seal.signature, 'hex'),
      Buffer.from(sealText(seal)),
    ),
  ).toBe(true)
})

test('[V7] the typed plan and exports come from the frozen copy, whatever the log would give', async () => {
  const { app, chair, plan } = await committee()
  const { store } = app
  const typed = async () => ((await chair.send('GET', `/plans/${plan}/plan`)).body as { plan: unknown }).plan
  const before = await typed()
  await adopt(chair, plan)
  // Stands in for a later version that reads the same log differently.
  const { doc, seq } = await store.texts.load(plan)
  doc.getXmlFragment(BODY).delete(1, 1)
  const row = { user: (await identify(chair)).id, session: '', update: Y.encodeStateAsUpdate(doc) }
  await store.log.append(plan, seq, [row], app.clock)

  expect(await typed()).toEqual(before)
  for (const format of ['docx', 'html', 'csv', 'json'] as const) {
    const file = await runExportJob({
      plan: await loadPlan(store, plan, OPERATOR),
      request: { format },
      now: 0,
    })
    if (typeof file === 'string') throw new Error(file)
    const text =
      format === 'docx' ? zipEntry(file.bytes, 'word/document.xml') : Buffer.from(file.bytes).toString()
    expect(text).toContain('兴趣小组')
  }
  expect(await store.verify()).toMatchObject({
    corruption: { why: 'the log does not end where the text was frozen' },
  })
})

test.each([
  ['a changed text', "UPDATE frozen_texts SET canonical = replace(canonical, '6个', '9个')", 'frozen_texts'],
  ['a lost text', 'DELETE FROM frozen_texts', 'frozen_texts'],
  ['a lost seal', 'UPDATE frozen_texts SET seal = NULL', 'frozen_texts'],
  ['an unreadable seal', "UPDATE frozen_texts SET seal = '{'", 'frozen_texts'],
  ['a changed seal', "UPDATE frozen_texts SET seal = json_set(seal, '$.seq', 9)", 'frozen_texts'],
  [
    'another key',
    `UPDATE meta SET value = '${generatePrivateKey()}' WHERE key = 'signing-key'`,
    'frozen_texts',
  ],
  [
    'a truncated record',
    "DELETE FROM journal WHERE scope LIKE 'plan:%'; UPDATE plans SET stage = 'draft'",
    'frozen_texts',
  ],
  ['a reopened plan', "UPDATE plans SET stage = 'draft'", 'plans'],
  ['a false amendment link', 'UPDATE plans SET amends = id', 'plans'],
])('[O4] verify-log finds %s', async (_name, sql, table) => {
  const { app, chair, plan } = await committee()
  await adopt(chair, plan)
  app.db.sqlite.exec(sql)
  expect(await app.store.verify()).toMatchObject({ corruption: { table } })
})

test('[V7] a damaged copy is not served', async () => {
  const { app, chair, plan } = await committee()
  await adopt(chair, plan)
  app.db.run("UPDATE frozen_texts SET canonical = replace(canonical, '6个', '9个')")
  expect((await chair.send('GET', `/plans/${plan}/plan`)).said).toBe('500 server-fault')
})

test('amendments form one chain, each starting from the latest adopted version', async () => {
  const { app, chair, member, delegate, plan } = await committee()
  const path = `/plans/${plan}/amendment`
  const amend = async (by = member) => (await by.send('POST', path)).as(PlanCreated).plan
  expect((await member.send('POST', path)).said).toBe('409 conflict')
  const { fingerprint } = await adopt(chair, plan)
  expect((await delegate.send('POST', path)).said).toBe('403 not-allowed')

  const [discarded, same] = await Promise.all([amend(), amend(chair)])
  expect(same.id).toBe(discarded.id)
  await chair.send('DELETE', `/plans/${discarded.id}`)
  const first = await amend()
  expect(first).toMatchObject({ stage: 'draft', amends: plan })
  await adopt(chair, first.id, { amends: { plan: discarded.id, fingerprint } })
  expect((await chair.send('GET', `/plans/${first.id}/events`)).body).toMatchObject([
    { body: { fingerprint, amends: { plan, fingerprint } } },
  ])
  expect((await delegate.send('GET', `/plans/${plan}/adoption`)).body).toMatchObject({
    amendment: { id: first.id, stage: 'adopted' },
  })
  expect(await amend()).toMatchObject({ stage: 'draft', amends: first.id })
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})
