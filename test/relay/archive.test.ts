import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { publicKey } from '../../server/features/adoption/signing.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { Me, PlanCreated } from '#shared/wire/api.ts'
import { adopt, post } from '../harness/adoption.ts'
import { gongniWith } from '../harness/command.ts'
import { describeEngines } from '../harness/engines.ts'
import { withStore } from '../harness/testServer.ts'
import { foundCommittee, Person, Server } from '../harness/relayProcess.ts'
import { PHOTO } from '../harness/scheme.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { archiveOf, importInto, saved } from '../unit/archive/archive.ts'
import { draftScheme } from '../plugins/federation/unit/federation.ts'
import { TestApp } from '../harness/testApp.ts'

async function logIn(server: Server, token: string | undefined): Promise<Person> {
  const init = { method: 'POST', headers: { origin: server.url }, body: JSON.stringify({ token }) }
  const response = await fetch(`${server.url}/api/login`, init)
  return new Person(
    server,
    response.headers.get('set-cookie')?.split(';')[0] ?? '',
    Me.parse(await response.json()),
  )
}

describeEngines((databaseUrl) => {
  test('a committee moves to a running server, amends its adopted plan there, and moves again', async () => {
    const source = new TestApp()
    const founder = await source.chair()
    const { committee } = await founder.me()
    const plan = await draftScheme(founder)
    await adopt(founder, plan)
    await post(founder, plan, { kind: 'published', closesAt: source.clock + 604_800_000, utcOffset: 480 })
    const file = saved(await archiveOf(source.folder, committee.id))

    const server = await new Server({ DATABASE_URL: await databaseUrl() }).start()
    onTestFinished(() => server.remove())
    await (await foundCommittee(server)).createPlan('邻校的计划')
    const run = (...args: string[]) => gongniWith(server.environment, ...args, '--data', server.data)
    const imported = await run('committee', 'import', file)
    expect(imported).toMatchObject({ code: 0, err: '' })
    await expect(
      importInto(server.location(), await archiveOf(source.folder, committee.id)),
    ).rejects.toMatchObject({ problem: 'exists' })
    const chair = await logIn(server, imported.out.trim().split('#')[1])
    expect(chair.me).toMatchObject({ role: 'chair', committee })

    const keys = [await publicKey(source.store), await withStore(server, publicKey)]
    const bundle = await (await chair.request('GET', `/plans/${plan}/bundle`)).bytes()
    expect(await verifyBundle(bundle, { key: keys[0] })).toMatchObject({ ok: true, sealOnly: true })
    expect(await verifyBundle(bundle, { key: keys[1] })).toMatchObject({ ok: true, sealOnly: false })
    const { url } = await (await chair.request('GET', `/plans/${plan}/publication`)).json()
    expect(await (await fetch(url)).text()).toContain(committee.name)
    expect(await (await fetch(`${url}/${PHOTO.hash}`)).bytes()).toEqual(new Uint8Array(PHOTO.bytes))

    const amendment = PlanCreated.parse(
      await (await chair.request('POST', `/plans/${plan}/amendment`)).json(),
    )
    await adopt(chair, amendment.plan.id)
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 3 })

    const { path } = await (await chair.request('POST', '/archives')).json()
    const out = join(tempFolder(), 'out.gongni')
    expect(await run('committee', 'export', '--committee', committee.id, '-o', out)).toMatchObject({
      code: 0,
    })
    for (const archive of [await (await fetch(server.url + path)).bytes(), readFileSync(out)]) {
      const { folder, store } = new TestApp()
      expect(new Set((await importInto(folder, archive)).keys)).toEqual(new Set(keys))
      expect(await store.verify()).toMatchObject({ plans: 2 })
    }
  })
})
