import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { gongni } from '../harness/command.ts'
import { enter, Person, Server } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  releasedFile,
  releasedJson,
  releasedPath,
  startOnReleased,
} from '../harness/released.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor, withStore } from '../harness/testServer.ts'

/** A summary is signed with today's date. */
const undated = (text: string) => text.replace(/20\d\d年\d+月\d+日/u, '')

describe('e98e80d', () => {
  const expected = releasedJson('e98e80d', 'expected.json')
  const { plans, code } = expected
  const chairOn = (server: Server) => new Person(server, expected.chair.cookie, expected.chair.me)
  // A draft is read anew by each version.
  const rereadPaths = ['restored', 'suggested', 'draft', 'drafted'].map(
    (name) => `/plans/${plans[name]}/plan`,
  )

  async function expectSameContent(chair: Person) {
    for (const [path, response] of Object.entries<object>(expected.responses))
      if (!rereadPaths.includes(path)) expect(await getJson(chair, path), path).toMatchObject(response)
    for (const [name, id] of Object.entries<PlanId>(plans))
      expect(await textFor(chair, id), name).toBe(expected.texts[id])
    const bundle = await getBytes(chair, `/plans/${plans.adopted}/bundle`)
    expect(await verifyBundle(bundle, { code })).toMatchObject({ ok: true })
    expect(await withStore(chair.server, (store) => store.verify())).toMatchObject({ plans: 7 })
  }

  test('[O5] the data folder opens unchanged, and its stored outline shapes the same summary', async () => {
    const server = await startOnReleased('e98e80d')
    await expectSameContent(chairOn(server))
    const { out } = await gongni('summary', plans.adopted, '--data', server.data)
    expect(out).toMatch(/文体活动\s+跳绳比赛，全校42人参赛。大家都说好。/u)
    expect(undated(out)).toBe(undated(expected.summary))
  })

  test.each(['backup.sqlite', 'daily-2026-12-27.sqlite'])(
    '[O5] %s restores with the same content',
    async (file) => {
      await expectSameContent(chairOn(await startOnReleased('e98e80d', file)))
    },
  )

  test('[O5] the archive imports with the same content', async () => {
    const server = await new Server().start()
    onTestFinished(() => server.remove())
    const archive = releasedPath('e98e80d', 'committee.gongni')
    const { out } = await gongni('committee', 'import', archive, '--data', server.data)
    await expectSameContent(await enter(server, '/login', { token: out.trim().split('#')[1] }))
  })

  test('[O5] the bundle verifies against its code', async () => {
    const bundle = join(tempFolder(), 'bundle.jsonl')
    writeFileSync(bundle, releasedFile('e98e80d', 'bundle.jsonl'))
    expect(await gongni('verify', bundle, '--code', code)).toMatchObject({ code: 0 })
  })

  test('[O5] the recovery files bring back the plans, with the text that was not synced', async () => {
    const server = new Server()
    onTestFinished(() => server.remove())
    const files = ['chair.recovery', 'member.recovery'].map((name) => {
      const path = join(tempFolder(), name)
      writeFileSync(path, releasedFile('e98e80d', name))
      return path
    })
    const { out } = await gongni('recover', ...files, '--data', server.data)
    await server.start()
    const chair = await enter(server, '/login', { token: /login#(\S+)/u.exec(out)?.[1] })
    expect(await textFor(chair, plans.draft)).toMatch(/会员例会（主席补充）.*教工书画展（离线补充）/su)
    expect(await textFor(chair, plans.summary)).toBe(expected.texts[plans.summary])
    expect((await getJson(chair, `/plans/${plans.adopted}/export/json`)).adoption.code).toBe(code)
  })
})
