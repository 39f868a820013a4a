/**
 * One member's connection to the demo: the real app and relay on a port of their own.
 *
 * Each port is an origin, so the members have separate storage. All are on one host, because browsers restrict storage
 * in another site's frames. Cookies ignore the port, so none is set: the listener adds its member's session itself.
 */
import type { Socket } from 'node:net'
import type { Listener } from '../../http/listener.ts'
import { cookieName } from '../../http/routes/auth.ts'
import type { AppFetch, RunningServer } from '../../startServer.ts'
import { frameScript } from './frameScript.ts'
import type { DemoLanguage } from './words.ts'

const SCRIPT_PATH = '/demo.js'

/** Listens on a free port, and returns the origin. */
export const listenOnLoopback = async (listener: Listener): Promise<string> =>
  `http://127.0.0.1:${await listener.listen('127.0.0.1', 0)}`

/** Nobody signs in to the demo, so it must not answer a web site whose name resolves to this computer. */
export const onlyAt =
  (origin: () => string, fetch: AppFetch): AppFetch =>
  (request, env) =>
    new URL(request.url).origin === origin() ? fetch(request, env) : new Response(null, { status: 421 })

/** Who uses a device. `block` is the goal that the steps change. */
export type Seat = { name: string; session: string; language: DemoLanguage; block: string }

export class Device {
  origin = ''
  seat: Seat | undefined
  isOnline = true
  private readonly listener: Listener
  private readonly cookie: string
  /** The origin of the page that frames it. */
  private readonly page: string

  constructor(server: RunningServer, page: string) {
    this.page = page
    this.cookie = cookieName(server.deps)
    this.listener = server.addListener(null, (app) =>
      onlyAt(
        () => this.origin,
        (request, env) => this.answer(app, request, env),
      ),
    )
    this.listener.server.on('connection', (socket: Socket) => this.isOnline || socket.destroy())
  }

  async listen(): Promise<this> {
    this.origin = await listenOnLoopback(this.listener)
    return this
  }

  setOnline(isOnline: boolean): void {
    this.isOnline = isOnline
    if (!isOnline) this.listener.disconnectAll()
  }

  private script(): Response {
    const { language, block = '' } = this.seat ?? {}
    const settings = { page: this.page, block, language: language === 'en' ? 'en' : 'zh-Hans' }
    return new Response(`(${frameScript.toString()})(${JSON.stringify(settings)})`, {
      headers: { 'content-type': 'text/javascript; charset=utf-8', 'cache-control': 'no-store' },
    })
  }

  private async answer(app: AppFetch, request: Request, env: object): Promise<Response> {
    const { pathname } = new URL(request.url)
    if (pathname === SCRIPT_PATH) return this.script()
    const sent = new Headers(request.headers)
    sent.set('cookie', `${this.cookie}=${this.seat?.session ?? ''}`)
    if (sent.get('accept')?.includes('text/html') === true) sent.delete('accept-encoding')
    const response = await app(new Request(request, { headers: sent }), env)

    const headers = new Headers(response.headers)
    const policy = headers.get('content-security-policy') ?? ''
    headers.set('content-security-policy', policy.replace(/(?<=frame-ancestors )'(none|self)'/u, this.page))
    // Assets hold no data, and a chunk survives the offline switch only in the cache (client/lib/importChunk.ts).
    if (!pathname.startsWith('/assets/')) headers.set('cache-control', 'no-store')
    for (const name of ['set-cookie', 'x-frame-options']) headers.delete(name)
    const { status } = response
    const isPage = headers.get('content-type')?.startsWith('text/html') === true
    if (!isPage || headers.has('content-encoding') || headers.has('content-disposition'))
      return new Response(response.body, { status, headers })
    headers.delete('content-length')
    const added = `<script src="${SCRIPT_PATH}"></script>`
    return new Response((await response.text()).replace('<title>', `${added}<title>`), { status, headers })
  }
}
