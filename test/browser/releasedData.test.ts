import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { launch, openPlanPage } from '../harness/browser.ts'
import { gongni } from '../harness/command.ts'
import { textFor } from '../harness/testServer.ts'
import { Person, Server } from '../harness/relayProcess.ts'

const fixture = (name: string) =>
  gunzipSync(readFileSync(join(import.meta.dirname, `../fixtures/released/${name}.gz`)))
const expected = JSON.parse(fixture('expected.json').toString())
const { edited, recovered, created } = expected.plans

/** Starts today's server on the released database or backup, and returns the member who was signed in. */
async function upgrade(file: string) {
  const server = new Server()
  onTestFinished(() => server.remove())
  const path = join(server.data, file)
  writeFileSync(path, fixture(file))
  if (file === 'backup.sqlite')
    expect(await gongni('restore', path, '--data', server.data)).toMatchObject({ code: 0 })
  // Otherwise the fixture's session would expire one day.
  const db = server.database()
  db.prepare('UPDATE sessions SET expires = ?').run(Date.now() + 86_400_000)
  db.close()
  return new Person(await server.start(), expected.member.cookie, expected.member.me)
}

const get = async (person: Person, path: string) => (await person.request('GET', path)).json()

test.each(['gongni.sqlite', 'backup.sqlite'])('[O5] %s of the released version opens whole', async (file) => {
  const member = await upgrade(file)
  expect(await get(member, `/plans/${edited}/plan`)).toMatchObject(expected.typed)
  expect(await get(member, `/plans/${edited}/events`)).toMatchObject(expected.events)
  expect(await textFor(member, edited)).toContain('（主席补充）')
  expect(await gongni('verify-log', '--data', member.server.data)).toMatchObject({ code: 0, err: '' })
})

test('[P3] unsynced work in a browser store of the released version reaches the server', async () => {
  const member = await upgrade('gongni.sqlite')
  const { url } = member.server
  const browser = await launch()
  onTestFinished(() => browser.close())
  const context = await browser.newContext({
    locale: 'zh-CN',
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ ...JSON.parse(fixture('browser.json').toString()), origin: url }],
    },
  })
  const [name = '', value = ''] = member.cookie.split('=')
  await context.addCookies([{ name, value, url }])

  await openPlanPage(context, member, edited)
  await expect.poll(() => textFor(member, edited)).toContain('教工书画展（离线补充）')
  expect(await textFor(member, edited)).toContain('（主席补充）')
  await expect
    .poll(() => get(member, `/plans/${edited}/events`))
    .toMatchObject([{ body: { text: '请列出经费' } }, { body: { text: '离线写的意见' } }])

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')

  const page = await openPlanPage(context, member, recovered)
  await page.locator('.save-chip-aside').click()
  await page.getByRole('dialog').getByText('请美术组布展').first().waitFor()
})
