import { createDecoder } from 'lib0/decoding'
import { expect, onTestFinished, test } from 'vitest'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import {
  type AccessMessage,
  basisFrame,
  MESSAGE,
  readAccess,
  SYNC,
  syncFrame,
} from '#shared/wire/messages.ts'
import { dial, openRaw, RawClient } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'
import { Person } from '../harness/relayProcess.ts'
import { getBytes, getJson, releasedFile, startOnReleased } from '../harness/released.ts'
import { textFor, withStore } from '../harness/testServer.ts'

/** Both years are open, so the budgets that 087eeb9 misread follow their adopted words. */
const CORRECTED = new Map([
  ['i0.tq.0', 4000], // 100元×40人
  ['i0.tr.0', 9000], // 每人150元，共9000元
  ['i0.ts.0', null], // 每次50元, 每月三次
  ['i0.tu.0', 4000], // 工会2500元，行政1500元
  ['i0.tw.0', 3500], // 三千五
  ['i0.ty.0', null], // 比上年减少600元
  ['i0.t16.0', null], // £5 a head
  ['i0.t17.0', null], // £20 per meeting, monthly except August
  ['i0.t19.0', 480], // £12 x 40
])
const expected = JSON.parse(releasedFile('087eeb9', 'expected.json').toString(), (_, value) =>
  CORRECTED.has(value?.key) && 'budget' in value ? { ...value, budget: CORRECTED.get(value.key) } : value,
)
const { plans, codes } = expected
expected.progress[plans.english].budget.planned = 2480
// A draft is read anew by each version.
const rereadPaths = new Set(['fields', 'suggested', 'draft'].map((name) => `/plans/${plans[name]}/plan`))

test.each(['gongni.sqlite', 'backup.sqlite'])(
  '[O5] %s of 087eeb9 keeps its texts, and the adopted values, rows and codes',
  async (file) => {
    const server = await startOnReleased('087eeb9', file)
    const chair = new Person(server, expected.chair.cookie, expected.chair.me)
    for (const [path, response] of Object.entries<object>(expected.responses)) {
      const wanted = path.endsWith('/baseline') ? { ...response, reading: READING } : response
      if (!rereadPaths.has(path)) expect(await getJson(chair, path), path).toMatchObject(wanted)
    }
    for (const [name, id] of Object.entries<never>(plans))
      expect(await textFor(chair, id), name).toBe(expected.texts[id])
    for (const plan of [plans.adopted, plans.english]) {
      const bundle = await getBytes(chair, `/plans/${plan}/bundle`)
      expect(await verifyBundle(bundle, { code: codes[plan] })).toMatchObject({ ok: true })
      expect(await withStore(server, (store) => loadProgress(store, plan))).toMatchObject(
        expected.progress[plan],
      )
    }
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 5 })
  },
)

const OLD = 'gongni.2.schema.8'
const BROWSER = { 'user-agent': 'Mozilla/5.0' }
const OUTDATED = { schema: SCHEMA_VERSION, mayWrite: false }
const WRITER = { schema: 8, mayWrite: true }
/** What the pages of 0.3 to 0.5 send first: on a socket once they have their access, and in each exchange. */
const PAGE_OPENING = [
  basisFrame({ seq: 0, graceMs: 0, exclusive: true, madeAt: 750 }),
  syncFrame(SYNC.step1, Uint8Array.of(0)),
]

const releasedChair = async (): Promise<Person> =>
  new Person(await startOnReleased('087eeb9'), expected.chair.cookie, expected.chair.me)

/** A browser's socket that sends these frames once it has its access, or at once. It records what it receives. */
function browserSocket(chair: Person, frames: readonly Uint8Array[], when: 'open' | 'message') {
  const socket = dial(chair, plans.suggested, { subprotocol: OLD, headers: BROWSER })
  onTestFinished(() => socket.terminate())
  const received = { accesses: [] as AccessMessage[], hasText: false }
  socket.once(when, () => frames.forEach((frame) => socket.send(frame)))
  socket.on('message', (frame: Buffer) => {
    if (frame[0] === MESSAGE.access) received.accesses.push(readAccess(createDecoder(frame.subarray(1))))
    if (frame[0] === MESSAGE.sync && frame[1] !== SYNC.step1) received.hasText = true
  })
  return received
}

test('[W13] a page of 0.3 to 0.5 must reload before it syncs, and is never told that it may write', async () => {
  const chair = await releasedChair()
  const page = browserSocket(chair, PAGE_OPENING, 'message')
  await expect.poll(() => page.accesses).toMatchObject([OUTDATED])
  const headers = { ...BROWSER, [FROM_HEADER]: chair.me.user.id }
  const answer = await new RawExchange(chair, plans.suggested).post(PAGE_OPENING, { protocol: OLD, headers })
  expect(answer).toMatchObject({ access: OUTDATED, difference: false })

  const program = await openRaw(chair, plans.suggested, { subprotocol: OLD })
  program.type('程序写的')
  await expect.poll(() => textFor(chair, plans.suggested)).toContain('程序写的')
  program.close()
  expect(page).toMatchObject({ accesses: [OUTDATED], hasText: false })
})

test.each([
  ['outside a browser', {}],
  ['in a browser', BROWSER],
])('[W13] a program of 0.3 to 0.5 %s syncs by socket and by HTTP', async (_where, headers) => {
  const chair = await releasedChair()
  const program = new RawClient(chair, plans.suggested, { subprotocol: OLD, headers })
  onTestFinished(() => program.close())
  await expect.poll(() => program.synced).toBe(true)
  expect(program.access).toMatchObject(WRITER)
  program.type('程序写的')
  await expect.poll(() => textFor(chair, plans.suggested)).toContain('程序写的')

  const exchange = new RawExchange(chair, plans.suggested)
  exchange.type('轮询写的')
  expect(await exchange.push({ protocol: OLD, headers })).toMatchObject({ access: WRITER, acked: 1 })
  await expect.poll(() => program.text()).toContain('轮询写的')
})

test('[W13] a program in a browser also syncs if it writes conditionally, or waits for its access', async () => {
  const chair = await releasedChair()
  const conditional = browserSocket(chair, PAGE_OPENING, 'open')
  const waiting = browserSocket(chair, PAGE_OPENING.slice(1), 'message')
  for (const program of [conditional, waiting]) {
    await expect.poll(() => program.hasText).toBe(true)
    expect(program.accesses.at(-1)).toMatchObject(WRITER)
  }
})
