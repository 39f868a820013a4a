import type { Page } from 'playwright-core'
import { vi } from 'vitest'

/**
 * Advances the pages' fake clocks (`page.clock.install()`) until the condition holds. The steps are small so that
 * real network replies arrive before the page's timeouts do.
 */
export async function fastForwardUntil(pages: Page[], condition: () => Promise<boolean>): Promise<void> {
  await vi.waitUntil(
    async () => {
      await Promise.all(pages.map((page) => page.clock.fastForward(400)))
      return condition()
    },
    { interval: 100, timeout: 60_000 },
  )
}
