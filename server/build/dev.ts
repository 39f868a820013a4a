/**
 * `npm run dev`: the real server, with the client served from source by Vite on the same port. Flags, settings,
 * links and the Origin check therefore work as in production.
 */
import { readFile } from 'node:fs/promises'
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { Server } from 'node:net'
import { join } from 'node:path'
import { createServer } from 'vite'
import { type Release, RELEASE_PATH, SERVER_HEADER } from '#shared/wire/release.ts'
import { loadEnvFile } from '../lib/envFile.ts'
import { exitWith } from '../lib/errors.ts'
import { serve } from '../serve.ts'

const BASE = '/@client/'
const SERVER_PATHS = /^\/(api|sync|public|healthz|readyz|metrics)\b/

/** Replaces the service worker that `npm start` left at this address, which would keep serving the built app. */
const UNREGISTER_WORKER = `
  oninstall = () => skipWaiting()
  onactivate = (event) => event.waitUntil(
    registration.unregister().then(() => clients.matchAll()).then((tabs) => tabs.forEach((tab) => tab.navigate(tab.url))))`

/** Makes a built page that the browser has cached at this address reload. */
const RELEASE: Release = { name: 'dev', assets: [] }

const inProject = (path: string): string => join(import.meta.dirname, '../..', path)

/** Never listens; it only passes Vite its WebSocket upgrades. */
const hmrServer = createHttpServer()
const vite = await createServer({
  configFile: inProject('vite.config.ts'),
  root: inProject('client'),
  base: BASE,
  appType: 'custom',
  logLevel: 'warn',
  server: {
    middlewareMode: true,
    hmr: { server: hmrServer },
    // Vite's default is the whole project, which includes the data folder.
    fs: { allow: ['client', 'shared', 'node_modules'].map(inProject) },
  },
})

async function sendPage(response: ServerResponse): Promise<void> {
  const html = await vite.transformIndexHtml(
    '/index.html',
    await readFile(inProject('client/index.html'), 'utf8'),
  )
  response.setHeader('content-type', 'text/html; charset=utf-8').end(html)
}

/** Puts `handle` in front of the server's own listeners, which run when it returns false. */
function intercept(server: Server, event: string, handle: (...args: never[]) => boolean): void {
  const listeners = server.listeners(event)
  server.removeAllListeners(event).on(event, (...args: unknown[]) => {
    if (!handle(...(args as never[]))) for (const listener of listeners) listener.apply(server, args)
  })
}

await loadEnvFile(process.env).catch(exitWith)
const server = await serve(process.argv.slice(2))

intercept(
  server,
  'upgrade',
  (request: IncomingMessage, ...rest: unknown[]) =>
    request.url?.startsWith(BASE) === true && hmrServer.emit('upgrade', request, ...rest),
)

intercept(server, 'request', (request: IncomingMessage, response: ServerResponse) => {
  const { url = '', headers } = request
  if (url.startsWith(BASE)) vite.middlewares(request, response)
  else if (url === '/sw.js') response.setHeader('content-type', 'text/javascript').end(UNREGISTER_WORKER)
  else if (url === RELEASE_PATH) response.setHeader(SERVER_HEADER, '1').end(JSON.stringify(RELEASE))
  else if (headers.accept?.includes('text/html') && !SERVER_PATHS.test(url))
    sendPage(response).catch((cause: unknown) => response.writeHead(500).end(String(cause)))
  else return false
  return true
})
