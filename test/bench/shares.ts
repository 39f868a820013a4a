/**
 * Guests use all of their shares of a plan's record with the costliest events. The server then restarts on a small heap,
 * and the chair opens Home and the plan. The last case is a record that was stored before there were shares.
 */
import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from 'playwright-core'
import { z } from 'zod'
import type { BlockId, PlanId } from '#shared/plan/ids.ts'
import { MAX_RECORD_MIB_PER_GROUP, MAX_RECORD_MIB_PER_PERSON } from '#shared/plan/validation/limits.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { STAMP_BYTES } from '../../server/features/plans/recordQuota.ts'
import { MIB } from '../../server/ops/limits/diskQuota.ts'
import { openStore } from '../../server/store/open.ts'
import { post } from '../harness/adoption.ts'
import { contextOf, launch } from '../harness/browser.ts'
import { COSTLY_EVENTS, storeEvents } from '../harness/costlyEvents.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { storedDoc } from '../harness/testServer.ts'
import { CommentsPanel } from '../pages/comments.ts'
import { getJson } from './consultationDelegate.ts'
import { sized } from './quick.ts'

const HEAP_MB = 512
const EVENT_BYTES = sized(1_040_000, 300_000)
const PERSON_MIB = sized(MAX_RECORD_MIB_PER_PERSON, 1)
const GROUP_MIB = sized(MAX_RECORD_MIB_PER_GROUP, 1)
/** What the daily disk quota alone let one guest store. */
const OLD_EVENTS = sized(138, 4)
/** Of each share, this many events go through the API. The others are stored directly, which is much quicker. */
const POSTED = 10
const TIMEOUT_MS = 300_000
const TITLE = '青杨路小学2027年工会工作计划'

type Consulted = { chair: Person; plan: PlanId; block: BlockId | undefined; admit: () => Promise<Person> }

async function consult(server: Server): Promise<Consulted> {
  const chair = await foundCommittee(server)
  const plan = await chair.createPlan(`${TITLE}\n一、工作目标\n1、全年新建兴趣小组6个。\n`)
  await post(chair, plan, { kind: 'stage', stage: 'consultation' })
  const answer = await chair.request('POST', `/plans/${plan}/consultation-link`)
  const { link } = z.object({ link: z.string() }).parse(await answer.json())
  const block = blocksOfDoc(await storedDoc(server, plan)).blocks.at(-1)?.id
  let guests = 0
  return { chair, plan, block, admit: () => chair.join(new URL(link).hash.slice(1), `来宾${++guests}`) }
}

async function storeAs(
  { server, me }: Person,
  plan: PlanId,
  body: PlanEventBody,
  count: number,
): Promise<void> {
  const store = openStore(server.data)
  await storeEvents(store, { plan, author: me.user.id }, body, count).finally(store.maintenance.close)
}

/** Returns how many events it took until the guests' common share was full. */
async function useShares({ plan, admit }: Consulted, body: PlanEventBody): Promise<number> {
  const fitting = Math.floor((PERSON_MIB * MIB) / (STAMP_BYTES + Buffer.byteLength(JSON.stringify(body))))
  const stored = Math.max(0, fitting - POSTED)
  for (let [guests, count] = [0, 0]; ; guests++) {
    const guest = await admit()
    if (guests < GROUP_MIB / PERSON_MIB) {
      await storeAs(guest, plan, body, stored)
      count += stored
    }
    try {
      for (; ; count++) await post(guest, plan, body)
    } catch (cause) {
      const refusal = cause instanceof Error && cause.message
      if (refusal === 'group-share-full') return count
      if (refusal !== 'share-full') throw cause
    }
  }
}

async function secondsOf(step: () => Promise<unknown>): Promise<string> {
  const start = performance.now()
  await step()
  return `${((performance.now() - start) / 1_000).toFixed(1)} s`
}

/** The backup that follows a start reads and verifies the whole record. */
async function waitForBackup({ data }: Server): Promise<void> {
  const folder = join(data, 'backups')
  const deadline = Date.now() + TIMEOUT_MS
  while (!existsSync(folder) || !readdirSync(folder).some((name) => /^daily-.*\.sqlite$/u.test(name))) {
    assert.ok(Date.now() < deadline, 'no daily backup was written')
    await sleep(200)
  }
}

async function restartAndOpen(browser: Browser, { chair, plan }: Consulted): Promise<string> {
  const { server } = chair
  await server.stop()
  server.environment['GONGNI_BACKUP_KEEP'] = '1'
  const start = await secondsOf(() => server.start())
  await using context = await contextOf(browser, chair)
  context.setDefaultTimeout(TIMEOUT_MS)
  const page = await context.newPage()
  const home = await secondsOf(async () => {
    const inbox = page.waitForResponse(/\/api\/inbox/u)
    const [answer] = await Promise.all([inbox, page.goto(server.origin)])
    assert.ok(answer.ok())
    await page.getByText(TITLE).first().waitFor()
  })
  const text = await secondsOf(async () => {
    await page.goto(`${server.origin}/plan/${plan}`)
    await page.locator('.tiptap').waitFor()
    await page.getByText('已保存').first().waitFor()
  })
  const comments = await secondsOf(async () => {
    await new CommentsPanel(page).open()
    await page.getByText('来宾1').first().waitFor()
  })
  await waitForBackup(server)
  await getJson(chair, '/inbox')
  const peakKib = Number(/VmHWM:\s+(\d+)/u.exec(readFileSync(`/proc/${server.pid()}/status`, 'utf8'))?.[1])
  const peak = Math.round((peakKib * 1024) / 1e6)
  return `start ${start}, Home ${home}, the plan ${text}, its comments ${comments} more; server peak RSS ${peak} MB`
}

async function measure(name: string, fill: (consulted: Consulted) => Promise<number>): Promise<void> {
  const server = await new Server({
    NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}`,
    GONGNI_RECORD_MIB_PER_PERSON: String(PERSON_MIB),
    GONGNI_RECORD_MIB_PER_GROUP: String(GROUP_MIB),
  }).start()
  try {
    const consulted = await consult(server)
    const count = await fill(consulted)
    await using browser = await launch()
    console.log(`${name}, ${count} events: ${await restartAndOpen(browser, consulted)}`)
  } finally {
    await server.remove()
  }
}

export async function shares(): Promise<void> {
  for (const [name, bodyOf] of Object.entries(COSTLY_EVENTS))
    await measure(`full shares of ${name}`, (consulted) =>
      useShares(consulted, bodyOf(EVENT_BYTES, consulted.block)),
    )
  await measure('an older record of blocks', async ({ plan, admit }) => {
    await storeAs(await admit(), plan, COSTLY_EVENTS.blocks(EVENT_BYTES), OLD_EVENTS)
    return OLD_EVENTS
  })
  console.log(`floor holds: on a heap of ${HEAP_MB} MB, the server started, and Home and the plan opened`)
}
