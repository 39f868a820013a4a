/** `gongni install --from` with the data of an office that is moving (RULES O10). */
import { mkdirSync, readdirSync, truncateSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { DATA, PROGRAMS, SETTINGS } from '../../../../server/plugins/hosting/places.ts'
import { databaseFile } from '../../../../server/store/sqlite/connection.ts'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { canInstall, DebianServer } from '../../../harness/hosting/debianServer.ts'
import { downloads } from '../../../harness/hosting/releases.ts'
import { startOffice } from '../../../harness/office.ts'
import { openRaw } from '../../../harness/rawClient.ts'
import { enter, foundCommittee, type Person, Server } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { textFor } from '../../../harness/testServer.ts'

const DOMAIN = 'plan.gongni.test'
const SITE = `https://${DOMAIN}`

const unpackDownload = downloads()

async function save(person: Person, plan: PlanId, words: string): Promise<void> {
  const client = await openRaw(person, plan)
  client.type(words)
  await client.until(() => client.acked === client.sent || client.closed !== null)
  expect([client.closed, client.refused]).toEqual([null, []])
  client.close()
}

/** Signs the chair in by the link that the command printed. */
function chairBy(output: string): Promise<Person> {
  const site = Object.assign(new Server(), { url: SITE })
  onTestFinished(() => site.remove())
  return enter(site, '/login', { token: /\/login#(\S+)/.exec(output)?.[1] })
}

/** A new server, and an office with one plan. */
async function beforeMove() {
  const server = await DebianServer.start(DOMAIN)
  const [gongni, office] = [await unpackDownload(), await startOffice('office.test')]
  const chair = await foundCommittee(office)
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await save(chair, plan, '在办公室写的')
  return {
    server,
    office,
    chair,
    plan,
    install: (...flags: string[]): [string, ...string[]] => [gongni, 'install', DOMAIN, '--yes', ...flags],
    /** Returns the copy of the data. */
    declare: async (to = SITE): Promise<string> => {
      expect((await chair.request('PUT', '/committee/move', { to })).status).toBe(200)
      return office.copyData()
    },
    callOff: async (): Promise<void> => {
      expect((await chair.request('DELETE', '/committee/move')).status).toBe(200)
    },
  }
}

describe.skipIf(!canInstall)('gongni install --from', () => {
  test('a preview and each refusal change nothing', async () => {
    const { server, office, install, declare } = await beforeMove()
    const expectRefusal = (words: string, folder: string): Promise<void> =>
      server.expectNoChange(1, words, ...install('--from', folder))

    await expectRefusal('There is no gongni.sqlite', tempFolder())
    await expectRefusal('is not moving', await office.copyData())
    await expectRefusal('is moving to https://other.gongni.test', await declare('https://other.gongni.test'))
    const [copy, halfCopy] = [await declare(), await office.copyData()]
    truncateSync(databaseFile(halfCopy), 8192)
    await expectRefusal('copy its whole data folder again', halfCopy)
    await server.expectNoChange(0, `Copy the data from ${copy}`, ...install('--from', copy, '--dry-run'))
    mkdirSync(dirname(SETTINGS))
    writeFileSync(SETTINGS, 'DATABASE_URL=postgres://gongni@127.0.0.1/gongni\n')
    await expectRefusal('have DATABASE_URL', copy)
  })

  test('it fills an empty installation, and never replaces what was written there', async () => {
    const { server, chair, plan, install, declare, callOff } = await beforeMove()
    await server.must(...install())
    const copy = await declare()
    const there = await chairBy(await server.must(...install('--from', copy)))
    await save(there, plan, '在家里写的')
    const [later, text] = [await there.createPlan(SCHOOL_YEAR), await textFor(there, plan)]
    expect(text).toMatch(/在办公室写的.*在家里写的/u)

    expect(await server.must(...install('--from', copy))).toContain('The data is here already')
    await server.must('gongni', 'install', '--undo', '--yes')
    expect(await server.must(...install('--from', copy))).toContain('The data is here already')

    await callOff()
    await save(chair, plan, '取消搬家后写的')
    const { code, err } = await server.run(...install('--from', await declare()))
    expect([code, err]).toEqual([1, expect.stringContaining('This server holds work')])
    expect(await textFor(there, plan)).toBe(text)
    expect(await textFor(there, later)).toContain('教工书画展')
  })

  test('a move that was cut off with its data in place is called off, and made again later', async () => {
    const { server, chair, plan, install, declare, callOff } = await beforeMove()
    await server.killBefore('^systemctl reload-or-restart', ...install('--from', await declare()))
    await callOff()
    await save(chair, plan, '取消搬家后写的')
    const copy = await declare()
    // The first copy has been set aside by then, but is still in place.
    await server.killBefore(`^rename ${databaseFile(DATA)}$`, ...install('--from', copy))
    const there = await chairBy(await server.must(...install('--from', copy)))
    expect(await textFor(there, plan)).toMatch(/在办公室写的.*取消搬家后写的/u)
  })

  // One call of each step, in their order, and the moments around taking the data.
  test.each([
    'caddy validate',
    '^useradd',
    '^chmod',
    '^rename .*/gongni.env$',
    '^systemctl daemon-reload',
    '^rename .*/gongni.sqlite$',
    '^chown -R gongni',
    '^systemctl enable --now',
    '^rename .*/sbin/gongni$',
    '^rename .*/Caddyfile$',
    '^systemctl reload-or-restart',
  ])('killed before %s, it is repeated with every word', async (call) => {
    const { server, plan, chair, install, declare } = await beforeMove()
    const text = await textFor(chair, plan)
    const command = install('--from', await declare())
    await server.killBefore(call, ...command)

    const there = await chairBy(await server.must(...command))
    expect(await textFor(there, plan)).toBe(text)
    await save(there, plan, '在家里写的')
    expect(readdirSync(PROGRAMS)).toHaveLength(2)
    expect(await server.must('find', DATA, '!', '-user', 'gongni', '-o', '-name', '*staging*')).toBe('')
  })
})
