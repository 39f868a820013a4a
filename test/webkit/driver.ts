/** Runs WebKitGTK on a virtual screen, with a profile on disk. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { tempFolder } from '../harness/tempFolder.ts'
import { findProgram, hasProgram } from '../system.ts'
import { BrowserProcess, readIfThere } from './browserProcess.ts'
import { WebKitWindow } from './window.ts'

export const hasWebKit = hasProgram('webkit') && hasProgram('pygobject') && hasProgram('xvfb')

/** This is 127.0.0.1, written so that WebKit does not treat it as secure. */
export const INSECURE_HOST = '[::ffff:7f00:1]'

export type WebKit = {
  /** Runs the browser, each time with the same profile. */
  start: () => WebKitWindow
  /** Waits until these addresses are in the cache on disk, which WebKit writes with a delay. */
  cached: (addresses: readonly string[]) => Promise<void>
  /** Waits until the app in this window has primed these pages, and a restarted browser can navigate to them. */
  primed: (window: WebKitWindow, pages: readonly string[]) => Promise<void>
}

/** The addresses that frames have loaded. Runs in the page. */
const framedPages = (): string[] =>
  (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
    .filter(({ initiatorType }) => initiatorType === 'iframe')
    .map(({ name }) => name)

/** Puts a new entry in the cache, and returns its address. Runs in the page. */
async function cacheMarker(): Promise<string> {
  const response = await fetch(`/?marker=${Date.now()}`)
  await response.text()
  return response.url
}

/** Starts a virtual screen, and returns its display. */
async function startScreen(): Promise<string> {
  // Without `-noreset`, the screen refuses connections for a moment after each browser has quit.
  const screen = spawn(findProgram('xvfb'), ['-displayfd', '1', '-noreset', '-screen', '0', '1280x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  onTestFinished(() => void screen.kill())
  const [number] = await once(screen.stdout, 'data')
  return `:${String(number).trim()}`
}

export async function startWebKit(): Promise<WebKit> {
  const [home, display] = [tempFolder(), await startScreen()]
  const uncached = (addresses: readonly string[]): string[] => {
    // An entry starts with its key, in which this byte follows the address.
    const keys = globSync(join(home, 'cache/**/Resource/*')).map((file) => readIfThere(file).slice(0, 400))
    return addresses.filter((address) => !keys.some((key) => key.includes(`${address}\u00FF`)))
  }
  const cached = (addresses: readonly string[]): Promise<void> =>
    expect.poll(() => uncached(addresses), { interval: 500 }).toEqual([])
  return {
    start: () => new WebKitWindow(new BrowserProcess(home, display)),
    cached,
    async primed(window, pages) {
      await expect.poll(() => window.evaluate(framedPages)).toEqual(expect.arrayContaining([...pages]))
      // A page's entry on disk may still be the one from `fetch`, which a navigation cannot use. WebKit writes
      // entries in order, so the frames' entries are on disk once a later one is.
      await cached([...pages, await window.evaluate(cacheMarker)])
    },
  }
}
