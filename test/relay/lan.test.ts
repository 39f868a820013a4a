import { renderUnicodeCompact } from 'uqr'
import { expect, onTestFinished, test } from 'vitest'
import { InviteMade } from '#shared/wire/api.ts'
import { foundCommittee, Server } from '../harness/relayProcess.ts'

/** A made-up interface. Its address appears only in headers and links; every connection is over loopback. */
const SERVE = `import('${new URL('../../server/serve.ts', import.meta.url).href}').then(({ serve }) =>
  serve(process.argv.slice(1), () => ({ eth0: [{ address: '192.0.2.7', family: 'IPv4', internal: false }] })))`

test('--lan prints the office address with a QR code, accepts its origin and uses it in invitations', async () => {
  const server = new Server({ GONGNI_LANG: 'en', FORCE_COLOR: '0' })
  onTestFinished(() => server.remove())
  server.command = [process.execPath, '--eval', SERVE, '--', '--lan']
  await server.start()
  const { port } = new URL(server.url)
  const office = `http://192.0.2.7:${port}`
  expect(server.url).toBe(office)
  expect(server.output).toContain(renderUnicodeCompact(office, { border: 2 }))
  expect(server.output).toContain('This address is not encrypted')

  server.url = `http://127.0.0.1:${port}`
  const chair = await foundCommittee(server)
  const invite = (origin: string) =>
    chair.request('POST', '/invites', { role: 'member', days: 7, plan: null }, { origin })
  expect(InviteMade.parse(await (await invite(office)).json()).link).toContain(`${office}/join#`)
  expect((await invite(`http://192.0.2.8:${port}`)).status).toBe(403)
})
