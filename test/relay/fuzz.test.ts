/** Fuzzes the relay with invalid and corrupted frames from a user who may write. */
import * as fc from 'fast-check'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import type { WebSocket } from 'ws'
import * as Y from 'yjs'
import { BODY, FRONT, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { MESSAGE, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { sendFrames, headOf } from '../harness/sendFrames.ts'
import {
  updatesWithBadNumber,
  vectorsWithBadNumber,
  INVALID_NUMBERS,
  UNUSUAL_NUMBERS,
} from '../harness/badNumbers.ts'
import { scenario } from '../harness/cases.ts'
import { InProcessRelay } from '../harness/inProcessRelay.ts'
import { logRows, startTestServer, storedDoc, NO_QUOTAS } from '../harness/testServer.ts'
import { Client, dial, paragraphOf, ready } from '../harness/rawClient.ts'
import { freshUpdate } from '../harness/writing.ts'

/** Frames per scenario run. */
const BATCH = 250

/** Message types that get no verdict. */
const NO_VERDICT = new Set<unknown>([MESSAGE.awareness, MESSAGE.queryAwareness, MESSAGE.digest])

/** The only client id of a new plan. */
const creatorId = (doc: Y.Doc): number => Math.max(...doc.store.clients.keys())

const framed = (updates: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> =>
  fc.tuple(fc.constantFrom(SYNC.step2, SYNC.update), updates).map(([step, bytes]) => syncFrame(step, bytes))

/** A few bytes that declare millions of items. */
const HUGE_LENGTHS = [
  [1, 255, 255, 255, 127, 1, 0],
  [255, 255, 255, 127],
  [1, 1, 5, 0, 0, 255, 255, 255, 255, 255, 255, 255, 15, 0],
  [1, 1, 5, 0, 8, 255, 255, 255, 127],
  [0, 1, 7, 255, 255, 255, 127],
  [0, 1, 7, 1, 0, 255, 255, 255, 127],
].map((bytes) => Uint8Array.from(bytes))

/** Truncated, random and oversized-length updates and state vectors. */
function brokenFrames(doc: Y.Doc): fc.Arbitrary<Uint8Array> {
  const [valid, vector] = [freshUpdate(doc, '攻击'.repeat(2000)), Y.encodeStateVector(doc)]
  const update = fc.oneof(
    fc.nat(Math.min(valid.length, 4000) - 1).map((end) => valid.slice(0, end)),
    fc.uint8Array({ minLength: 1, maxLength: 64 }).filter((bytes) => !(bytes[0] === 0 && bytes[1] === 0)),
    fc.constantFrom(...HUGE_LENGTHS),
    { arbitrary: updatesWithBadNumber(creatorId(doc), INVALID_NUMBERS), weight: 3 },
  )
  const stateVector = fc.oneof(
    update,
    fc.nat(vector.length - 1).map((end) => vector.slice(0, end)),
    mutated(vector),
    vectorsWithBadNumber(creatorId(doc)),
  )
  return fc.oneof(
    fc.uint8Array({ maxLength: 64 }).filter((bytes) => !NO_VERDICT.has(headOf(bytes)[0])),
    stateVector.map((bytes) => syncFrame(SYNC.step1, bytes)),
    framed(update),
    fc.tuple(update, fc.nat(200)).map(([bytes, end]) => syncFrame(SYNC.update, bytes).slice(0, end)),
  )
}

/** Changes one to four bytes. */
function mutated(bytes: Uint8Array): fc.Arbitrary<Uint8Array> {
  const changes = fc.array(fc.tuple(fc.nat(10_000), fc.nat(255)), { minLength: 1, maxLength: 4 })
  return changes.map((all) => {
    const copy = Uint8Array.from(bytes)
    for (const [where, byte] of all) copy[where % copy.length] = byte
    return copy
  })
}

/** Valid updates: a paragraph, text, a mark, an attribute, a deletion, and all of them merged. */
function validUpdates(doc: Y.Doc, clientId: number): Uint8Array[] {
  const own = new Y.Doc()
  own.clientID = clientId
  Y.applyUpdate(own, Y.encodeStateAsUpdate(doc))
  const before = Y.encodeStateVector(own)
  const updates: Uint8Array[] = []
  own.on('update', (update: Uint8Array) => updates.push(update))
  const body = own.getXmlFragment(BODY)
  const [first, paragraph] = [body.get(0), paragraphOf('一段话，供人改动。')]
  body.insert(1, [paragraph])
  const words = paragraph.get(0)
  if (!(words instanceof Y.XmlText) || !(first instanceof Y.XmlElement))
    throw new Error('a text has paragraphs')
  words.insert(2, '新写的')
  words.format(1, 3, { bold: true, link: { href: 'https://a.example' } })
  words.delete(0, 2)
  first.setAttribute('months', '3,4')
  own.getMap(FRONT).set('title', '改过的标题')
  body.delete(2)
  return [...updates, Y.encodeStateAsUpdate(own, before), Y.encodeStateAsUpdate(own)]
}

/** A new plan, with connections to it and access to its log. */
type Target = {
  sender: () => WebSocket
  other: () => WebSocket
  rows: () => Promise<number>
  stored: () => Promise<Y.Doc>
}

const open = (target: Target): Promise<Client> => ready(new Client(target.other(), new Y.Doc()))

/** Checks that a connected client can still write, and agrees with a new client and the log. */
async function expectUnharmed(target: Target, witness: Client): Promise<void> {
  witness.type('还活着')
  await witness.until(() => witness.acked === witness.sent || witness.closed !== null)
  expect([witness.closed, witness.doc.store.pendingStructs]).toEqual([null, null])
  const newcomer = await open(target)
  expect(newcomer.text()).toBe(witness.text())
  expect((await target.stored()).getXmlFragment(BODY).toJSON()).toBe(witness.text())
  for (const client of [witness, newcomer]) client.close()
}

async function sendBroken(target: Target, seed: number, numRuns: number): Promise<void> {
  const witness = await open(target)
  const before = witness.text()
  let seen = 0
  witness.doc.on('update', () => (seen += 1))
  const verdicts = await sendFrames(
    target.sender,
    await fc.sample(brokenFrames(witness.doc), { seed, numRuns }),
  )
  expect([verdicts.length, seen, await target.rows()]).toEqual([numRuns, 0, 1])
  await expectUnharmed(target, witness)
  expect([await target.rows(), witness.text()]).toEqual([2, `${before}<paragraph>还活着</paragraph>`])
}

/** Returns the number of mutated updates that were logged. */
async function sendMutated(target: Target, seed: number, numRuns: number): Promise<number> {
  const witness = await open(target)
  const valid = Array.from({ length: 20 }, (_, nth) =>
    validUpdates(witness.doc, (seed % 1_000_000) * 100 + nth),
  ).flat()
  const updates = fc.oneof(
    { arbitrary: fc.constantFrom(...valid).chain(mutated), weight: 9 },
    updatesWithBadNumber(creatorId(witness.doc), UNUSUAL_NUMBERS),
  )
  const verdicts = await sendFrames(target.sender, await fc.sample(framed(updates), { seed, numRuns }))
  expect(verdicts).toHaveLength(numRuns)
  await expectUnharmed(target, witness)
  return (await target.rows()) - 2
}

/** The relay is replaced after this many plans, because its database is in memory. */
const PLANS = 200

// A million real connections would take hours.
let local = new InProcessRelay()
let plans = 0
afterAll(() => local.close())

async function inProcessTarget(): Promise<Target> {
  plans += 1
  if (plans % PLANS === 0) {
    await local.close()
    local = new InProcessRelay()
  }
  // A new member each time, with an unused CPU quota (W18).
  const [plan, sender, other] = [
    await local.plan(SCHOOL_YEAR),
    local.member('member'),
    local.member('member'),
  ]
  return {
    sender: () => local.dial(plan, sender, SCHEMA_VERSION),
    other: () => local.dial(plan, other, SCHEMA_VERSION),
    rows: async () => (await local.store.texts.stored(plan)).seq,
    stored: async () => (await local.store.texts.load(plan)).doc,
  }
}

scenario({
  title: '[P7][W3] truncated, random and oversized-number frames are neither logged nor broadcast',
  test: 1_250,
  soak: 500_000,
  batch: BATCH,
  run: async (seed) => {
    await sendBroken(await inProcessTarget(), seed, BATCH)
    expect(local.faults.splice(0)).toEqual([])
  },
})

let [tried, accepted] = [0, 0]
scenario({
  title: '[P4][P7] after mutated updates, all clients and the log still agree',
  test: 1_250,
  soak: 500_000,
  batch: BATCH,
  run: async (seed) => {
    accepted += await sendMutated(await inProcessTarget(), seed, BATCH)
    expect(local.faults.splice(0)).toEqual([])
    // Guards against a vacuous test: some mutations must be accepted.
    tried += 1
    expect(accepted > 0 || tried < 5).toBe(true)
  },
})

test('[P4][P7][W3] a server process survives invalid and mutated frames', async () => {
  const { server, chair, member } = await startTestServer({
    ...NO_QUOTAS,
    GONGNI_SOCKETS_PER_SESSION: '1000',
  })
  onTestFinished(() => server.remove())
  for (const send of [sendBroken, sendMutated]) {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const target: Target = {
      sender: () => dial(member, plan, {}),
      other: () => dial(chair, plan, {}),
      rows: async () => logRows(server, plan),
      stored: () => storedDoc(server, plan),
    }
    await send(target, 1, 50)
  }
})
