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
import { getBytes, getJson, releasedJson, startOnReleased } from '../harness/released.ts'
import { textFor, withStore } from '../harness/testServer.ts'

const expected = releasedJson('087eeb9', 'expected.json')
const { plans, codes } = expected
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
