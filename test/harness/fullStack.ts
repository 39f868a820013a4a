/**
 * The fixture of full-stack journeys: a committee on the shared server, and devices for its people.
 *
 *   const { chair, member, open } = await fullStack()   // once per file
 *   const phone = await open(member, await chair.createPlan(text), PHONE)
 *
 * Pages are on plain http under a name, so they are not a secure context and have no service worker.
 * A main journey ends by verifying, backing up and restoring the shared server's data.
 * A test that stops the server starts its own with `startTestServer`, and uses `newDevice`.
 */
import type { Browser, BrowserContext } from 'playwright-core'
import { afterAll, beforeEach, expect, inject, onTestFinished } from 'vitest'
import { inviteFirstChair } from '../../server/features/people/invitations.ts'
import { MAIN_JOURNEYS } from '../runner/sets.ts'
import { backupRoundTrip } from './backupRoundTrip.ts'
import { type ContextOptions, JOURNEY_SWITCHES, launch, newContext } from './browser.ts'
import { Device } from './device.ts'
import { diagnostics } from './diagnostics.ts'
import { type PageOptions, PagePool } from './pagePool.ts'
import { source } from './programs.ts'
import { enter, type Person } from './relayProcess.ts'
import { SharedServer } from './sharedServer.ts'
import { withStore } from './testServer.ts'

const server = new SharedServer(inject('sharedServer'))
let launched: Promise<Browser> | undefined
/** One Chromium for all files of a worker. It starts on first use, so files load without it, and exits with the worker. */
export const browser = (): Promise<Browser> => (launched ??= launch(JOURNEY_SWITCHES))
const pool = new PagePool(browser, server.origin)
const contexts: BrowserContext[] = []

/** Adds a committee to the shared server and returns its chair. */
export async function addCommittee({
  name = '青杨路小学工会委员会',
  chair = '周主席',
  isFederation = false,
} = {}): Promise<Person> {
  const token = await withStore(server, async (store) => {
    const committee = await store.committees.create(name, Date.now())
    if (isFederation) await store.federations.add(committee)
    return inviteFirstChair(store, committee, Date.now())
  })
  return enter(server, '/join', { token, name: chair })
}

/** Loads a path or URL in a pooled page, signed in as this person or not at all. */
async function visit(person: Person | null, address: string, options: PageOptions = {}): Promise<Device> {
  const device = new Device(await pool.acquire(options), server.origin)
  if (person !== null) await device.signInAs(person)
  return device.goto(address)
}

/** Opens a plan in a pooled page, and waits until it is saved. */
const open = async (person: Person, plan: string, options?: PageOptions): Promise<Device> =>
  (await visit(person, `/plan/${plan}`, options)).ready()

/** Returns a device's page to the pool before the test ends, so that the next visit needs no new one. */
const leave = ({ page }: Device): Promise<void> => pool.release(page)

/** A blank page in a new context. It is slow: use it for first visits and for what the pool cannot undo. */
async function newDevice(person: Person | null, options?: ContextOptions): Promise<Device> {
  const context = await newContext(await browser(), options)
  contexts.push(context)
  const { url, origin } = person?.server ?? server
  const device = new Device(await context.newPage(), options?.serviceWorker === true ? url : origin)
  if (person !== null) await device.signInAs(person)
  return device
}

const isMainJourney = (): boolean => MAIN_JOURNEYS.some((file) => source(file) === expect.getState().testPath)

export async function fullStack() {
  if (isMainJourney()) afterAll(() => backupRoundTrip(server.data))
  beforeEach(() => {
    diagnostics.serverLogs.set(server.data, server.followLog())
    onTestFinished(async ({ task }) => {
      for (const context of contexts.splice(0).filter((one) => !one.isClosed())) {
        // A route's handler that is still running would fail once its context is closed.
        await context.unrouteAll({ behavior: 'ignoreErrors' })
        await context.close()
      }
      await (task.result?.state === 'fail' ? pool.discardAll() : pool.releaseAll())
    })
  })
  const chair = await addCommittee()
  const member = await chair.bring('member', '李老师')
  const delegate = await chair.bring('delegate', '王代表')
  return { server, chair, member, delegate, visit, open, leave, newDevice }
}
