/** A plan in force with ten reports per item: the computation in Node, and the progress page in Chromium. Then the binder. */
import assert from 'node:assert/strict'
import type { Browser, Locator, Page } from 'playwright-core'
import * as Y from 'yjs'
import { loadBaseline } from '../../server/plugins/year/progress/loadProgress.ts'
import { planScope } from '../../server/store/record/journal.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { doneAsPlanned } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { adopt } from '../harness/adoption.ts'
import { contextOf, launch } from '../harness/browser.ts'
import { beside } from '../harness/testServer.ts'
import { eventId, reported, userId, versionOf, workKeys } from '../harness/progress.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { binderByLink } from './binder.ts'
import { type Figures, quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const [SMALL, LARGE] = [sized(100, 6), sized(1_000, 12)]
const REPORTS_PER_ITEM = sized(10, 2)
const RUNS = sized(5, 1)
/** Linear work measures around ×10, give or take noise and cache misses; quadratic work around ×100. */
const MAX_GROWTH = (2 * LARGE) / SMALL

function planText(items: number): string {
  const tasks = Array.from(
    { length: items },
    (_, index) => `举办${String.fromCodePoint(0x9c_00 + index)}组读书会`,
  )
  const months = Map.groupBy(tasks, (_, index) => (index % 12) + 1)
  const schedule = [...months].flatMap(([month, own]) => [
    `${month}月份：`,
    ...own.map((task, at) => `${at + 1}、${task}`),
  ])
  return ['2024年工会工作计划', '一、工作目标', '1、培训职工5000人次。', '二、月程安排', ...schedule].join(
    '\n',
  )
}

/** One item in ten stays under way. */
const reportsOn = (baseline: Baseline) =>
  workKeys(baseline, '').flatMap((work, item) =>
    Array.from({ length: REPORTS_PER_ITEM }, (_, index) =>
      reported({
        work,
        date: `${baseline.items[item]?.occurrences[0]?.span?.first.slice(0, 8)}1${index}`,
        status: index === REPORTS_PER_ITEM - 1 && item % 10 > 0 ? 'done' : 'under-way',
        note: `${item + index}人参加`,
        goal: baseline.goals[0]?.key,
        value: 1,
        spent: 12.5,
      }),
    ),
  )

async function elapsed(task: () => unknown): Promise<number> {
  const start = performance.now()
  await task()
  return performance.now() - start
}

async function median(task: () => unknown): Promise<number> {
  const times: number[] = []
  for (let run = 0; run < RUNS; run++) times.push(await elapsed(task))
  return quantile(times, 0.5)
}

/** From a click to the first painted frame in which `selector` is present, or absent. */
const clickTime = (target: Locator, selector: string, isPresent = true): Promise<number> =>
  target.evaluate(
    async (element: HTMLElement, wanted) => {
      const start = performance.now()
      element.click()
      do {
        if (performance.now() - start > 30_000) throw new Error(`timed out on ${wanted.selector}`)
        await new Promise(requestAnimationFrame)
      } while ((document.querySelector(wanted.selector) !== null) !== wanted.isPresent)
      await new Promise((resolve) => setTimeout(resolve))
      return performance.now() - start
    },
    { selector, isPresent },
  )

/** The first visit downloads the app and the journal. Later ones find both on the device. */
async function openPage(page: Page, url: string, state: string): Promise<Figures> {
  const open = async (): Promise<void> => {
    await page.goto(url)
    await page.waitForFunction(() => document.querySelector('.tracked'))
  }
  return {
    [`open the page, ${state}: first visit (one run)`]: await elapsed(open),
    [`open the page, ${state}: later visits`]: await median(open),
  }
}

async function measureCatchUp(page: Page, url: string): Promise<Figures> {
  const opening = await openPage(page, url, 'nothing reported')
  await page.getByRole('checkbox', { name: '全选', exact: true }).check()
  const tick = await clickTime(page.getByRole('button', { name: '记为按计划完成' }), '.tracked-notice')
  await page.locator('.progress-pending').waitFor({ state: 'detached' })
  return { ...opening, 'tick all on the page (one run)': tick }
}

async function measureReporting(page: Page, url: string): Promise<Figures> {
  const opening = await openPage(page, url, `${REPORTS_PER_ITEM} reports each`)
  const [opened, submitted, listed]: [number[], number[], number[]] = [[], [], []]
  for (let run = 0; run < RUNS; run++) {
    opened.push(await clickTime(page.locator('.tracked-main').nth(run), '.form-dialog'))
    await page.getByRole('radio', { name: '已完成' }).check()
    submitted.push(await clickTime(page.locator('.form-dialog .primary'), '.form-dialog', false))
    await page.locator('.progress-pending').waitFor({ state: 'detached' })
    await page.locator('.progress-cards button', { hasText: '经费' }).click()
    listed.push(await clickTime(page.locator('.progress-cards button').first(), '.tracked'))
  }
  return {
    ...opening,
    'open the report form': quantile(opened, 0.5),
    'submit a report': quantile(submitted, 0.5),
    'show the list': quantile(listed, 0.5),
  }
}

const stamped = (bodies: readonly ProgressEvent[], author: UserId) =>
  bodies.map((body, index) => ({ id: eventId(index), author, at: Date.now(), body }))

async function measureRules(items: number): Promise<Figures> {
  const version = versionOf(planText(items))
  const baseline = buildBaseline(version)
  const events = stamped(reportsOn(baseline), userId(0))
  const { progress } = reduce(INITIAL_STATE, events)
  const unreported = rollUp(baseline, INITIAL_STATE.progress, [])
  const ticks = unreported.rows.map((row) => ({ row }))
  return {
    'build the baseline': await median(() => buildBaseline(version)),
    'replay the reports': await median(() => reduce(INITIAL_STATE, events)),
    'roll up': await median(() => rollUp(baseline, progress, [])),
    'tick all, up to the new roll-up': await median(() => {
      const ticked = stamped(doneAsPlanned(unreported, ticks, '2024-12-31'), userId(0))
      assert.equal(rollUp(baseline, reduce(INITIAL_STATE, ticked).progress, []).counts.done, items)
    }),
    'summary, from the record to a Yjs document': await median(() => {
      const { front, blocks } = draftSummary(rollUp(baseline, progress, []), 'year-end', '2024-12-31')
      writeBlocks(new Y.Doc(), front, blocks)
    }),
  }
}

async function reportOnAll(chair: Person, plan: PlanId): Promise<void> {
  await beside(chair.server, async (db) => {
    const store = storeOn(db)
    const baseline = await loadBaseline(store, plan)
    assert(baseline)
    await store.transaction(async () => {
      for (const event of stamped(reportsOn(baseline), chair.me.user.id))
        await store.journal.append(planScope(plan), event)
    })
  })
}

async function measure(browser: Browser, chair: Person, items: number): Promise<Figures> {
  const figures = await measureRules(items)
  for (const measurePage of [measureCatchUp, measureReporting]) {
    const plan = await chair.createPlan(planText(items))
    await adopt(chair, plan)
    if (measurePage === measureReporting) await reportOnAll(chair, plan)
    const page = await (await contextOf(browser, chair)).newPage()
    Object.assign(figures, await measurePage(page, `${chair.server.url}/plan/${plan}/progress`))
    await page.context().close()
  }
  return figures
}

export async function year(): Promise<void> {
  const [server, browser] = [new Server(), await launch()]
  try {
    await server.start()
    const chair = await foundCommittee(server)
    // Warms up the compiler, which would otherwise flatter the ratios.
    await measureRules(SMALL)
    const [small, large] = [await measure(browser, chair, SMALL), await measure(browser, chair, LARGE)]
    console.log(`${SMALL} items → ${LARGE} items, ${REPORTS_PER_ITEM} reports each; median of ${RUNS} runs`)
    for (const [name, from] of Object.entries(small)) {
      const to = large[name] ?? Number.NaN
      const isWorse = breaksLimit(!(to / from <= MAX_GROWTH))
      if (isWorse) process.exitCode = 1
      console.log(
        `${name}: ${from.toFixed(1)} ms → ${to.toFixed(1)} ms; ×${(to / from).toFixed(1)}${isWorse ? ' (WORSE THAN LINEAR)' : ''}`,
      )
    }
  } finally {
    await browser.close()
    await server.remove()
  }
  await binderByLink()
}
