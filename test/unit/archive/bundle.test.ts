import { expect, test } from 'vitest'
import { generatePrivateKey, publicKeyOf, signText } from '../../../server/store/adoption/ed25519.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { type BundleContent, writeBundle } from '#shared/documents/bundle/format.ts'
import { reportVerdict } from '#shared/documents/bundle/report.ts'
import { type BundleVerdict, verifyBundle } from '#shared/documents/bundle/verify.ts'
import { EventId } from '#shared/plan/ids.ts'
import { closeBallot, openBallot, vote } from '../../harness/adoption.ts'
import { bundleOf } from '../../harness/bundle.ts'
import { TestApp, newId } from '../../harness/testApp.ts'
import { archiveOf, importInto } from './archive.ts'

/** Signs the content with a new key, and checks it with the key in the minutes. */
async function reissue(content: BundleContent): Promise<BundleVerdict> {
  const key = generatePrivateKey()
  const file = await writeBundle({ ...content, issuer: publicKeyOf(key) }, (text) => signText(key, text))
  return verifyBundle(Buffer.from(file), { key: content.seal.key })
}

test('another key can issue a bundle only after an export, and cannot hide a vote', async () => {
  const [source, target] = [new TestApp(), new TestApp()]
  const { chair, member, delegate, plan } = await source.committee()
  const ballot = await openBallot(chair, plan, [chair, member, delegate])
  for (const voter of [chair, member]) await vote(voter, ballot, 'yes')
  const { id, author, at } = await vote(delegate, ballot, 'no')
  await closeBallot(chair, ballot)
  const { committee } = await chair.me()
  await importInto(target.folder, await archiveOf(source.folder, committee.id))
  expect(await reissue(await bundleOf(source, plan))).toMatchObject({ fault: 'signature' })

  const moved = await bundleOf(target, plan)
  const report = reportVerdict(await reissue(moved), 'en').join('\n')
  expect(report).toContain('its holder signed the text and the vote')
  expect(report).not.toContain(committee.name)

  const [{ journal }, scope] = [target.store, planScope(plan)]
  await journal.append(scope, { id: EventId.parse(newId()), author, at, body: { kind: 'erase', event: id } })
  await journal.erase(scope, id)
  expect(await reissue({ ...moved, events: await journal.all(scope) })).toMatchObject({ fault: 'signature' })
  expect(await target.store.verify()).toMatchObject({ corruption: { table: 'frozen_texts' } })
})
