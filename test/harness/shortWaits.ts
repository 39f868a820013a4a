/** Cuts the waits in which a browser test does nothing. Benchmarks keep them. */
import type { BrowserContext, Page } from 'playwright-core'

/**
 * Runs in the page. These pauses exist for people's eyes and the server's load: before the status says 已保存, before a
 * dialog closes after copying, and between the chair's polls for requests. No timeout of the app has these lengths.
 */
function shortenPauses(): void {
  const shorter = new Map([
    [900, 50],
    [1_200, 300],
    [4_000, 500],
  ])
  const original = window.setTimeout
  const shortened = (handler: TimerHandler, ms = 0, ...rest: unknown[]): number =>
    original(handler, shorter.get(ms) ?? ms, ...rest)
  Object.assign(window, { setTimeout: shortened })
}

type Retry = (progress: unknown, ...rest: unknown[]) => Promise<unknown>
type ServerFrame = { retryWithProgressAndBackoff: Retry; retryWithProgressAndTimeouts: Retry }
type InProcess = { _connection: { toImpl: (frame: unknown) => object } }

/** Playwright looks for a missing element only twice a second after its first four tries, and has no option for it. */
function pollFaster(page: Page): void {
  const { _connection: connection } = page as unknown as InProcess
  const frame: ServerFrame = Object.getPrototypeOf(connection.toImpl(page.mainFrame()))
  frame.retryWithProgressAndBackoff = function (this: ServerFrame, progress, action) {
    return this.retryWithProgressAndTimeouts(progress, [20, 50, 100, 100, 150], action)
  }
}

export async function shortenWaits(context: BrowserContext): Promise<void> {
  if (process.env['VITEST'] === undefined) return
  context.once('page', pollFaster)
  await context.addInitScript(shortenPauses)
}
