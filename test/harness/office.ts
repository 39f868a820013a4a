/** An office's server on plain http under a name that browsers do not treat as secure, and a browser that restarts. */
import { execFileSync } from 'node:child_process'
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { chromium, type Page, type Request } from 'playwright-core'
import { expect, onTestFinished } from 'vitest'
import type { Release } from '#shared/wire/release.ts'
import { findProgram } from '../system.ts'
import { CHROMIUM, JOURNEY_SWITCHES, prepareContext, SWITCHES } from './browser.ts'
import { freePort } from './daemon.ts'
import { Device } from './device.ts'
import { program, source } from './programs.ts'
import { Server } from './relayProcess.ts'
import { tempFolder } from './tempFolder.ts'

export const WECHAT =
  'Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 Chrome/122.0.0.0 MicroMessenger/7.0.20'

const read = (file: string): string => readFileSync(source(join('dist', file)), 'utf8')

export class OfficeServer extends Server {
  constructor(host: string, port: number, environment: Record<string, string> = {}) {
    super({ GONGNI_URL: `http://${host}:${port}`, ...environment }, port)
  }

  /** Stops, copies its data folder as for a move, and starts again. Returns the copy. */
  async copyData(): Promise<string> {
    const copy = tempFolder()
    await this.stop()
    cpSync(this.data, copy, { recursive: true })
    await this.start()
    return copy
  }

  /** From its next start, it serves a release in which every asset has another name. Returns that release. */
  upgrade(): Release {
    const dist = tempFolder()
    const { name, assets } = JSON.parse(read('release.json')) as Release
    const names = [name, ...assets.map((path) => basename(path))]
    const rename = (text: string): string =>
      names.reduce((renamed, old) => renamed.replaceAll(old, `${basename(dist)}-${old}`), text)
    mkdirSync(join(dist, 'assets'))
    for (const file of ['index.html', 'release.json', ...assets])
      writeFileSync(join(dist, rename(file)), rename(read(file)))
    this.environment['TEST_DIST'] = dist
    const hook = source('test/fixtures/otherDist.mjs')
    this.command = [process.execPath, '--import', hook, program('server/main.ts')]
    return JSON.parse(rename(read('release.json'))) as Release
  }
}

export async function startOffice(host: string, environment?: Record<string, string>): Promise<OfficeServer> {
  const server = new OfficeServer(host, await freePort(), environment)
  onTestFinished(() => server.remove())
  return server.start()
}

/** Makes a browser that starts in `home` trust this authority. */
export function trust(home: string, certificate: Buffer): void {
  const [certutil, folder] = [findProgram('certutil'), join(home, '.pki/nssdb')]
  mkdirSync(folder, { recursive: true })
  execFileSync(certutil, ['-d', `sql:${folder}`, '-N', '--empty-password'])
  execFileSync(certutil, ['-d', `sql:${folder}`, '-A', '-n', 'gongni', '-t', 'C,,'], { input: certificate })
}

type BrowserOptions = Parameters<typeof chromium.launchPersistentContext>[1]

/** A browser whose profile and trusted authorities are in `home`. */
export async function startBrowser(home: string, origin: string, options?: BrowserOptions): Promise<Device> {
  const context = await chromium.launchPersistentContext(join(home, 'profile'), {
    executablePath: CHROMIUM,
    args: [...SWITCHES, ...JOURNEY_SWITCHES],
    env: { ...process.env, HOME: home, XDG_DATA_HOME: join(home, 'data') },
    locale: 'zh-CN',
    reducedMotion: 'reduce',
    ...options,
  })
  onTestFinished(() => context.close())
  await prepareContext(context)
  return new Device(await context.newPage(), origin)
}

/** Waits until the page has checked the last address of this plan, or of Home, and then stopped asking. */
export async function primed({ page }: Device, plan?: string): Promise<void> {
  await page.waitForFunction(
    (path) => {
      const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
      const idleMs = performance.now() - Math.max(...requests.map(({ responseEnd }) => responseEnd))
      return requests.some(({ name }) => name.endsWith(path)) && idleMs > 500
    },
    `/${plan === undefined ? 'join' : `plan/${plan}`}?from=groupmessage`,
    { polling: 100 },
  )
}

const QUIET_MS = 500

/**
 * Returns a function that closes the page's browser once no page or asset is being requested. Chromium drops the cache
 * entry of a request that it cancels by quitting, also while it retries one that has failed.
 */
export function closerOf(page: Page): () => Promise<void> {
  const pending = new Set<Request>()
  let lastEnd = performance.now()
  const end = (request: Request): void => {
    if (pending.delete(request)) lastEnd = performance.now()
  }
  page.on('request', (request) => {
    if (!request.url().includes('/api/')) pending.add(request)
  })
  page.on('response', (response) => end(response.request()))
  page.on('requestfailed', end)
  // The requests of a document that was replaced or closed may never be reported as ended.
  page.on('close', () => pending.forEach(end))
  page.on('domcontentloaded', () => pending.forEach(end))
  return async () => {
    await expect.poll(() => pending.size === 0 && performance.now() - lastEnd > QUIET_MS).toBe(true)
    await page.context().close()
  }
}

/** An init script that puts the page's clock ahead, and lets it run. */
export function shiftClock(ms: number): void {
  const { now } = Date
  Date.now = () => now() + ms
}

/** Deletes a path's entries from the HTTP cache of a closed browser. An entry's file starts with its URL. */
export function evict(home: string, path: string): void {
  const entries = globSync(join(home, '**/Cache_Data/*')).filter(
    (file) => statSync(file).isFile() && readFileSync(file).subarray(0, 300).includes(path),
  )
  if (entries.length === 0) throw new Error(`${path} is not in the cache`)
  for (const file of entries) rmSync(file)
}
