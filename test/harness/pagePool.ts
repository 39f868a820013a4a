/**
 * Reuses pages between tests. A page that has run the app before keeps its renderer process, compiled code and fonts,
 * and loads the app for a fraction of a new context's CPU time.
 *
 * A pooled page is a returning visitor's browser: Home and the app's files are in its HTTP cache, and cookies and storage are empty.
 * What cannot be undone (`clock`, `routeWebSocket`, a service worker) needs a new context instead.
 */
import type { Browser, CDPSession, Page } from 'playwright-core'
import type { Release } from '#shared/wire/release.ts'
import { type ContextOptions, newContext } from './browser.ts'
import { databasesOf, expectRegistered } from './databases.ts'

export type PageOptions = Omit<ContextOptions, 'insecure' | 'serviceWorker'> & {
  /** Runs before the app's scripts, on every load. */
  initScript?: string | (() => void)
}

type Entry = {
  page: Page
  cdp: CDPSession
  touch: boolean
  initScripts: { dispose: () => Promise<void> }[]
}

const PAGE_EVENTS = ['console', 'dialog', 'pageerror', 'popup', 'request', 'requestfailed', 'websocket']

const setLocale = (tag: string): void => void Object.defineProperty(navigator, 'languages', { value: [tag] })

/** For each test anew, because a request that an earlier one cut off takes its file out of the cache. */
async function cacheApp(): Promise<void> {
  const { assets } = (await (await fetch('/release.json')).json()) as Release
  await Promise.all(['/', ...assets].map(async (path) => (await fetch(path)).arrayBuffer()))
}

export class PagePool {
  private readonly browser: () => Promise<Browser>
  private readonly origin: string
  private idle: Entry[] = []
  private busy: Entry[] = []

  constructor(browser: () => Promise<Browser>, origin: string) {
    this.browser = browser
    this.origin = origin
  }

  async acquire(options: PageOptions): Promise<Page> {
    const { width = 1440, height = 900, locale = 'zh-CN', dark = false, touch = false, initScript } = options
    const index = this.idle.findIndex((entry) => entry.touch === touch)
    const [reused] = index < 0 ? [] : this.idle.splice(index, 1)
    const entry = reused ?? (await this.create(touch))
    this.busy.push(entry)
    const { page, initScripts } = entry
    await page.evaluate(cacheApp)
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ colorScheme: dark ? 'dark' : 'light', media: null })
    if (locale !== 'zh-CN') initScripts.push(await page.addInitScript(setLocale, locale))
    if (initScript !== undefined) initScripts.push(await page.addInitScript(initScript))
    return page
  }

  /** Resets a page in use and returns it to the pool. */
  async release(page: Page): Promise<void> {
    const entry = this.busy.find((one) => one.page === page)
    if (entry === undefined) throw new Error('the page is not in use')
    this.busy = this.busy.filter((one) => one !== entry)
    if (page.isClosed()) return close(entry)
    await this.reset(entry)
    this.idle.unshift(entry)
  }

  async releaseAll(): Promise<void> {
    await Promise.all(this.busy.map(({ page }) => this.release(page)))
  }

  /** Closes the pages in use, for when their state is unknown. */
  async discardAll(): Promise<void> {
    await Promise.all(this.busy.splice(0).map(close))
  }

  private async create(touch: boolean): Promise<Entry> {
    const context = await newContext(await this.browser(), { touch })
    const page = await context.newPage()
    await this.park(page)
    return { page, cdp: await context.newCDPSession(page), touch, initScripts: [] }
  }

  /** Leaves the app but not its origin, so the renderer process stays. */
  private async park(page: Page): Promise<void> {
    await page.goto(`${this.origin}/api/me`)
  }

  private async reset({ page, cdp, initScripts }: Entry): Promise<void> {
    const context = page.context()
    for (const event of PAGE_EVENTS) page.removeAllListeners(event)
    // First, because the context's settings fail on a tab that is closing.
    for (const tab of context.pages()) if (tab !== page) await tab.close()
    await Promise.all([
      ...initScripts.splice(0).map((script) => script.dispose()),
      page.unrouteAll({ behavior: 'ignoreErrors' }),
      context.unrouteAll({ behavior: 'ignoreErrors' }),
      context.clearCookies(),
      context.clearPermissions(),
      context.setOffline(false),
    ])
    await this.park(page)
    expectRegistered(await databasesOf(page))
    await Promise.all([
      page.mouse.move(0, 0),
      page.evaluate(() => sessionStorage.clear()),
      cdp.send('Page.resetNavigationHistory'),
      cdp.send('Storage.clearDataForOrigin', {
        origin: this.origin,
        storageTypes: 'indexeddb,local_storage',
      }),
    ])
  }
}

const close = ({ page }: Entry): Promise<void> => page.context().close()
