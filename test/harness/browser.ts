/** Launches Chromium and creates browser contexts. */
import {
  type APIResponse,
  type Browser,
  type BrowserContext,
  chromium,
  type Page,
  type Route,
} from 'playwright-core'
import type { Pauses } from '../../client/lib/pauses.ts'
import { findProgram } from '../system.ts'
import { observe } from './diagnostics.ts'
import type { Person } from './relayProcess.ts'

/**
 * Chromium only obeys the last `--disable-features`, so this repeats Playwright's list. The two omnibox features cost
 * as much CPU per window as our page.
 */
const DISABLED_FEATURES = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'RenderDocument',
  'SpareRendererForSitePerProcess',
  'ThirdPartyStoragePartitioning',
]

export const CHROMIUM = findProgram('chromium')
export const SWITCHES: readonly string[] = [
  '--no-sandbox',
  '--no-proxy-server',
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  // Browsers treat loopback as a secure context, but not a name for it.
  '--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.*, EXCLUDE localhost',
  // Browsers from before 2026 remember a failed import() until the page is loaded again.
  '--disable-blink-features=ModuleMapDoNotCacheFailedFetch',
  `--disable-features=${DISABLED_FEATURES.join(',')}`,
]

/**
 * Journeys load the app again and again. Optimised code is thrown away before it pays, and a second tab starts much
 * sooner in the process of the first.
 */
export const JOURNEY_SWITCHES: readonly string[] = [
  '--js-flags=--no-maglev --no-turbofan',
  '--process-per-site',
]

export const launch = (more: readonly string[] = []): Promise<Browser> =>
  chromium.launch({
    executablePath: CHROMIUM,
    args: [...SWITCHES, ...more],
    // Without a UTF-8 locale, Chromium drops a download's Chinese file name.
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
  })

export type ContextOptions = {
  width?: number
  height?: number
  dark?: boolean
  locale?: string
  insecure?: boolean
  touch?: boolean
  userAgent?: string
  /** Allows the service worker. It needs a secure context, so `newDevice` then uses the loopback address. */
  serviceWorker?: boolean
}

const SHORT_PAUSES: Pauses = { betterStatus: 50, closeAfterCopy: 300, requestPoll: 500 }

/** Every context of a test goes through this. Benchmarks keep the real pauses, and are not observed. */
export async function prepareContext(context: BrowserContext): Promise<void> {
  // The same as for `expect.poll` in vitest.config.ts.
  context.setDefaultTimeout(60_000)
  if (process.env['VITEST'] === undefined) return
  observe(context)
  await context.addInitScript(
    (gongniPauses) => void Object.assign(globalThis, { gongniPauses }),
    SHORT_PAUSES,
  )
}

export async function newContext(browser: Browser, options: ContextOptions = {}): Promise<BrowserContext> {
  const context = await browser.newContext({
    viewport: { width: options.width ?? 1440, height: options.height ?? 900 },
    colorScheme: options.dark === true ? 'dark' : 'light',
    locale: options.locale ?? 'zh-CN',
    reducedMotion: 'reduce',
    hasTouch: options.touch === true,
    ...(options.userAgent === undefined ? {} : { userAgent: options.userAgent }),
    ignoreHTTPSErrors: options.insecure === true,
    // Installing it downloads the whole app.
    serviceWorkers: options.serviceWorker === true ? 'allow' : 'block',
  })
  // Otherwise each visit would copy every plan of the file's committee in the background.
  await context.addInitScript(() =>
    Reflect.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  )
  await prepareContext(context)
  return context
}

/** Like `route.fetch`, which runs in Node and so cannot resolve the name that the browser used. */
export async function fetchRouted(route: Route): Promise<APIResponse> {
  const url = new URL(route.request().url())
  url.hostname = '127.0.0.1'
  return route.fetch({ url: url.href, headers: await route.request().allHeaders() })
}

/** Replaces the context's session cookie with this person's. */
export async function signIn(
  context: BrowserContext,
  person: Person,
  url = person.server.origin,
): Promise<void> {
  const [name = '', value = ''] = person.cookie.split('=')
  await context.clearCookies()
  await context.addCookies([{ name, value, url, httpOnly: true, sameSite: 'Lax' }])
}

/** A new context in which this person is signed in. */
export async function contextOf(
  browser: Browser,
  person: Person,
  options: ContextOptions = {},
): Promise<BrowserContext> {
  const context = await newContext(browser, options)
  await signIn(context, person)
  return context
}

/** Opens a plan in a new page and waits until it is saved. Journeys use `fullStack` instead. */
export async function openPlanPage(context: BrowserContext, person: Person, plan: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(`${person.server.origin}/plan/${plan}`)
  await page.locator('.tiptap').waitFor()
  await page.getByText('已保存').first().waitFor()
  return page
}
