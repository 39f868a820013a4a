import { onTestFinished } from 'vitest'
import { OfficeServer } from './office.ts'
import { Proxy } from './proxy.ts'
import { foundCommittee, type Person } from './relayProcess.ts'
import { type Release, RELEASE_PATH } from '#shared/wire/release.ts'

type LinkedServer = { link: Proxy; origin: string; server: OfficeServer; chair: Person }

/** A server behind a link that the test can cut. Unlike `page.route`, it leaves the browser's HTTP cache on. */
export async function behindLink(host = 'gongni.test'): Promise<LinkedServer> {
  const link = await new Proxy().start()
  onTestFinished(() => link.close())
  link.sockets = 'pass'
  const origin = link.url.replace('127.0.0.1', host)
  const server = new OfficeServer(host, link.target, { GONGNI_URL: origin })
  onTestFinished(() => server.remove())
  await server.start()
  // The test's own requests go past the link.
  server.url = `http://127.0.0.1:${link.target}`
  const chair = await foundCommittee(server)
  return { link, origin, server, chair }
}

/** The path of a chunk of the server's release. */
export async function chunkPath(link: Proxy, name: string): Promise<string> {
  const { assets } = (await (await fetch(link.url + RELEASE_PATH)).json()) as Release
  const path = assets.find((one) => one.startsWith(`/assets/${name}-`))
  if (path === undefined) throw new Error(`no chunk ${name}`)
  return path
}
