import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import type { Release } from '#shared/wire/release.ts'
import { PlanPage } from '../pages/planPage.ts'
import { signIn } from './browser.ts'
import { source } from './programs.ts'
import type { Person } from './relayProcess.ts'

export const PHONE = { width: 390, height: 844, touch: true }

const builtRelease = (): Release => JSON.parse(readFileSync(source('dist/release.json'), 'utf8')) as Release

/** One person's browser tab in a full-stack test, with the page objects of every screen. */
export class Device extends PlanPage {
  private readonly origin: string

  constructor(page: Page, origin: string) {
    super(page)
    this.origin = origin
  }

  get url(): string {
    return this.page.url()
  }

  /** Loads a path or a full URL. */
  async goto(address: string): Promise<this> {
    await this.page.goto(new URL(address, this.origin).href)
    return this
  }

  /** Loads a plan, and waits until it is shown and saved. */
  async openPlan(plan: string): Promise<this> {
    await this.goto(`/plan/${plan}`)
    return this.ready()
  }

  async reload(): Promise<void> {
    await this.page.reload()
  }

  async back(): Promise<void> {
    await this.page.goBack()
  }

  async newTab(): Promise<Device> {
    return new Device(await this.page.context().newPage(), this.origin)
  }

  /** Stalls an open socket without closing it: what is typed waits in its buffer. See `restartOffline`. */
  goOffline(): Promise<void> {
    return this.page.context().setOffline(true)
  }

  async goOnline(): Promise<void> {
    // Under Chromium's emulation, a document that was loaded offline may report being online, and gets no event.
    const needsEvent = await this.page.evaluate(() => navigator.onLine)
    await this.page.context().setOffline(false)
    if (needsEvent) await this.reconnect()
  }

  /**
   * Fails the requests that match `pattern` until the returned function is called. Unlike `route`, it leaves the HTTP
   * cache on, from which an offline page is still loading its scripts.
   */
  async blockRequests(pattern: string): Promise<() => Promise<void>> {
    const cdp = await this.page.context().newCDPSession(this.page)
    await cdp.send('Network.enable')
    await cdp.send('Network.setBlockedURLs', { urls: [pattern] })
    return () => cdp.detach()
  }

  /** Ends the page's wait for its next attempt to connect. */
  async reconnect(): Promise<void> {
    await this.page.evaluate(() => dispatchEvent(new Event('online')))
  }

  /** Opens the address again. Without a service worker, that works offline and a reload does not. */
  async reopen(): Promise<void> {
    const { url } = this
    // Going to the address that a tab already has is a reload.
    await this.page.goto('about:blank')
    await this.page.goto(url)
  }

  /** Waits until the browser's caches have this page, any others, and all of the app's files. */
  async cached(...others: string[]): Promise<void> {
    const isCached = (address: string): Promise<boolean> =>
      this.page.evaluate(
        (path) =>
          fetch(path, { cache: 'only-if-cached', mode: 'same-origin' })
            .then((response) => response.arrayBuffer())
            .then(Boolean, () => false),
        address,
      )
    // One by one, so that waiting does not read the whole app again and again.
    for (const address of [this.url, ...others, ...builtRelease().assets])
      await expect.poll(() => isCached(address), { message: address }).toBe(true)
  }

  /** Opens the plan again without a network, so it has no socket. */
  async restartOffline(): Promise<void> {
    if (await this.page.evaluate(() => isSecureContext)) await this.installed()
    else await this.cached()
    await this.goOffline()
    await this.reopen()
    await this.editor.root.waitFor()
  }

  /** Changes the browser's cookie, as a sign-in in another tab does. */
  signInAs(person: Person): Promise<void> {
    return signIn(this.page.context(), person, this.origin)
  }

  /** Waits until the app's service worker controls the page. */
  async installed(): Promise<void> {
    await this.page.waitForFunction(() => navigator.serviceWorker.controller, null, { polling: 100 })
  }
}
