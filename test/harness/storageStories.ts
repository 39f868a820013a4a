/** The 20, 25, 30 story under each storage fault, for any browser. */
import { expect, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { behindLink } from './behindLink.ts'
import { colleagueWrites30, expectConflictOnServer, STORY_PLAN } from './conflictStory.ts'
import type { Proxy } from './proxy.ts'
import type { Person } from './relayProcess.ts'
import type { StorageFault } from './storageFault.ts'
import { textFor } from './testServer.ts'

/** A member's browser, with one tab on the plan. */
export type StoryBrowser = {
  /** Closes the tab, and opens the plan in a new one. */
  visit: (fault?: StorageFault) => Promise<void>
  /** Leaves the plan. */
  leave: () => Promise<void>
  /** Waits until the browser's cache has the app's files. */
  cached: () => Promise<void>
  evaluate: <T>(work: () => T) => Promise<T>
  /** Waits until the save status matches. */
  says: (status: RegExp) => Promise<void>
  /** Replaces the text that follows a prefix. */
  replace: (prefix: string, text: string, replacement: string) => Promise<void>
  /** Waits for an alert with these words. */
  warns: (words: string) => Promise<void>
  press: (button: string) => Promise<void>
  /** Expects 30 in the text, and 25 beside it in the conflict's dialog. */
  showsConflict: () => Promise<void>
}

export type Office = { chair: Person; plan: PlanId; origin: string }

type MidSessionFault<Browser> = {
  name: string
  strike: (browser: Browser, office: Office) => Promise<unknown>
  /** Whether later writes fail too, so that the page must warn. */
  isLasting: boolean
}

type Setup<Browser extends StoryBrowser> = {
  /** A name for this machine that the browser does not treat as secure. */
  host: string
  /** Returns a browser in which a member is signed in. */
  signIn: (office: Office) => Promise<Browser>
  /** The faults that can strike an open page in this browser. */
  midSession: readonly MidSessionFault<Browser>[]
}

type Story<Browser = StoryBrowser> = Office & { link: Proxy; browser: Browser }

const [SAVED, STORED] = [/^已保存$/u, /^离线·待同步 1 处$/u]

const write25 = ({ browser }: Story): Promise<void> => browser.replace('组织2', '0', '5')
const typeMore = ({ browser }: Story): Promise<void> => browser.replace('服务', '', '全体')

async function store25(story: Story): Promise<void> {
  await write25(story)
  await story.browser.says(STORED)
}

async function colleagueWritesAndLinkReturns({ chair, plan, link }: Story): Promise<void> {
  await colleagueWrites30(chair, plan)
  link.cutAt = Infinity
}

async function expectConflict({ chair, plan, browser }: Story): Promise<void> {
  await expectConflictOnServer(chair, plan)
  await browser.says(SAVED)
  await browser.showsConflict()
}

/** Also expects the words of `typeMore`. */
async function expectMerge(story: Story): Promise<void> {
  await colleagueWritesAndLinkReturns(story)
  await story.browser.evaluate(() => dispatchEvent(new Event('online')))
  await expectConflict(story)
  expect(await textFor(story.chair, story.plan)).toContain('服务全体职工')
}

export function testStorageFaults<Browser extends StoryBrowser>({
  host,
  signIn,
  midSession,
}: Setup<Browser>): void {
  /** The member has the plan open, and her link is cut. */
  async function cutOff(fault?: StorageFault): Promise<Story<Browser>> {
    const { link, origin, chair } = await behindLink(host)
    const office = { chair, origin, plan: await chair.createPlan(STORY_PLAN) }
    const browser = await signIn(office)
    await browser.visit(fault)
    await browser.says(SAVED)
    await browser.cached()
    link.cut()
    link.dropSockets()
    await browser.says(/离线/u)
    return { ...office, link, browser }
  }

  /** She closes her tab with 25 unsynced, and meets the fault on her next visit. */
  async function nextVisit(fault: StorageFault): Promise<Story> {
    const story = await cutOff()
    await store25(story)
    await story.browser.leave()
    await colleagueWritesAndLinkReturns(story)
    await story.browser.visit(fault)
    return story
  }

  test('[soak][L7] a store that takes seven seconds to open is waited for', async () => {
    const story = await nextVisit('slow open')
    await expect.poll(() => story.browser.evaluate(() => globalThis.storageFault.hasWaited)).toBe(true)
    await story.browser.says(SAVED)
    // A page that had given up on its store would now write the server's text over the merge's base.
    await typeMore(story)
    await expect.poll(() => textFor(story.chair, story.plan)).toContain('服务全体职工')
    await story.browser.says(SAVED)
    await story.browser.visit()
    await expectConflict(story)
  })

  test('[L7] a store that fails to open is reported, and tried again', async () => {
    const story = await nextVisit('failed open')
    await story.browser.warns('读不出')
    await story.browser.evaluate(() => globalThis.storageFault.repair())
    await expectConflict(story)
  })

  test('[soak][L7] working online without the store leaves its edits to be merged on the next visit', async () => {
    const story = await nextVisit('failed open')
    await story.browser.press('不存本机，联网继续')
    await story.browser.says(SAVED)
    await typeMore(story)
    await expect.poll(() => textFor(story.chair, story.plan)).toContain('服务全体职工')
    await story.browser.visit()
    await expectConflict(story)
  })

  test('[soak][L7] without IndexedDB, edits made during a cut are merged from memory', async () => {
    const story = await cutOff('no IndexedDB')
    await write25(story)
    await typeMore(story)
    await story.browser.says(/请勿关闭/u)
    await expectMerge(story)
  })

  for (const { name, strike, isLasting } of midSession) {
    test(`[L7] 25 is stored, and then ${name}`, async () => {
      const story = await cutOff()
      await store25(story)
      await strike(story.browser, story)
      await typeMore(story)
      if (isLasting) await story.browser.warns('保存副本')
      await expectMerge(story)
    })

    test(`[soak][L7] ${name}, and then 25 is typed`, async () => {
      const story = await cutOff()
      await strike(story.browser, story)
      await write25(story)
      await typeMore(story)
      if (isLasting) await story.browser.warns('保存副本')
      await expectMerge(story)
    })
  }
}
