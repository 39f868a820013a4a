/** The demo's page, on its own port. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Hono } from 'hono'
import { csrf } from 'hono/csrf'
import { secureHeaders } from 'hono/secure-headers'
import type { RunningServer } from '../../startServer.ts'
import type { Device } from './device.ts'
import { demoPage, pageState } from './page.ts'
import { createScene, readProgress } from './scene.ts'
import { isLanguage, type DemoLanguage } from './words.ts'

/** `devices` is read on each request. `onUse` is called while a page is open. */
export async function demoRoutes(
  { deps, dist, stop }: RunningServer,
  devices: readonly Device[],
  language: DemoLanguage,
  onUse: () => void,
): Promise<Hono> {
  const read = (path: string): string => readFileSync(join(dist ?? '', path), 'utf8')
  const appStyle = read(/\/assets\/[^"]+\.css/u.exec(read('index.html'))?.[0] ?? '')
  let scene = await createScene(deps, language)

  const app = new Hono()
  app.use(secureHeaders({ strictTransportSecurity: false, referrerPolicy: 'same-origin' }), csrf())
  app.use((c, next) => {
    c.header('cache-control', 'no-store')
    onUse()
    return next()
  })
  app.get('/', (c) => {
    for (const [index, device] of devices.entries()) {
      device.seat = scene.seats[index]
      device.setOnline(true)
    }
    return c.html(demoPage(scene, devices, appStyle))
  })
  app.get('/state', async (c) => c.json(pageState(scene, await readProgress(deps, scene))))
  app.post('/devices/:index/:state{online|offline}', (c) => {
    devices[Number(c.req.param('index'))]?.setOnline(c.req.param('state') === 'online')
    return c.body(null, 204)
  })
  app.post('/restart/:language', async (c) => {
    const next = c.req.param('language')
    if (isLanguage(next)) scene = await createScene(deps, next)
    return c.redirect('/', 303)
  })
  app.post('/end', (c) => {
    setImmediate(stop)
    return c.body(null, 204)
  })
  return app
}
