/** The fixture of full-stack tests: a committee on the shared server, and browsers for its people. */
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, inject } from 'vitest'
import { inviteFirstChair } from '../../server/people/invitations.ts'
import { type ContextOptions, launch, newContext, signIn } from './browser.ts'
import { withStore } from './testServer.ts'
import { type PageOptions, PagePool } from './pagePool.ts'
import { enter, type Person, Server } from './relayProcess.ts'
import { SharedServer } from './sharedServer.ts'

export type InBrowser = {
  server: Server
  browser: Browser
  /** 周主席 */
  chair: Person
  /** 李老师 */
  member: Person
  /** 王代表 */
  delegate: Person
  /** A pooled page, for this person or signed out. The app is installed, so it also starts offline. */
  pageFor: (person: Person | null, options?: PageOptions) => Promise<Page>
  /** A pooled page of a phone's size, at this path. */
  visit: (path: string, person?: Person | null) => Promise<Page>
  /** A pooled page with the plan open and saved. */
  open: (person: Person, plan: string, width?: number) => Promise<Page>
  /** A new context, closed after the test. It is slow: use it for first visits and for what the pool cannot undo. */
  contextFor: (person: Person | null, options?: ContextOptions) => Promise<BrowserContext>
}

const sharedServer = new SharedServer(inject('sharedServer'))
/** One Chromium for all files of a worker. It exits with the worker. */
const browser = await launch()
const pool = new PagePool(browser, sharedServer.url)

/** Adds a committee to a running server and returns its chair. */
export async function addCommittee(
  server: Server,
  { name = '青杨路小学工会委员会', chair = '周主席', isFederation = false } = {},
): Promise<Person> {
  const token = await withStore(server, async (store) => {
    const committee = await store.committees.create(name, Date.now())
    if (isFederation) await store.federations.add(committee)
    return inviteFirstChair(store, committee, Date.now())
  })
  return enter(server, '/join', { token, name: chair })
}

const pageFor: InBrowser['pageFor'] = async (person, options = {}) => {
  const page = await pool.acquire(options)
  if (person !== null) await signIn(page.context(), person)
  return page
}

/** Call once per file. Only tests that stop the server need `ownServer`; they cannot use pooled pages. */
export async function inBrowser({ ownServer = false, kept = false } = {}): Promise<InBrowser> {
  const server = ownServer ? await new Server().start() : sharedServer
  const contexts: BrowserContext[] = []
  afterEach(async ({ task }) => {
    for (const context of contexts.splice(0)) await context.close()
    await (task.result?.state === 'fail' ? pool.discardAll() : pool.releaseAll())
  })
  if (ownServer) afterAll(() => server.remove())
  const chair = await addCommittee(server)

  return {
    server,
    browser,
    chair,
    member: await chair.bring('member', '李老师'),
    delegate: await chair.bring('delegate', '王代表'),
    pageFor,
    visit: async (path, person = null) => {
      const page = await pageFor(person, { width: 390, height: 844 })
      await page.goto(`${server.url}${path}`)
      return page
    },
    open: async (person, plan, width = 1440) => {
      const page = await pageFor(person, { width })
      await page.goto(`${server.url}/plan/${plan}`)
      await page.locator('.tiptap').waitFor()
      await page.locator('.save-chip[data-kind=saved]').waitFor({ state: 'attached' })
      return page
    },
    contextFor: async (person, options = {}) => {
      const context = await newContext(browser, { kept, ...options })
      contexts.push(context)
      if (person !== null) await signIn(context, person)
      return context
    },
  }
}
