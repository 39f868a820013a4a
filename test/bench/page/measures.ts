/**
 * A page is editable once it has taken a key, which must reach the server. CPU is all main-thread time during typing
 * and the second after it, with the panels closed. Keys are 120 ms apart, and words are inserted whole.
 */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Editor } from '@tiptap/core'
import type { BrowserContext, CDPSession, Page } from 'playwright-core'
import type * as Y from 'yjs'
import { pause, sized } from '../quick.ts'

type EditorElement = HTMLElement & { editor: Editor }

const EDITABLE = '.tiptap[contenteditable="true"]'

/** A slow phone line: 150 ms and 1.6 Mbit/s. */
const SLOW_LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
/** Long enough for prefetching and deferred renders to end. */
export const SETTLE_MS = 3_000
/** A settled page only polls and blinks its cursor. */
const MAX_IDLE_CPU_MS = 100
const VISIT_TIMEOUT_MS = 60_000
const WARM_UP_STROKES = sized(10, 1)
/** The measurement runs on for this long, so that work deferred until the pause counts too. */
const PAUSE_MS = 1_000

/** How someone types. Each stroke enters one `mark`, by which the strokes are counted afterwards. */
export type Rhythm = {
  strokes: number
  intervalMs: number
  mark: string
  strike: (page: Page) => Promise<void>
}

export const KEY_BY_KEY: Rhythm = {
  strokes: sized(50, 2),
  intervalMs: 120,
  mark: 'x',
  strike: (page) => page.keyboard.press('x'),
}
/** As an input method commits them. The pause after each word is long enough for the plan to be read again. */
export const WORD_BY_WORD: Rhythm = {
  strokes: sized(20, 1),
  intervalMs: 600,
  mark: '同心',
  strike: (page) => page.keyboard.insertText('同心'),
}

/** So far apart that work deferred for up to a second is done after each word. */
export const SLOW_WORDS: Rhythm = { ...WORD_BY_WORD, strokes: sized(10, 1), intervalMs: 1_500 }

export type Visit = { readableMs: number; editableMs: number; cpuMs: number; requests: number; kB: number }

/** What a visit types, as early as it can. */
export const FIRST_KEY = '§'

/** Runs in the page. Types a key once the editor is painted, and marks the moment that its Yjs document has it. */
function typeAtOnce([selector, text, key]: readonly [string, string, string]): void {
  const strike = ({ editor }: EditorElement): void => {
    const collaboration = editor.extensionManager.extensions.find(({ name }) => name === 'collaboration')
    const options = collaboration?.options as { fragment: Y.XmlFragment | null; document: Y.Doc | null }
    const doc = options.fragment?.doc ?? options.document
    doc?.once('update', () => {
      performance.mark('editable')
      console.timeStamp('editable')
    })
    editor.view.focus()
    document.execCommand('insertText', false, key)
  }
  let isReadable = false
  new MutationObserver((_changes, observer) => {
    if (!isReadable && document.body?.textContent.includes(text)) {
      isReadable = true
      performance.mark('readable')
    }
    const element = document.querySelector<EditorElement>(selector)
    if (!element?.textContent.includes(text)) return
    observer.disconnect()
    requestAnimationFrame(() => setTimeout(() => strike(element)))
  }).observe(document, { childList: true, subtree: true, attributes: true })
}

/** Opens a page on the slow line. It is editable when it has taken a key; requests count if they ended before that. */
export async function measureVisit(
  context: BrowserContext,
  url: string,
  words: string,
  isSaved: () => Promise<boolean>,
): Promise<Visit> {
  await using page = await context.newPage()
  const cdp = await context.newCDPSession(page)
  await cdp.send('Network.enable')
  await cdp.send('Network.emulateNetworkConditions', SLOW_LINE)
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.addInitScript(typeAtOnce, [EDITABLE, words, FIRST_KEY] as const)
  let sockets = 0
  page.on('websocket', () => (sockets += 1))
  // `console.timeStamp` sends the metrics of its moment.
  const stamped = new Promise<Metrics>((resolve) =>
    cdp.on('Performance.metrics', ({ title, metrics }) => title === 'editable' && resolve(metrics)),
  )
  await page.goto(url)
  const cpuMs =
    valueOf(await Promise.race([stamped, sleep(VISIT_TIMEOUT_MS, [], { ref: false })]), 'TaskDuration') * 1000
  const socketsBefore = sockets
  // The next visit finds the whole app in the cache.
  await cdp.send('Network.emulateNetworkConditions', { ...SLOW_LINE, downloadThroughput: -1, latency: 0 })
  await pause(SETTLE_MS, isSaved)
  const { requests, ...visit } = await page.evaluate(() => {
    const [readableMs = 0, editableMs = 0] = ['readable', 'editable'].map(
      (name) => performance.getEntriesByName(name)[0]?.startTime,
    )
    const entries = performance
      .getEntries()
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .filter(({ responseEnd }) => responseEnd < editableMs)
    const bytes = entries.reduce((sum, { transferSize }) => sum + transferSize, 0)
    return { readableMs, editableMs, requests: entries.length, kB: bytes / 1000 }
  })
  return { ...visit, cpuMs, requests: requests + socketsBefore }
}

type Metrics = readonly { name: string; value: number }[]

const valueOf = (metrics: Metrics, name: string): number =>
  metrics.find((one) => one.name === name)?.value ?? assert.fail(`no metric ${name}`)

const metric = async (cdp: CDPSession, name: string): Promise<number> =>
  valueOf((await cdp.send('Performance.getMetrics')).metrics, name)

/** All main-thread CPU time during `work`, by the thread's own clock. A locator's search would count too. */
export async function cpuMsOf(cdp: CDPSession, work: () => Promise<void>): Promise<number> {
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  const before = await metric(cdp, 'TaskDuration')
  await work()
  return ((await metric(cdp, 'TaskDuration')) - before) * 1000
}

/** Waits until the page has nothing more to do. A long plan prefetches later, and that work is done only once. */
async function settle(page: Page): Promise<void> {
  const cdp = await page.context().newCDPSession(page)
  let cpuMs = Infinity
  while (cpuMs > sized(MAX_IDLE_CPU_MS, Infinity)) cpuMs = await cpuMsOf(cdp, () => pause(SETTLE_MS))
  // Opening leaves garbage, whose collection would fall among the strokes of some rounds and not of others.
  await cdp.send('HeapProfiler.collectGarbage')
  await cdp.detach()
}

/** Opens a page, and puts the cursor in a paragraph near the top. */
export async function openForTyping(context: BrowserContext, url: string, rhythm: Rhythm): Promise<Page> {
  const page = await context.newPage()
  await page.goto(url)
  // At its first words: a click on a chip would open the correction form.
  await page
    .locator(`${EDITABLE} > p`)
    .nth(2)
    .click({ position: { x: 60, y: 10 } })
  await settle(page)
  await type(page, {
    ...rhythm,
    strokes: WARM_UP_STROKES,
    intervalMs: Math.min(rhythm.intervalMs, WORD_BY_WORD.intervalMs),
  })
  return page
}

export async function type(page: Page, { strokes, intervalMs, strike }: Rhythm): Promise<void> {
  for (let stroke = 0; stroke < strokes; stroke++) await Promise.all([strike(page), sleep(intervalMs)])
  await pause(PAUSE_MS)
}

/** A mouse wheel that is turned steadily, through most of 200 blocks. */
export const WHEEL = { notches: sized(60, 2), pixels: 100, intervalMs: 80 }

/** The CPU time per notch of the wheel, with the pointer over the text. */
export async function measureScrolling(page: Page): Promise<number> {
  const cdp = await page.context().newCDPSession(page)
  const cpuMs = await cpuMsOf(cdp, async () => {
    for (let notch = 0; notch < WHEEL.notches; notch++)
      await Promise.all([page.mouse.wheel(0, WHEEL.pixels), sleep(WHEEL.intervalMs)])
    await pause(PAUSE_MS)
  })
  await page.waitForFunction(() => document.querySelector('main')?.scrollTop)
  await cdp.detach()
  return cpuMs / WHEEL.notches
}

export type Typing = { cpuMsPerStroke: number; heapMB: number }

/** The CPU time per stroke, and then the live JavaScript heap. */
export async function measureTyping(page: Page, rhythm: Rhythm): Promise<Typing> {
  const cdp = await page.context().newCDPSession(page)
  const countTyped = (): Promise<number> =>
    page.evaluate(
      ([selector, mark]) => document.querySelector(selector)?.textContent.split(mark).length ?? 0,
      [EDITABLE, rhythm.mark] as const,
    )
  const typedBefore = await countTyped()
  const cpuMs = await cpuMsOf(cdp, () => type(page, rhythm))
  assert.equal((await countTyped()) - typedBefore, rhythm.strokes, 'strokes were lost')
  await cdp.send('HeapProfiler.collectGarbage')
  const heapMB = (await metric(cdp, 'JSHeapUsedSize')) / 1e6
  await cdp.detach()
  return { cpuMsPerStroke: cpuMs / rhythm.strokes, heapMB }
}
