import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { describe, expect, onTestFinished, test } from 'vitest'
import * as Y from 'yjs'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { writeJson } from '#shared/documents/export/json.ts'
import { reviewItems } from '#shared/documents/review/review.ts'
import { readReviewedFile } from '#shared/documents/review/reviewedFile.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { replay } from '#shared/record/reduce.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { gongni } from '../harness/command.ts'
import { zipEntry } from '../harness/exporting.ts'
import { storedDoc, textFor, withStore } from '../harness/testServer.ts'
import { imageFile, PDF } from '../harness/images.ts'
import { Person, Server } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  releasedFile,
  releasedJson,
  releasedPath,
  startOnReleased,
} from '../harness/released.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { editPart } from '../harness/wordReview.ts'

describe('38e9a3d', () => {
  const { plans, member, typed, events } = releasedJson('38e9a3d', 'expected.json')

  test.each(['gongni.sqlite', 'backup.sqlite'])('[O5] %s opens with its text and events', async (file) => {
    const server = await startOnReleased('38e9a3d', file)
    const person = new Person(server, member.cookie, member.me)
    expect(await getJson(person, `/plans/${plans.edited}/plan`)).toMatchObject(typed)
    expect(await getJson(person, `/plans/${plans.edited}/events`)).toMatchObject(events)
    expect(await textFor(person, plans.edited)).toContain('（主席补充）')
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 2 })
  })
})

describe('14b10f7', () => {
  const expected = releasedJson('14b10f7', 'expected.json')
  const { plans, codes, key, files } = expected
  const chairOn = (server: Server, cookie = expected.chair.cookie) =>
    new Person(server, cookie, expected.chair.me)

  async function expectSameContent(chair: Person) {
    for (const [path, response] of Object.entries<object>(expected.responses))
      expect(await getJson(chair, path), path).toMatchObject(response)
    for (const name of ['draft', 'consultation', 'ballot', 'adopted', 'amendment'])
      expect(await textFor(chair, plans[name]), name).toBe(expected.texts[plans[name]])
    expect(await getBytes(chair, `/plans/${plans.draft}/files/${files.image}`)).toEqual(imageFile('png'))
    expect(await getBytes(chair, `/plans/${plans.adopted}/files/${files.attachment}`)).toEqual(PDF)
    for (const name of ['adopted', 'amendment']) {
      const { adoption } = await getJson(chair, `/plans/${plans[name]}/export/json`)
      expect(adoption.code).toBe(codes[name])
      const bundle = await getBytes(chair, `/plans/${plans[name]}/bundle`)
      expect(await verifyBundle(bundle, { key, code: codes[name] })).toMatchObject({ ok: true })
    }
    expect(await withStore(chair.server, (store) => store.verify())).toMatchObject({ plans: 5 })
  }

  test('[O5] the data folder opens unchanged, keeps its public page, and takes back its Word export', async () => {
    const server = await startOnReleased('14b10f7')
    await expectSameContent(chairOn(server))
    expect(await (await fetch(server.url + expected.publicPage)).text()).toContain(codes.adopted)
    const request = { materials: { today: '2027-01-01' } }
    const link = await chairOn(server).request('POST', `/plans/${plans.amendment}/downloads`, request)
    const papers = unzipSync(
      await (await fetch(server.url + DownloadLink.parse(await link.json()).path)).bytes(),
    )
    for (const name of ['修订对照表', '会议记录', '决议']) {
      const [, paper = new Uint8Array()] = Object.entries(papers).find(([file]) => file.includes(name)) ?? []
      expect(zipEntry(paper, 'word/footer1.xml'), name).toContain(codes.amendment)
    }
    expect(await gongni('verify-log', '--data', server.data)).toMatchObject({ code: 0, err: '' })

    const word = readFileSync(releasedPath('14b10f7', 'plan.docx'))
    const edited = editPart(word, (xml) => xml.replace('迎新年联欢会', '迎新年茶话会'))
    const file = readReviewedFile(edited, plans.draft, TextDecoder)
    const state = replay(expected.responses[`/plans/${plans.draft}/events`])
    const items = file ? [...reviewItems(file, await storedDoc(server, plans.draft), state)] : []
    expect(
      items.flatMap(({ events }) => events).map(({ body }) => body.kind === 'comment' && suggestedText(body)),
    ).toEqual([{ before: '迎新年联欢会', after: '迎新年茶话会' }])
  })

  test('[O5] the backup restores with the same content', async () => {
    await expectSameContent(chairOn(await startOnReleased('14b10f7', 'backup.sqlite')))
  })

  test('[O5] the archive imports with the same content and signing key', async () => {
    const server = await new Server().start()
    onTestFinished(() => server.remove())
    const archive = releasedPath('14b10f7', 'committee.gongni')
    const imported = await gongni('committee', 'import', archive, '--data', server.data)
    expect(imported).toMatchObject({ code: 0, out: expect.stringContaining(key) })
    const token = imported.out.trim().split('#')[1]
    const login = await chairOn(server, '').request('POST', '/login', { token })
    await expectSameContent(chairOn(server, login.headers.get('set-cookie')?.split(';')[0]))
  })

  test('[O5] the bundle verifies against its code and key', async () => {
    const path = join(tempFolder(), 'bundle.jsonl')
    writeFileSync(path, releasedFile('14b10f7', 'bundle.jsonl'))
    expect(await gongni('verify', path, '--code', codes.adopted, '--key', key, '--text')).toMatchObject({
      code: 0,
      out: expect.stringContaining('举办趣味运动会'),
    })
  })

  test('[O5] the JSON export imports with its text and image', () => {
    const json = releasedFile('14b10f7', 'plan.json').toString()
    const result = readPlanJson(json)
    if (!result.ok) throw new Error(result.why)
    const { front, blocks, nodes, files: images } = result.content
    const doc = new Y.Doc()
    writeBlocks(doc, front, blocks, nodes)
    const { text } = writeJson(doc)
    expect(JSON.parse(text).plan).toMatchObject(JSON.parse(json).plan)
    expect(text).toContain(`"file": "${files.image}"`)
    expect(images?.get(files.image)?.bytes).toEqual(new Uint8Array(imageFile('png')))
  })
})
