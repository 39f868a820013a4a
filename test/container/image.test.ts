import { execFileSync } from 'node:child_process'
import { globSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { FileInfo } from '#shared/plan/files/file.ts'
import { LoginMade } from '#shared/wire/api.ts'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { runFile } from '../harness/desktop.ts'
import { PDF } from '../harness/images.ts'
import { source } from '../harness/programs.ts'
import { openRaw } from '../harness/rawClient.ts'
import { enter, foundCommittee } from '../harness/relayProcess.ts'
import { getBytes } from '../harness/released.ts'
import { startTestServer, textFor, withStore } from '../harness/testServer.ts'
import { hasProgram } from '../system.ts'
import { Container } from './container.ts'
import { Image } from './image.ts'

const canBuild = process.getuid?.() === 0 && hasProgram('buildah') && hasProgram('debootstrap')

/** Takes a tar of a data folder. */
const TAKE_DATA = 'mkdir /tmp/old && tar -xC /tmp/old && gongni arrive /tmp/old'

const tokenIn = (link: string): string => link.split('#')[1] ?? ''

describe.runIf(canBuild)('the image (needs root, buildah and debootstrap)', () => {
  let image: Image
  beforeAll(async () => {
    image = new Image()
    await image.build(await image.makeBase())
    console.log(await image.buildah('images'))
  })
  afterAll(() => image.remove())
  const healthCheck = async (): Promise<string[]> => (await image.config()).Healthcheck.Test.slice(1)

  test.runIf(hasProgram('chromium'))('passes the main job', async () => {
    const { url, origin, data } = await (await Container.create(image)).start()
    const own = Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV$)/u.test(name))
    const { code, output } = await runFile(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', 'test/browser/mainJob.test.ts'],
      source('.'),
      { ...Object.fromEntries(own), GONGNI_TEST_SERVER: JSON.stringify({ url, origin, data }) },
    )
    expect(code, output).toBe(0)
    expect(readFileSync(join(data, 'test.log'), 'utf8')).toContain('/api/plans')
  })

  test('runs as an ordinary user, is healthy, stops cleanly and leaves its data to the next container', async () => {
    const server = await (await Container.create(image)).start()
    expect(statSync(`/proc/${server.pid()}`)).toMatchObject({ uid: 1000, gid: 1000 })
    expect(statSync(server.data).mode & 0o777).toBe(0o700)
    expect(await server.exec(['find', '/opt/gongni', '-writable'])).toBe('')
    await server.exec(await healthCheck())

    const chair = await foundCommittee(server)
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const client = await openRaw(chair, plan)
    client.type('停机之前写的')
    await client.until(() => client.acked === client.sent)
    expect(await server.stop('SIGTERM')).toBe(0)
    expect(readdirSync(server.data).filter((name) => name.startsWith('gongni.'))).toEqual(['gongni.sqlite'])
    await expect(server.exec(await healthCheck())).rejects.toThrow('ECONNREFUSED')

    await server.recreate()
    await server.start()
    const again = await enter(server, '/login', {
      token: tokenIn(await server.exec(['gongni', 'chair-link'])),
    })
    expect(await textFor(again, plan)).toContain('停机之前写的')
    await server.exec(['gongni', 'export', plan, '--to', 'md', '-o', 'plan.md'])
    expect(readFileSync(join(server.data, 'plan.md'), 'utf8')).toContain('教工书画展')
  })

  test('is still the same process after a restore from its first page', async () => {
    const server = await (await Container.create(image, { GONGNI_BACKUP_KEEP: '14' })).start()
    const chair = await foundCommittee(server)
    const plan = await chair.createPlan(SCHOOL_YEAR)
    await server.stop('SIGTERM')
    await server.start()
    const dailies = (): string[] => globSync('backups/daily-*.sqlite', { cwd: server.data })
    await expect.poll(dailies).toHaveLength(1)
    await server.stop('SIGTERM')
    rmSync(databaseFile(server.data))

    const pid = (await server.start()).pid()
    const post = async (path: string): Promise<unknown> => {
      const body = { token: server.startToken, file: `/data/${dailies().join()}` }
      return (await chair.request('POST', `/start/backups${path}`, body)).json()
    }
    await expect.poll(() => post('/check')).toMatchObject({ state: 'ready' })
    expect(await post('/restore')).toMatchObject({ failure: null })
    await expect.poll(() => server.output.match(/Gongni: /gu)).toHaveLength(4)
    expect(await textFor(chair, plan)).toContain('教工书画展')
    expect(server.pid()).toBe(pid)
    expect(await server.stop('SIGTERM')).toBe(0)
  })

  test('takes the data folder of an office that is moving, and never over data of its own', async () => {
    const url = 'https://plan.example.test'
    const { server: office, chair, member } = await startTestServer()
    onTestFinished(() => office.remove())
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const upload = await fetch(`${office.url}/api/plans/${plan}/files`, {
      method: 'POST',
      headers: { cookie: chair.cookie, origin: office.url, 'content-type': 'application/octet-stream' },
      body: PDF,
    })
    const { hash } = FileInfo.parse(await upload.json())
    expect((await chair.request('PUT', '/committee/move', { to: url })).ok).toBe(true)
    const { link } = LoginMade.parse(await (await member.request('POST', '/committee/move/logins')).json())
    const epoch = await withStore(office, ({ meta }) => meta.epoch())
    await office.stop('SIGKILL')
    expect(statSync(`${databaseFile(office.data)}-wal`).size).toBeGreaterThan(0)
    writeFileSync(join(office.data, 'config.txt'), 'GONGNI_LAN=1\n')
    const folder = execFileSync('tar', ['-cC', office.data, '.'], { maxBuffer: Infinity })

    const server = await Container.create(image, { GONGNI_URL: url })
    await server.exec(['sh', '-c', TAKE_DATA], folder)
    expect(statSync(databaseFile(server.data))).toMatchObject({ uid: 1000, gid: 1000 })
    await server.recreate()
    await server.start()
    await server.exec(await healthCheck())
    expect(await withStore(server, ({ meta }) => meta.epoch())).not.toBe(epoch)
    expect(await server.exec(['gongni', 'chair-link'])).toContain(`${url}/login#`)
    const arrived = await enter(server, '/login', { token: tokenIn(link) })
    expect(await getBytes(arrived, `/plans/${plan}/files/${hash}`)).toEqual(PDF)
    const client = await openRaw(arrived, plan)
    client.type('搬家之后写的')
    await client.until(() => client.acked === client.sent)
    await server.stop('SIGTERM')

    expect(await server.exec(['sh', '-c', TAKE_DATA], folder)).toContain('保持不变')
    await server.start()
    expect(await textFor(arrived, plan)).toContain('搬家之后写的')
  })
})
