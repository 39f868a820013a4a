/** What a chair does with the download, on any system. */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import mammoth from 'mammoth'
import { expect, onTestFinished } from 'vitest'
import * as Y from 'yjs'
import { SCHEMA } from '../../server/store/sqlite/migrate.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { post, UNANIMOUS } from '../harness/adoption.ts'
import { type Desktop, openedBy, settingsAt, stopServer } from '../harness/desktop.ts'
import {
  enter,
  firstUpdate,
  foundCommittee,
  newPlanId,
  type Person,
  Server,
} from '../harness/relayProcess.ts'
import { getBytes, getJson, releasedFile, releasedJson } from '../harness/released.ts'

const [FIRST, SECOND] = ['工会 文件', '新版 共拟']

/** Over HTTP alone: a second connection to the database would not see Wine's locks. */
async function adoptPlan(chair: Person): Promise<PlanId> {
  const [id, first, doc] = [newPlanId(), firstUpdate(SCHOOL_YEAR), new Y.Doc()]
  await chair.request('POST', '/plans', { id, first })
  Y.applyUpdate(doc, Buffer.from(first, 'base64'))
  await post(chair, id, {
    kind: 'meeting-recorded',
    fingerprint: freeze(doc).fingerprint,
    meeting: '工会委员会第一次会议',
    rule: PRESETS.committee.rule,
    eligible: 5,
    roster: [],
    tally: UNANIMOUS,
  })
  return id
}

function schemaOf(file: string): unknown {
  using db = new DatabaseSync(file, { readOnly: true })
  return db.prepare('PRAGMA user_version').get()?.['user_version']
}

export async function downloadJourney(desktop: Desktop, unpack: (into: string) => unknown): Promise<void> {
  const { home, data, suffix } = desktop
  const server = new Server()
  onTestFinished(() => server.remove())

  /** Unpacks the archive as if it had been built `days` later, and returns its top folder. */
  async function install(name: string, days: number): Promise<string> {
    mkdirSync(join(home, name), { recursive: true })
    await unpack(join(home, name))
    const [top = '', ...others] = readdirSync(join(home, name))
    expect(others).toEqual([])
    const file = join(home, name, top, 'app/package.json')
    const manifest = JSON.parse(readFileSync(file, 'utf8'))
    writeFileSync(file, JSON.stringify({ ...manifest, builtAt: manifest.builtAt + days * 86_400_000 }))
    return join(home, name, top)
  }
  async function launch(folder: string): Promise<URL> {
    const url = openedBy(await desktop.run(join(folder, `启动共拟${suffix.launcher}`)))
    server.url = url.origin
    return url
  }
  const openSettings = async (folder: string) =>
    settingsAt(openedBy(await desktop.run(join(folder, `共拟设置${suffix.launcher}`))))

  // From the first double-click to an adopted Word file.
  const first = await install(FIRST, 0)
  const link = await launch(first)
  expect(link.pathname).toBe('/start')
  expect(await (await fetch(link)).text()).toContain('<title>共拟</title>')
  server.startToken = link.hash.slice(1)
  const chair = await foundCommittee(server)
  const plan = await adoptPlan(chair)
  const { code } = (await getJson(chair, `/plans/${plan}/export/json`)).adoption
  const buffer = await getBytes(chair, `/plans/${plan}/export/docx`)
  expect((await mammoth.extractRawText({ buffer })).value).toContain('教工书画展')
  writeFileSync(join(home, '通过稿.docx'), buffer)
  const gongni = (...args: string[]) => desktop.run(join(first, `gongni${suffix.command}`), ...args)
  expect(await gongni('verify', '通过稿.docx', '--code', code)).toMatchObject({ code: 0 })
  expect((await gongni('chair-link')).output).toContain(`${link.origin}/login#`)

  // Each start takes another port, so this is the running server.
  expect((await launch(first)).href).toBe(`${link.origin}/`)
  const settings = await openSettings(first)
  expect(await settings.change('autostart', { on: true })).toEqual({ failure: null })
  expect(await desktop.loginEntry()).toContain(FIRST)
  const { dataFolder } = await settings.status()
  const chosen = await settings.change('backup', { folder: `"${dataFolder} U盘"` })
  expect(chosen).toEqual({ failure: null, isShared: false })
  expect(readdirSync(`${data} U盘`)).toContainEqual(expect.stringMatching(/^daily-.*sqlite$/))

  // A newer build in another folder takes over the data, the settings and the login entry.
  const second = await install(SECOND, 1)
  await launch(second)
  expect((await getJson(chair, `/plans/${plan}/export/json`)).adoption.code).toBe(code)
  expect(await desktop.loginEntry()).toContain(SECOND)
  expect(await (await openSettings(first)).status()).toMatchObject({
    installation: { folder: expect.stringContaining(SECOND) },
    startsAtLogin: true,
    backupFolder: `${dataFolder} U盘`,
  })

  // An upgrade in place, of data that a released version wrote.
  await stopServer(data)
  renameSync(join(data, 'gongni.sqlite'), join(data, 'set-aside.sqlite'))
  writeFileSync(join(data, 'gongni.sqlite'), releasedFile('14b10f7', 'gongni.sqlite'))
  rmSync(join(home, FIRST), { recursive: true })
  await launch(await install(SECOND, 2))
  const { plans, codes, chair: released } = releasedJson('14b10f7', 'expected.json')
  const upgraded = await openSettings(second)
  const { link: login = '' } = await upgraded.change('login', { chair: released.me.user.id })
  const oldChair = await enter(server, '/login', { token: new URL(login).hash.slice(1) })
  expect((await getJson(oldChair, `/plans/${plans.adopted}/export/json`)).adoption.code).toBe(codes.adopted)
  expect(await upgraded.change('autostart', { on: false })).toEqual({ failure: null })
  expect(await desktop.loginEntry()).not.toContain('启动共拟')
  await stopServer(data)
  const backups = readdirSync(join(data, 'backups')).filter((name) => name.startsWith('before-upgrade'))
  expect(backups.map((name) => schemaOf(join(data, 'backups', name)))).toEqual([17])
  expect(schemaOf(join(data, 'gongni.sqlite'))).toBe(SCHEMA)
}
