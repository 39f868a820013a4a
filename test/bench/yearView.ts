/** The year view in Chromium and its calendar feed, for an adopted plan of 100 and 1,000 items. */
import type { Page } from 'playwright-core'
import { calendarApi } from '#shared/plugins/year/routes/calendars.ts'
import { adopt } from '../harness/adoption.ts'
import { contextOf, launch } from '../harness/browser.ts'
import { foundCommittee, Server } from '../harness/relayProcess.ts'
import { crowdedYear } from '../harness/yearView.ts'
import { quantile } from './figures.ts'
import { sized } from './quick.ts'

const [SMALL, LARGE] = [sized(100, 6), sized(1_000, 12)]
const RUNS = sized(5, 1)

/** Median milliseconds. `prepare` is not timed. */
async function measure(action: () => Promise<unknown>, prepare?: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let run = 0; run < RUNS; run++) {
    await prepare?.()
    const start = performance.now()
    await action()
    times.push(performance.now() - start)
  }
  return quantile(times, 0.5)
}

/** Resolves after the next paint. */
const toggleMine = (page: Page): Promise<unknown> =>
  page.evaluate(() => {
    document.querySelector<HTMLElement>('.year-toolbar [aria-pressed]')?.click()
    return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
  })

export async function yearView(): Promise<void> {
  const server = await new Server().start()
  const browser = await launch()
  try {
    const chair = await foundCommittee(server)
    const page = await (await contextOf(browser, await chair.bring('member', '李老师'))).newPage()
    const run = async (count: number): Promise<Record<string, number>> => {
      const plan = await chair.createPlan(crowdedYear(count))
      await adopt(chair, plan)
      const created = await chair.request('POST', `/plans/${plan}/calendar`)
      const { url } = calendarApi.create.response.parse(await created.json())
      const headers = { 'if-none-match': (await fetch(url, { method: 'HEAD' })).headers.get('etag') ?? '' }
      return {
        feed: await measure(async () => (await fetch(url)).text()),
        'feed, unchanged': await measure(() => fetch(url, { headers })),
        'open the page': await measure(async () => {
          await page.goto(`${server.url}/plan/${plan}/year`)
          await page.waitForFunction(() => document.querySelector('.year-entry'))
        }),
        'clear a filter': await measure(
          () => toggleMine(page),
          () => toggleMine(page),
        ),
        'print to PDF': await measure(() => page.pdf()),
      }
    }
    const [small, large] = [await run(SMALL), await run(LARGE)]
    for (const [name, time] of Object.entries(large)) {
      const base = small[name] ?? Number.NaN
      console.log(
        `${name}: ${base.toFixed(0)} ms at ${SMALL}, ${time.toFixed(0)} ms at ${LARGE.toLocaleString('en')} (×${(time / base).toFixed(1)})`,
      )
    }
  } finally {
    await browser.close()
    await server.remove()
  }
}
