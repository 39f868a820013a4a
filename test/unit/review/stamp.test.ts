import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { readReviewedFile, type ReviewedFile, stampSender } from '#shared/documents/review/reviewedFile.ts'
import { recoverFileKey } from '#shared/documents/review/stampKeys.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import { gongni } from '../../harness/command.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { ANCHOR, TestApp, type Visitor } from '../../harness/testApp.ts'
import { archiveOf, importInto } from '../archive/archive.ts'

const download = async ({ app, cookie }: Visitor, path: string): Promise<Uint8Array> =>
  (await app.hono.request(path, { headers: { cookie } }, {})).bytes()

const exportWord = (by: Visitor, plan: PlanId, query = ''): Promise<Uint8Array> =>
  download(by, `/api/plans/${plan}/export/docx?${query}`)

const inMargin = (file: Uint8Array): string[] =>
  zipEntry(file, 'word/comments.xml').match(/公开的|内部的/gu) ?? []

const keyPath = (plan: PlanId, file: Uint8Array): string =>
  `/plans/${plan}/stamp-key?sender=${stampSender(file, TextDecoder)}`

/** Opens a file of `plan` with the key that the server gives for `through`. */
async function open(
  by: Visitor,
  plan: PlanId,
  file: Uint8Array,
  through = plan,
): Promise<ReviewedFile | null> {
  const { key } = (await by.send('GET', keyPath(through, file))).as(versionApi.stampKey.response)
  return readReviewedFile(file, plan, TextDecoder, key)
}

test('anybody stamps a file, and only a writer of its plan opens the stamp', async () => {
  const { chair, member, delegate, reader, plan } = await new TestApp().committee()
  const [file, second] = [await exportWord(reader, plan), await exportWord(reader, plan)]
  expect(readReviewedFile(file, plan, TextDecoder)).toBeNull()
  for (const other of [delegate, reader])
    expect((await other.send('GET', keyPath(plan, file))).said).toBe('403 not-allowed')
  expect(await open(chair, plan, file, await chair.plan())).toBeNull()
  expect((await chair.send('GET', `/plans/${plan}/stamp-key?sender=x`)).body).toEqual({ key: null })

  // Nothing outside the seal follows from the text, and yet both files are one version.
  expect(stampSender(file, TextDecoder)).not.toBe(stampSender(second, TextDecoder))
  const { version } = (await open(member, plan, file)) ?? expect.unreachable()
  expect((await open(chair, plan, second))?.version).toBe(version)
})

test('a stamp opens in a backup from before its export, and on the server that imports the committee', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const { committee } = await chair.me()
  const restored = app.restored(app.snapshot())
  const moved = new TestApp()
  await moved.chair()
  await importInto(moved.folder, await archiveOf(app.folder, committee.id))
  const movedAgain = new TestApp()
  await importInto(movedAgain.folder, await archiveOf(moved.folder, committee.id))

  const file = await exportWord(chair, plan)
  for (const { store } of [restored, moved, movedAgain]) {
    const secret = await store.meta.stampSecret(committee.id)
    const key = recoverFileKey(plan, secret, stampSender(file, TextDecoder) ?? '')
    expect(readReviewedFile(file, plan, TextDecoder, key)).not.toBeNull()
  }
})

test('[J11] internal comments are exported only by their own option, and never in the stamp', async () => {
  const app = new TestApp()
  const { chair, delegate, plan } = await app.committee()
  await chair.comment(plan, '公开的')
  await chair.event(plan, { kind: 'comment', anchor: ANCHOR, text: '内部的', internal: true })
  const byCommand = async (...flags: string[]): Promise<Uint8Array> => {
    const out = join(app.folder, `${flags.length}.docx`)
    await gongni('export', plan, '--to', 'docx', '--data', app.folder, '-o', out, ...flags)
    return readFileSync(out)
  }
  const link = await chair.send('POST', `/plans/${plan}/downloads`, { format: 'docx', comments: true })
  const both = 'comments=true&internalComments=true'
  for (const file of [
    await exportWord(chair, plan, 'comments=true'),
    await download(chair, link.as(DownloadLink).path),
    await byCommand('--comments'),
    await exportWord(delegate, plan, both),
  ])
    expect(inMargin(file)).toEqual(['公开的'])
  expect(inMargin(await byCommand('--comments', '--internal-comments'))).toEqual(['公开的', '内部的'])

  const file = await exportWord(chair, plan, both)
  expect(inMargin(file)).toEqual(['公开的', '内部的'])
  const { base } = (await open(chair, plan, file)) ?? expect.unreachable()
  expect(base.comments).toHaveLength(2)
  expect(JSON.stringify(base)).not.toMatch(/公开的|内部的|王敏/u)
})
