import { X509Certificate } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { describe, expect, onTestFinished, test } from 'vitest'
import { authorityFor } from '../../server/plugins/office/https/authorities.ts'
import { StoredSettings } from '../../server/plugins/office/launcher/storedSettings.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { gongni } from '../harness/command.ts'
import { zipEntry } from '../harness/exporting.ts'
import { imageFile, PDF } from '../harness/images.ts'
import { enter, Person, Server } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  releasedFile,
  releasedJson,
  releasedPath,
  startOnReleased,
  unpackReleased,
} from '../harness/released.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor, withStore } from '../harness/testServer.ts'

const paragraphsOf = (docx: Uint8Array): string[] =>
  zipEntry(docx, 'word/document.xml')
    .split('</w:p>')
    .map((xml) => xml.replace(/<[^>]*>/gu, ''))
    .filter(Boolean)

const unnumbered = (name: string): string => name.replace(/^\d+ /u, '')

describe('a793e3d', () => {
  const expected = releasedJson('a793e3d', 'expected.json')
  const { plans, codes, key, files } = expected
  const as = (who: string, server: Server) => new Person(server, expected[who].cookie, expected[who].me)
  // A draft is read anew by each version.
  const rereadPaths = [plans.draft, plans.consultation].map((id) => `/plans/${id}/plan`)

  async function expectSameContent(chair: Person) {
    for (const [path, response] of Object.entries<object>(expected.responses))
      if (!rereadPaths.includes(path)) expect(await getJson(chair, path), path).toMatchObject(response)
    for (const name of ['draft', 'consultation', 'ballot', 'adopted', 'closedRich', 'summary'])
      expect(await textFor(chair, plans[name]), name).toBe(expected.texts[plans[name]])
    expect(await getBytes(chair, `/plans/${plans.adopted}/files/${files.photo}`)).toEqual(imageFile('jpg'))
    expect(await getBytes(chair, `/plans/${plans.adopted}/files/${files.attachment}`)).toEqual(PDF)
    for (const [name, code] of Object.entries<string>(codes)) {
      const bundle = await getBytes(chair, `/plans/${plans[name]}/bundle`)
      expect(await verifyBundle(bundle, { key, code }), name).toMatchObject({ ok: true })
    }
    expect(await withStore(chair.server, (store) => store.verify())).toMatchObject({ plans: 11 })
  }

  test('[O5] the data folder opens unchanged, with its guest, public page and papers', async () => {
    const server = await startOnReleased('a793e3d')
    const chair = as('chair', server)
    await expectSameContent(chair)
    expect((await getJson(chair, `/plans/${plans.draft}/plan`)).plan).toMatchObject({
      goals: [{ value: 3 }],
      monthly: [3, 3, 5, 9].map((month) => ({ months: [month] })),
    })
    const guest = as('guest', server)
    expect(await textFor(guest, plans.consultation)).toBe(expected.texts[plans.consultation])
    expect(await getJson(guest, `/plans/${plans.draft}`)).toEqual({ refusal: 'not-found' })
    expect(await (await fetch(server.url + expected.publicPage)).text()).toContain(codes.adopted)

    const request = { materials: { today: '2026-12-26' } }
    const link = await chair.request('POST', `/plans/${plans.adopted}/downloads`, request)
    const zip = await fetch(server.url + DownloadLink.parse(await link.json()).path)
    const papers = Object.entries(unzipSync(await zip.bytes())).filter(([name]) => name.endsWith('.docx'))
    // That release's papers stated what nobody had entered: a request, an enclosure, a sign-in sheet and a discussion.
    const entered = Object.entries<string[]>(expected.papers).map(([name, lines]) => [
      unnumbered(name),
      lines
        .filter((line) => !/^会议要求，|^附件：.*草案|^与会人员对草案进行了审议/u.test(line))
        .map((line) =>
          line
            .replace('见签到表', '5人')
            .replace(/^会议审议了(《.*》)。经表决/u, '经对$1进行表决')
            .replace('审议通过，现予公示', '表决通过，现予公示'),
        ),
    ])
    expect(
      Object.fromEntries(papers.map(([name, docx]) => [unnumbered(name), paragraphsOf(docx)])),
    ).toMatchObject(Object.fromEntries(entered))
  })

  test.each(['backup.sqlite', 'daily-2026-12-25.sqlite'])(
    '[O5] %s restores with the same content',
    async (file) => {
      await expectSameContent(as('chair', await startOnReleased('a793e3d', file)))
    },
  )

  test('[O5] the archive imports with the same content and signing key', async () => {
    const server = await new Server().start()
    onTestFinished(() => server.remove())
    const archive = releasedPath('a793e3d', 'committee.gongni')
    const imported = await gongni('committee', 'import', archive, '--data', server.data)
    expect(imported).toMatchObject({ code: 0, out: expect.stringContaining(key) })
    await expectSameContent(await enter(server, '/login', { token: imported.out.trim().split('#')[1] }))
  })

  test('[O5] the bundle and the adopted Word file verify against their code', async () => {
    const bundle = join(tempFolder(), 'bundle.jsonl')
    writeFileSync(bundle, releasedFile('a793e3d', 'bundle.jsonl'))
    for (const words of [[bundle, '--key', key], [releasedPath('a793e3d', 'adopted.docx')]])
      expect(await gongni('verify', ...words, '--code', codes.adopted)).toMatchObject({ code: 0 })
  })

  test("[O5] the launcher's settings and the https authority stay in use", async () => {
    const data = tempFolder()
    unpackReleased('a793e3d', 'folder', data)
    const stored = (name: string) => JSON.parse(readFileSync(join(data, name), 'utf8'))
    const [settings, authority] = [stored('settings.json'), stored('https/authority-1.json')]
    expect(new StoredSettings(data).values).toMatchObject(settings)
    const now = new X509Certificate(authority.cert).validToDate.getTime() - 86_400_000
    expect(await authorityFor(data, ['127.0.0.1'], now)).toEqual(authority)
  })
})
