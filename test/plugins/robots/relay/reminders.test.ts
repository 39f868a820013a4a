import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createAuthority, issueCertificate } from '../../../../server/plugins/office/https/certificates.ts'
import { reminderApi } from '#shared/plugins/robots/routes.ts'
import { post } from '../../../harness/adoption.ts'
import { on } from '../../../harness/cluster.ts'
import { startProxy } from '../../../harness/mockProxy.ts'
import { MockRobot, ROBOT_SECRET, ROBOT_TOKEN } from '../../../harness/mockRobot.ts'
import { hasPostgres, startPostgres } from '../../../harness/postgres.ts'
import { foundCommittee, type Person, Server } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'

const WAIT = { timeout: 60_000, interval: 200 }

/** A zone in which it is about noon. The signs of these names are reversed. */
function zoneAtNoon(): string {
  const hoursBehind = new Date().getUTCHours() - 12
  return `Etc/GMT${hoursBehind < 0 ? '' : '+'}${hoursBehind}`
}

async function startRelays(count: number, robot: MockRobot): Promise<[Server, Server]> {
  const postgres = count > 1 ? await startPostgres() : null
  const environment = {
    DATABASE_URL: (await postgres?.createDatabase()) ?? '',
    GONGNI_ROBOT_HOSTS: robot.origin,
    GONGNI_PROXY: 'off',
    GONGNI_ROBOT_DELAY: '2',
    GONGNI_LOG_LEVEL: 'debug',
  }
  const first = new Server(environment)
  const last = postgres === null ? first : new Server(environment)
  onTestFinished(async () => {
    await Promise.all([first.remove(), last.remove()])
    await postgres?.remove()
  })
  await Promise.all([...new Set([first, last])].map((relay) => relay.start()))
  return [first, last]
}

const waitingFor = async (chair: Person): Promise<number | undefined> =>
  reminderApi.robot.response.parse(await (await chair.request('GET', '/robot')).json())?.waiting

test.for([1, 2])(
  '[variant %$][O7] with %i relays, kill -9 loses no reminder, and repeats one only between sending and recording',
  async (count, { skip }) => {
    skip(count > 1 && !hasPostgres)
    const robot = await new MockRobot().start()
    const [first, last] = await startRelays(count, robot)
    const relays = [...new Set([first, last])]
    const chair = await foundCommittee(first)
    await chair.request('PUT', '/robot', { ...robot.settings('feishu'), timeZone: zoneAtNoon() })
    expect(robot.texts.splice(0)).toHaveLength(1)
    const plan = await chair.createPlan('工会2026年工作计划\n一、工作目标')
    robot.beforeAnswer = () => new Promise(() => undefined)

    // Killed before sending: the other relay takes over, or the restarted server.
    await post(chair, plan, { kind: 'stage', stage: 'consultation' })
    await first.stop('SIGKILL')
    if (first === last) await first.start()
    await expect.poll(() => robot.texts.length, WAIT).toBe(1)

    // Killed while it waits for the answer. All relays then find the reminder due at the same time.
    await last.stop('SIGKILL')
    robot.beforeAnswer = () => Promise.resolve()
    await Promise.all(relays.map((relay) => relay.start()))
    await expect.poll(() => waitingFor(on(last, chair)), WAIT).toBe(0)

    expect(await Promise.all(relays.map((relay) => relay.stop()))).toEqual(relays.map(() => 0))
    expect(robot.texts).toEqual([expect.stringContaining('正在征求意见'), robot.texts[0]])
    expect(robot.refusals).toEqual([])
    for (const { log } of relays) expect(log).not.toMatch(new RegExp(`${ROBOT_TOKEN}|${ROBOT_SECRET}|fault`))
  },
)

test.runIf(process.platform === 'linux')(
  'a robot is reached through HTTP_PROXY, with an authority that only the system trusts',
  async () => {
    const authority = await createAuthority(['127.0.0.1'], Date.now())
    const robot = await new MockRobot().start(await issueCertificate(authority, ['127.0.0.1'], Date.now()))
    const { host, port } = new URL(robot.origin)
    const proxy = await startProxy(Number(port))
    const folder = tempFolder()
    writeFileSync(join(folder, 'office.pem'), authority.cert)
    const server = new Server({
      ...Object.fromEntries(
        Object.keys(process.env).flatMap((name) => (/_proxy$/i.test(name) ? [[name, '']] : [])),
      ),
      HTTP_PROXY: proxy.url,
      SSL_CERT_DIR: folder,
      GONGNI_ROBOT_HOSTS: robot.origin,
    })
    onTestFinished(() => server.remove())
    await server.start()
    const chair = await foundCommittee(server)
    const answer = await chair.request('PUT', '/robot', robot.settings('dingtalk'))
    expect(await answer.json()).toEqual({ failure: null })
    expect([proxy.tunnels, robot.texts.length]).toEqual([[host], 1])
  },
)
