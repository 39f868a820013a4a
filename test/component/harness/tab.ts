/** A Chromium page that loads the build once and is reused. Its requests and sockets go to the test's backend. */
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Browser, Page, Route, WebSocketRoute } from 'playwright-core'
import { inject } from 'vitest'
import { launch, newContext } from '../../harness/browser.ts'
import type { MemorySocket } from '../../harness/inProcessRelay.ts'
import { ANDROID, type KeyboardKind } from '../../pages/keyboard.ts'
import { type Backend, ORIGIN, type Role } from './backend.ts'
import { databasesOf, expectRegistered } from '../../harness/databases.ts'

/** What is fixed when a page's context is created. A page with a `keyboard` has a clock that tests can advance. */
export type Hardware = { touch: boolean; keyboard: KeyboardKind | null }

let browser: Promise<Browser> | undefined
/** Pages that no test is using. */
const idle = new Set<Tab>()

export class Tab {
  readonly page: Page
  readonly hardware: Hardware
  /** Since the test began: console warnings and requested URLs. */
  warnings: string[] = []
  requests: string[] = []
  private user: { backend: Backend; role: Role } | null = null
  private readonly sockets = new Map<WebSocketRoute, () => void>()
  private isOffline = false
  /** Outgoing frames that are being held back. */
  private held: (() => void)[] | null = null

  private constructor(page: Page, hardware: Hardware) {
    this.page = page
    this.hardware = hardware
    page.on('console', (message) => message.type() === 'warning' && this.warnings.push(message.text()))
  }

  /** The last idle page, whose code is the warmest, or a newly loaded one, signed in with this role. */
  static async acquire(backend: Backend, role: Role, hardware: Hardware): Promise<Tab> {
    const reused = [...idle].findLast((tab) => isDeepStrictEqual(tab.hardware, hardware))
    if (reused !== undefined) {
      idle.delete(reused)
      if (hardware.keyboard !== null) await reused.page.clock.setSystemTime(Date.now())
      return Object.assign(reused, { user: { backend, role }, warnings: [], requests: [] })
    }
    const { touch, keyboard } = hardware
    const agent = keyboard === 'android' ? { userAgent: ANDROID } : {}
    const context = await newContext(await (browser ??= launch()), { touch, ...agent })
    if (keyboard !== null) await context.clock.install()
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    const tab = new Tab(await context.newPage(), hardware)
    tab.user = { backend, role }
    // On the page too: removing a page's last route hands its requests in flight to the context a second time.
    for (const scope of [context, tab.page]) await scope.route('**', (route) => tab.onRequest(route))
    await context.routeWebSocket(/./u, (socket) => tab.onSocket(socket))
    await tab.page.goto(ORIGIN)
    return tab
  }

  /** Resets the page for the next test. */
  async release(): Promise<void> {
    await this.page.evaluate(() => window.harness.unmount())
    // A request may still be creating the user, in a database that closes with the test.
    await this.user?.backend.user(this.user.role)
    this.user = this.held = null
    this.disconnect()
    if (this.isOffline) await this.setOffline(false)
    await this.page.mouse.move(0, 0)
    expectRegistered(await databasesOf(this.page))
    await this.page.evaluate(() => window.harness.clearStorage())
    idle.add(this)
  }

  discard(): Promise<void> {
    this.user = null
    this.disconnect()
    return this.page.context().close()
  }

  /** Scripts still load while offline, as they do from the service worker. */
  async setOffline(isOffline: boolean): Promise<void> {
    this.isOffline = isOffline
    if (isOffline) this.disconnect()
    await this.page.context().setOffline(isOffline)
  }

  /** Delays what the page sends on its socket until the returned function is called. */
  holdOutgoing(): () => void {
    const held: (() => void)[] = []
    this.held = held
    return () => {
      this.held = null
      for (const send of held) send()
    }
  }

  /** Delivers a frame as if the relay had sent it. */
  receive(frame: Uint8Array): void {
    for (const socket of this.sockets.keys()) socket.send(Buffer.from(frame))
  }

  private disconnect(): void {
    for (const terminate of this.sockets.values()) terminate()
  }

  private async onRequest(route: Route): Promise<void> {
    const request = route.request()
    const { origin, pathname } = new URL(request.url())
    const build = inject('componentBuild')
    this.requests.push(request.url())
    if (origin !== ORIGIN) return route.abort()
    if (pathname.startsWith('/assets/')) return route.fulfill({ path: join(build, pathname) })
    if (this.user === null || this.isOffline) return route.abort('internetdisconnected')
    const response = await this.user.backend.respond(request, this.user.role)
    const headers = Object.fromEntries(response.headers)
    // The app has no built client, but its response carries the content security policy.
    if (pathname === '/')
      return route.fulfill({ path: join(build, 'index.html'), headers, contentType: 'text/html' })
    return route.fulfill({
      status: response.status,
      headers,
      body: Buffer.from(await response.arrayBuffer()),
    })
  }

  private async onSocket(page: WebSocketRoute): Promise<void> {
    const plan = page.url().split('/').at(-1) ?? ''
    const user = this.isOffline ? null : this.user
    const socket = await user?.backend.dial(plan, user.role, (relay) => this.bridge(page, relay))
    if (!socket) await page.close()
  }

  private bridge(page: WebSocketRoute, relay: MemorySocket): MemorySocket {
    this.sockets.set(page, () => relay.terminate())
    relay.on('message', (frame: ArrayBuffer) => page.send(Buffer.from(frame)))
    relay.on('close', (code: number) => {
      this.sockets.delete(page)
      void page.close({ code })
    })
    page.onClose(() => relay.terminate())
    page.onMessage((frame) => {
      const send = (): void => relay.send(Buffer.from(frame))
      if (this.held === null) send()
      else this.held.push(send)
    })
    return relay
  }
}
